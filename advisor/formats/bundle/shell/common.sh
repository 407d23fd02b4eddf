SCRIPT=${0##*/}
STEP=''
PROBLEMS=0
WARNINGS=0
LOOKED_UP=''
TIMEOUT=${TIMEOUT:-15m}
export AWS_PAGER='' AWS_REGION=$REGION AWS_DEFAULT_REGION=$REGION

fail() {
  printf '%s: %s\n' "$SCRIPT" "$*" >&2
  exit 1
}

step() {
  STEP=$*
  printf '\n==> %s\n' "$STEP"
}

pass() { printf 'ok       %s\n' "$*"; }

warn() {
  printf 'warning  %s\n' "$*" >&2
  WARNINGS=$((WARNINGS + 1))
}

# Records a failed check without stopping, so that one run reports all of them.
problem() {
  printf 'FAILED   %s\n' "$*" >&2
  PROBLEMS=$((PROBLEMS + 1))
}

stop_on_problems() { [ "$PROBLEMS" -eq 0 ] || fail "Failed checks: $PROBLEMS."; }

# A script that creates temporary resources redefines this.
clean_up() { :; }

on_exit() {
  local status=$?
  if [ "$status" -ne 0 ] && [ -n "$STEP" ]; then
    printf '%s: Stopped at "%s". Fix the cause, then run the script again.\n' "$SCRIPT" "$STEP" >&2
  fi
  clean_up || status=1
  exit "$status"
}
trap on_exit EXIT
trap 'exit 130' INT TERM

reject_arguments() { [ $# -eq 0 ] || fail "Unknown argument \"$1\"."; }

# An argument such as "tofu|terraform" accepts either tool.
check_tools() {
  local tool
  for tool in "$@"; do
    command -v "${tool%|*}" >/dev/null || command -v "${tool#*|}" >/dev/null ||
      problem "${tool/|/ or } is not installed."
  done
}

# check_placeholder PATTERN MESSAGE...: reports PATTERN if a file has it outside a comment.
check_placeholder() {
  local files
  files=$(grep -rlE --include='*.yaml' --include='*.json' --include='*.tf' --include='*.sh' \
    --exclude-dir=regions --exclude-dir=.terraform -e "^[^#]*$1" . | sort | xargs) || true
  [ -z "$files" ] || problem "${*:2} Found in: $files"
}

# look_up NAME COMMAND...: sets the variable NAME to the output of COMMAND, which must not be empty.
look_up() {
  local name=$1 value
  shift
  value=$("$@") || fail "Cannot look up $name."
  case $value in '' | None) fail "Cannot look up $name: nothing was found." ;; esac
  printf -v "$name" '%s' "$value"
  LOOKED_UP="$LOOKED_UP $name"
}

# read_part FILE PART: the documents from the comment "Part: PART" up to the next such comment.
read_part() {
  tr -d '\r' <"$1" | awk -v part="$2" '
    function flush() { if (part == "" || name == part) printf "%s", text; text = name = "" }
    /^---/ { flush() }
    /^[-{ ]*# *Part: / { marker = $NF }
    /^[^#]*:/ { name = marker }
    { text = text $0 "\n" }
    END { flush() }'
}

# render FILE [PART]: replaces each ${NAME} by its looked-up value. Nothing else is expanded.
render() {
  local text name
  text=$(read_part "$1" "${2:-}") || return
  [ -n "$text" ] ||
    fail "$1 has no content${2:+ after a comment \"# Part: $2\"}. Restore it from version control."
  for name in $LOOKED_UP; do
    text=${text//"\${$name}"/"${!name}"}
  done
  printf '%s\n' "$text"
}

# retry SECONDS COMMAND...: runs COMMAND until it succeeds or about SECONDS have passed.
retry() {
  local attempts=$(($1 / 10))
  shift
  until "$@"; do
    attempts=$((attempts - 1))
    [ "$attempts" -gt 0 ] || return 1
    sleep 10
  done
}

# require_cluster JSONPATH EXPECTED: stops unless the current kubeconfig cluster has this value.
# Later commands use the same context, even if another terminal switches to a different one.
require_cluster() {
  local actual
  CONTEXT=$(kubectl config current-context) || fail "kubectl has no current context. $CONNECT"
  actual=$(kubectl config view --minify --context "$CONTEXT" -o "jsonpath={.clusters[0].$1}")
  if [ "$(lowercase "$actual")" != "$(lowercase "$2")" ]; then
    fail "The kubectl context \"$CONTEXT\" is for $actual, not for $2. Nothing was changed." \
      "$CONNECT"
  fi
  retry "${API_WAIT_SECONDS:-0}" kube get --raw /readyz --request-timeout=20s >/dev/null ||
    fail "Cannot reach the API of $CLUSTER. Check your credentials, the allowlist and your route."
}

lowercase() { printf '%s' "$1" | tr '[:upper:]' '[:lower:]'; }
kube() { kubectl --context "$CONTEXT" "$@"; }

# deploy_stack NAME TEMPLATE [PARAMETER=VALUE...]
deploy_stack() {
  aws cloudformation deploy --stack-name "$1" --template-file "$2" --capabilities CAPABILITY_IAM \
    --no-fail-on-empty-changeset ${3:+--parameter-overrides} "${@:3}" \
    ${TAG_PAIRS:+--tags "${TAG_PAIRS[@]}"}
}

stack_output() {
  aws cloudformation describe-stacks --stack-name "$1" --output text \
    --query "Stacks[0].Outputs[?OutputKey=='$2'].OutputValue"
}

# Prints the ARN of the issued or pending ACM certificate for a domain and its subdomains.
find_certificate() {
  local covers="DomainName=='$1' && contains(SubjectAlternativeNameSummaries, '*.$1')"
  aws acm list-certificates --certificate-statuses ISSUED PENDING_VALIDATION --output text \
    --query "CertificateSummaryList[?$covers].CertificateArn" |
    awk 'NF && !found { print $1; found = 1 }'
}

# find_hosted_zone DOMAIN [FILTER]: prints the ID of the closest hosted zone that contains DOMAIN.
find_hosted_zone() {
  local name=$1 zone
  while [[ $name == *.* ]]; do
    zone=$(aws route53 list-hosted-zones-by-name --dns-name "$name." --output text \
      --query "HostedZones[?Name=='$name.'${2:+ && $2}].Id | [0]") || return
    if [ "$zone" != None ]; then
      printf '%s\n' "${zone##*/}"
      return
    fi
    name=${name#*.}
  done
}

# Prints "owned" if this account owns a bucket, "missing" if it does not exist, or else AWS's error.
get_bucket_state() {
  local answer
  if answer=$(aws s3api head-bucket --bucket "$1" --expected-bucket-owner "$ACCOUNT_ID" 2>&1); then
    echo owned
  elif [[ $answer == *'(404)'* ]]; then
    echo missing
  else
    printf '%s\n' "$answer" | tr -d '\n'
  fi
}

# check_public_bucket NAME: the account's S3 Block Public Access overrules that of a bucket.
# BlockPublicPolicy rejects only a new policy. RestrictPublicBuckets also disables an existing one.
check_public_bucket() {
  local answer blocks restricts
  if ! answer=$(aws s3control get-public-access-block --account-id "$ACCOUNT_ID" --output text \
    --query 'PublicAccessBlockConfiguration.[BlockPublicPolicy,RestrictPublicBuckets]' 2>&1); then
    [[ $answer == *NoSuchPublicAccessBlockConfiguration* ]] ||
      warn "Not checked: whether the account lets bucket $1 be public." \
        "This needs s3:GetAccountPublicAccessBlock."
    return 0
  fi
  read -r blocks restricts <<<"${answer##*$'\n'}"
  if aws s3api get-bucket-policy --bucket "$1" --expected-bucket-owner "$ACCOUNT_ID" \
    >/dev/null 2>&1; then
    [ "$restricts" != True ] ||
      warn "Bucket $1 must be public, but account $ACCOUNT_ID has RestrictPublicBuckets set."
  elif [ "$blocks" = True ] || [ "$restricts" = True ]; then
    problem "Bucket $1 must be public, which S3 Block Public Access forbids in account" \
      "$ACCOUNT_ID. Turn off BlockPublicPolicy and RestrictPublicBuckets for the account, once" \
      "each other bucket has its own block. Or use EKS, which needs no public bucket."
  fi
}

get_account_id() { aws sts get-caller-identity --query Account --output text; }

# require_account ID: stops unless the AWS CLI uses the account of the design.
require_account() {
  local actual
  actual=$(get_account_id) || fail "The AWS CLI has no valid credentials."
  [ "$actual" = "$1" ] ||
    fail "The AWS CLI uses account $actual, but account.id is $1. Nothing was changed." \
      "Use credentials for that account, for example with AWS_PROFILE."
}

describe_eks_cluster() {
  aws eks describe-cluster --name "$CLUSTER" --query "cluster.$1" --output text
}

get_eks_api_host() { describe_eks_cluster endpoint | sed 's|^https://||'; }

find_file_system() {
  aws efs describe-file-systems --creation-token "${CLUSTER:0:64}" \
    --query 'FileSystems[0].FileSystemId' --output text
}

describe_instances() {
  aws ec2 describe-instances --output text --query "Reservations[].Instances[].$1" \
    --filters "Name=tag-key,Values=kubernetes.io/cluster/$CLUSTER" \
    Name=instance-state-name,Values=running "${@:2}" |
    tr '\t' '\n' | sort -u
}

# Prints the IAM roles of the nodes that match a label selector, separated by commas.
find_instance_roles() {
  local nodes filter=private-dns-name profiles profile
  nodes=$(kube get nodes --selector "$1" -o 'jsonpath={.items[*].metadata.name}') || return
  [ -n "$nodes" ] || return 0
  if [[ $nodes == i-* ]]; then
    filter=instance-id
    nodes=$(tr ' ' '\n' <<<"$nodes" | cut -d. -f1 | xargs)
  fi
  profiles=$(describe_instances IamInstanceProfile.Arn "Name=$filter,Values=${nodes// /,}") ||
    return
  for profile in $profiles; do
    aws iam get-instance-profile --instance-profile-name "${profile##*/}" --output text \
      --query 'InstanceProfile.Roles[0].RoleName' || return
  done | sort -u | paste -sd, -
}

stack_resource() {
  aws cloudformation describe-stack-resource --stack-name "$1" --logical-resource-id "$2" \
    --query StackResourceDetail.PhysicalResourceId --output text
}

find_key_arn() { aws kms describe-key --key-id "$1" --query KeyMetadata.Arn --output text; }

# encrypt_log_group NAME [DAYS]: a stack could not take over a group that already exists.
encrypt_log_group() {
  local found
  found=$(aws logs describe-log-groups --log-group-name-prefix "$1" --output text \
    --query "logGroups[?logGroupName=='$1'].logGroupName")
  if [ -z "$found" ]; then
    aws logs create-log-group --log-group-name "$1" --kms-key-id "$LOG_KEY_ARN" \
      ${TAG_MAP:+--tags "${TAG_MAP[@]}"}
  else
    aws logs associate-kms-key --log-group-name "$1" --kms-key-id "$LOG_KEY_ARN"
  fi
  [ -z "${2:-}" ] || aws logs put-retention-policy --log-group-name "$1" --retention-in-days "$2"
}

# list_objects RESOURCE JSONPATH SELECTION...: prints the name, the namespace and a value of each
# object. The namespace has a slash before it, because it can be empty.
list_objects() {
  local found
  case $1 in
    services | ingresses) found=yes ;;
    *) found=$(kube get crd "$1" --ignore-not-found -o name) || return ;;
  esac
  [ -z "$found" ] || kube get "$1" "${@:3}" \
    -o "jsonpath={range .items[*]}{.metadata.name} /{.metadata.namespace} {$2}{\"\\n\"}{end}"
}

# unprotect_annotated RESOURCE SELECTION...: the controller keeps the finalizer of an object whose
# annotation asks for deletion protection. A Gateway passes its annotation on to a Service.
unprotect_annotated() {
  local key=service.beta.kubernetes.io/aws-load-balancer-attributes parent=metadata
  local on=deletion_protection.enabled=true off=deletion_protection.enabled=false
  local objects name namespace value patch
  case $1 in
    ingresses) key=alb.ingress.kubernetes.io/load-balancer-attributes ;;
    gateways.*) parent=spec.infrastructure ;;
  esac
  objects=$(list_objects "$1" ".$parent.annotations.${key//./\\.}" "${@:2}")
  while read -r name namespace value; do
    [[ $value == *"$on"* ]] || continue
    patch="[{\"op\":\"replace\",\"path\":\"/${parent/.//}/annotations/${key/\//~1}\","
    patch+="\"value\":\"${value/"$on"/$off}\"}]"
    kube --namespace "${namespace#/}" patch "$1" "$name" --type json --patch "$patch"
  done <<<"$objects"
}

# unprotect_configured RESOURCE SELECTION...: for objects with a list of load balancer attributes.
unprotect_configured() {
  local objects name namespace keys key index patch
  objects=$(list_objects "$1" '.spec.loadBalancerAttributes[*].key' "${@:2}")
  while read -r name namespace keys; do
    index=0
    for key in $keys; do
      if [ "$key" = deletion_protection.enabled ]; then
        patch="[{\"op\":\"replace\",\"path\":\"/spec/loadBalancerAttributes/$index/value\","
        kube --namespace "${namespace#/}" patch "$1" "$name" --type json \
          --patch "$patch\"value\":\"false\"}]"
      fi
      index=$((index + 1))
    done
  done <<<"$objects"
}

# list_hosts RESOURCE: like list_objects, with the host names that ExternalDNS reads.
list_hosts() {
  local field='.spec.hostnames[*]'
  case $1 in
    ingresses) field='.spec.rules[*].host' ;;
    services) field='.metadata.annotations.external-dns\.alpha\.kubernetes\.io/hostname' ;;
  esac
  list_objects "$1" "$field" --all-namespaces | tr ',' ' '
}

# list_records ZONE CONDITION: prints the names of the matching records.
list_records() {
  aws route53 list-resource-record-sets --hosted-zone-id "$1" --output text \
    --query "ResourceRecordSets[?$2].Name"
}
