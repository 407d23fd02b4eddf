# Prints the version of a tool as MAJOR.MINOR.
read_version() {
  case $1 in
    aws) "$1" --version ;;
    clusterawsadm | clusterctl) "$1" version --output short ;;
    helm | kops) "$1" version --short ;;
    kubectl) kubectl version --client ;;
    *) "$1" version ;;
  esac |
    awk '!found && match($0, /[0-9]+\.[0-9]+/) { print substr($0, RSTART, RLENGTH); found = 1 }'
}

is_older() { ((${1%.*} < ${2%.*} || (${1%.*} == ${2%.*} && ${1#*.} < ${2#*.}))); }

# check_version TOOL MINIMUM: a TOOL such as "tofu|terraform" accepts either one.
check_version() {
  local tool=${1%|*} version
  command -v "$tool" >/dev/null || tool=${1#*|}
  if ! command -v "$tool" >/dev/null; then
    problem "${1/|/ or } is not installed. Install version $2 or later."
  elif ! version=$(read_version "$tool") || [ -z "$version" ]; then
    warn "Cannot read the version of $tool. These files need $2 or later."
  elif is_older "$version" "$2"; then
    problem "$tool is version $version. Install version $2 or later."
  else
    pass "$tool is version $version."
  fi
}

# check_kubectl_skew KUBERNETES_VERSION
check_kubectl_skew() {
  local version
  version=$(read_version kubectl) || true
  [ -z "$version" ] || (((${version#*.} - ${1#*.}) ** 2 <= 1)) ||
    warn "kubectl $version is not supported with Kubernetes $1. Use one within one minor version."
}

check_account() {
  if ! ACCOUNT_ID=$(get_account_id); then
    problem "The AWS CLI has no valid credentials."
    stop_on_problems
  fi
  if [ -n "${1:-}" ] && [ "$1" != "$ACCOUNT_ID" ]; then
    problem "The AWS CLI uses account $ACCOUNT_ID, but EXPECTED_ACCOUNT_ID is $1."
  else
    pass "The cluster will be created in account $ACCOUNT_ID, Region $REGION."
  fi
}

# check_backup_region OPT_IN_REGION
check_backup_region() {
  local status
  if ! status=$(aws ec2 describe-regions --all-regions --output text \
    --query "Regions[?RegionName=='$1'].OptInStatus"); then
    warn "Not checked: whether backup Region $1 is enabled. This needs ec2:DescribeRegions."
  elif [[ $status == opted-in || $status == opt-in-not-required ]]; then
    pass "Backup Region $1 is enabled."
  else
    problem "regions.backup_regions: $1 is not enabled in this account." \
      "Choose another Region and export again, or enable it, which can take hours." \
      "Run: aws account enable-region --region-name $1"
  fi
}

# Prints the cluster's name if it exists.
find_eks_cluster() { aws eks list-clusters --query "clusters[?@=='$CLUSTER']" --output text; }

find_cluster_instances() {
  aws ec2 describe-instances --query 'Reservations[].Instances[].InstanceId' --output text \
    --filters "Name=tag-key,Values=kubernetes.io/cluster/$CLUSTER" \
    Name=instance-state-name,Values=pending,running,stopping,stopped
}

# detect_cluster COMMAND: sets CLUSTER_STATE to new, exists or unknown.
detect_cluster() {
  local found
  if ! found=$("$1"); then
    CLUSTER_STATE=unknown
    warn "Cannot tell whether $CLUSTER exists, so the checks of AZs, quotas and subnets only warn."
  elif [ -n "$found" ]; then
    CLUSTER_STATE=exists
    pass "Cluster $CLUSTER exists, so the checks of AZs, quotas and subnets only warn."
  else
    CLUSTER_STATE=new
  fi
}

# What stops a first deployment must not block a change to a running cluster.
problem_if_new() {
  if [ "$CLUSTER_STATE" = new ]; then problem "$@"; else warn "$@"; fi
}

warn_if_new() { [ "$CLUSTER_STATE" = exists ] || warn "$@"; }

# check_zones NAME...: also sets ZONES to the name and ID of each AZ of the account.
check_zones() {
  local zone
  if ! ZONES=$(aws ec2 describe-availability-zones --output text \
    --query "AvailabilityZones[?ZoneType=='availability-zone'].[ZoneName,ZoneId]"); then
    warn "Not checked: the AZs and their IDs. This needs ec2:DescribeAvailabilityZones."
    return
  fi
  for zone in "$@"; do
    if [ -n "$(get_zone_id "$zone")" ]; then
      pass "AZ $zone is $(get_zone_id "$zone")."
    else
      problem_if_new "placement.zones: this account has no AZ $zone. $(suggest_zones)"
    fi
  done
}

get_zone_id() { awk -v name="$1" '$1 == name { print $2 }' <<<"$ZONES"; }

# suggest_zones [EXCLUDED_ID]
suggest_zones() {
  local zones
  zones=$(awk -v excluded="${1:-}" '$2 != excluded { printf "%s (%s), ", $1, $2 }' <<<"$ZONES")
  echo "Choose from ${zones}and export again."
}

# check_zone_id NAME EXPECTED_ID
check_zone_id() {
  local actual
  actual=$(get_zone_id "$1")
  if [ -n "$actual" ] && [ "$actual" != "$2" ]; then
    problem_if_new "placement.zone_ids: $1 is $actual in this account, not $2. $(suggest_zones)"
  fi
}

# check_eks_zones REJECTED_ID NAME...
check_eks_zones() {
  local zone
  for zone in "${@:2}"; do
    if [ "$(get_zone_id "$zone")" = "$1" ]; then
      problem_if_new "placement.zones: $zone is $1 in this account, where EKS rejects cluster" \
        "subnets. $(suggest_zones "$1")"
    fi
  done
}

# check_vpc ID: also sets VPC_ID.
check_vpc() {
  local found
  VPC_ID=$1
  if ! found=$(aws ec2 describe-vpcs --filters "Name=vpc-id,Values=$1" --query 'Vpcs[].VpcId' \
    --output text); then
    warn "Not checked: $1. This needs ec2:DescribeVpcs."
  elif [ -z "$found" ]; then
    problem "network.vpc_id: cannot find $1."
  fi
}

# find_vpc SUBNET_ID: sets VPC_ID, which is empty if the subnet cannot be read.
find_vpc() {
  VPC_ID=$(aws ec2 describe-subnets --filters "Name=subnet-id,Values=$1" --query 'Subnets[].VpcId' \
    --output text) ||
    VPC_ID=
}

# query_vpc OPERATION QUERY
query_vpc() {
  [ -n "$VPC_ID" ] &&
    aws ec2 "$1" --filters "Name=vpc-id,Values=$VPC_ID" --query "$2" --output text | xargs
}

# check_vpc_owner [RESOURCES]: RESOURCES are what the export adds to the VPC.
check_vpc_owner() {
  local owner
  if ! owner=$(query_vpc describe-vpcs 'Vpcs[].OwnerId'); then
    warn "Not checked: the owner of the VPC. This needs ec2:DescribeVpcs."
  elif [ -z "$owner" ] || [ "$owner" = "$ACCOUNT_ID" ]; then
    return 0
  elif [ -n "${1:-}" ]; then
    problem_if_new "Account $owner owns $VPC_ID, and no other account can create $1." \
      "Have the owner create what you need, change the design, and export again."
  else
    pass "Account $owner shares $VPC_ID, and the export creates nothing that only its owner can."
  fi
}

# select_words in|not-in LIST WORDS: prints those of WORDS that are, or are not, in LIST.
select_words() {
  local word place
  for word in $3; do
    if [[ " $2 " == *" $word "* ]]; then place="in"; else place="not-in"; fi
    [ "$place" != "$1" ] || echo "$word"
  done | xargs
}

list_tagged_subnets() {
  query_vpc describe-subnets "Subnets[?Tags[?Key=='$1' && (Value=='1' || Value=='')]].SubnetId"
}

# check_subnet_tags TAG ID...
check_subnet_tags() {
  local tagged missing
  if ! tagged=$(list_tagged_subnets "$1"); then
    warn "Not checked: the subnet tag $1. This needs ec2:DescribeSubnets."
    return
  fi
  missing=$(select_words not-in "$tagged" "${*:2}")
  if [ -n "$missing" ]; then
    warn "Load balancers need the tag $1 to find their subnets." \
      "Run: aws ec2 create-tags --region $REGION --resources $missing --tags Key=$1,Value=1"
  else
    pass "The subnets for load balancers have the tag $1."
  fi
}

# check_unlisted_subnets TAG: only warns, because the controller can also find untagged subnets.
check_unlisted_subnets() {
  local tagged
  if ! tagged=$(list_tagged_subnets "$1"); then
    warn "Not checked: the subnet tag $1. This needs ec2:DescribeSubnets."
  elif [ -z "$tagged" ]; then
    warn "The load balancer is internet-facing, but no subnet of $VPC_ID has the tag $1." \
      "Tag public subnets, or set load_balancing.scheme to internal and export again."
  else
    pass "Internet-facing load balancers can use $tagged."
  fi
}

# check_other_tagged_subnets TAG ID...
check_other_tagged_subnets() {
  local tagged others
  if ! tagged=$(list_tagged_subnets "$1"); then
    warn "Not checked: other subnets with the tag $1. This needs ec2:DescribeSubnets."
    return
  fi
  others=$(select_words not-in "${*:2}" "$tagged")
  [ -z "$others" ] ||
    warn_if_new "Subnets outside the design have the tag $1, so load balancers may use" \
      "them: $others." \
      "To prevent that, name the subnets in the configuration of each load balancer."
}

# query_endpoints CONDITION FIELD: leaves out the endpoints that an earlier run created.
query_endpoints() {
  local is_live="contains(['available', 'Available', 'pending', 'Pending'], State)"
  query_vpc describe-vpc-endpoints "VpcEndpoints[?$is_live && $(exclude_own) && $1].$2"
}

# list_interface_endpoints SERVICE...: prints the services that have an endpoint with private DNS.
list_interface_endpoints() {
  local names
  names=$(printf "'$CLUSTER-%s'," "$@")
  query_endpoints "PrivateDnsEnabled && !(Tags[?Key=='Name' && contains([${names%,}], Value)])" \
    ServiceName |
    sed "s/[^ ]*\.$REGION\.//g"
}

list_gateway_route_tables() {
  query_endpoints "ends_with(ServiceName, '.$REGION.$1')" 'RouteTableIds[]'
}

warn_of_unread_endpoints() {
  warn "Not checked: the VPC endpoints for $*. This needs ec2:DescribeVpcEndpoints."
}

report_duplicate_endpoints() {
  problem_if_new "$VPC_ID already has endpoints for $*, and AWS rejects duplicates." \
    "Create the other endpoints of network.endpoints yourself, then set" \
    "network.endpoints_exist to true and export again."
}

# check_new_interface_endpoints SERVICE...
check_new_interface_endpoints() {
  local found duplicates
  if ! found=$(list_interface_endpoints "$@"); then
    warn_of_unread_endpoints "$@"
    return
  fi
  duplicates=$(select_words in "$found" "$*")
  if [ -n "$duplicates" ]; then
    report_duplicate_endpoints "$duplicates"
  else
    pass "$VPC_ID has no conflicting interface endpoint."
  fi
}

# check_interface_endpoints SERVICE...: only warns, because endpoints can be in a central VPC.
check_interface_endpoints() {
  local found missing
  if ! found=$(list_interface_endpoints "$@"); then
    warn_of_unread_endpoints "$@"
    return
  fi
  missing=$(select_words not-in "$found" "$*")
  if [ -n "$missing" ]; then
    warn "Found no shared endpoint with private DNS in $VPC_ID for: $missing." \
      "Have each one created, unless another VPC or account provides it."
  else
    pass "$VPC_ID has the interface endpoints."
  fi
}

# check_new_gateway_endpoint SERVICE [ROUTE_TABLE...]
check_new_gateway_endpoint() {
  local tables
  if ! tables=$(list_gateway_route_tables "$1"); then
    warn_of_unread_endpoints "$1"
  elif [ -n "$(select_words in "$tables" "${*:2}")" ]; then
    report_duplicate_endpoints "$1"
  elif [ -n "$tables" ] && [ $# -eq 1 ]; then
    warn_if_new "A gateway endpoint for $1 is already in $tables." \
      "If the nodes use such a route table," \
      "set network.endpoints_exist to true and export again."
  fi
}

# check_gateway_endpoint SERVICE [ROUTE_TABLE...]
check_gateway_endpoint() {
  local tables missing
  if ! tables=$(list_gateway_route_tables "$1"); then
    warn_of_unread_endpoints "$1"
    return
  fi
  missing=$(select_words not-in "$tables" "${*:2}")
  if [ -z "$tables" ] || [ -n "$missing" ]; then
    warn "Found no gateway endpoint for $1 in ${missing:-$VPC_ID}." \
      "Have it added to the route tables of the" \
      "nodes. Otherwise this traffic needs your egress, which the estimate does not include."
  else
    pass "The gateway endpoint for $1 is in $tables."
  fi
}

# check_capacity SUBJECT FREE NEEDED NEEDED_AT_MAXIMUM REMEDY
check_capacity() {
  local subject=$1 free=$2 needed=$3 at_maximum=$4 remedy=$5
  if ((needed > free)); then
    problem_if_new "$subject: $free free, but the cluster needs $needed. $remedy"
  elif ((at_maximum > free)); then
    warn "$subject: $free free, but the cluster needs $at_maximum to reach its maximum size." \
      "$remedy"
  else
    pass "$subject: $free free, and the cluster needs up to $at_maximum."
  fi
}

# check_subnet ID AZ NEEDED NEEDED_AT_MAXIMUM
check_subnet() {
  local id=$1 zone=$2 needed=$3 at_maximum=$4 found actual_zone free
  if ! found=$(aws ec2 describe-subnets --filters "Name=subnet-id,Values=$id" --output text \
    --query 'Subnets[].[AvailabilityZone,AvailableIpAddressCount]'); then
    warn "Not checked: the free IP addresses of $id. This needs ec2:DescribeSubnets."
    return
  fi
  read -r actual_zone free <<<"$found"
  if [ "$CLUSTER_STATE" = exists ]; then
    # A running cluster already holds the addresses for its desired size.
    at_maximum=$((at_maximum - needed))
    needed=0
  fi
  if [ -z "$found" ]; then
    problem_if_new "Cannot find $id in this account and Region." \
      "Correct the design and export again."
  elif [ "$actual_zone" != "$zone" ]; then
    problem_if_new "$id is in $actual_zone, not in $zone. Correct the design and export again."
  else
    check_capacity "IP addresses in $id" "$free" "$needed" "$at_maximum" \
      "Release addresses, or export again with a larger subnet."
  fi
}

# check_quota NAME SERVICE CODE NEEDED NEEDED_AT_MAXIMUM USAGE_COMMAND...
check_quota() {
  local name=$1 needed=$4 at_maximum=$5 quota used request
  local codes=(--service-code "$2" --quota-code "$3")
  if ! quota=$(aws service-quotas get-service-quota "${codes[@]}" --query Quota.Value \
    --output text) ||
    [[ ! $quota =~ ^[0-9]+(\.[0-9]+)?$ ]]; then
    warn "Not checked: $name, of which the cluster needs up to $at_maximum." \
      "Cannot read quota $3 (servicequotas:GetServiceQuota)."
    return
  fi
  quota=${quota%.*}
  if ! used=$("${@:6}"); then
    warn "Not checked: $name, of which the cluster needs up to $at_maximum." \
      "The quota is $quota, but its usage cannot be read (ec2:Describe*)."
    return
  fi
  request="aws service-quotas request-service-quota-increase --region $REGION ${codes[*]}"
  check_capacity "$name (quota $quota)" $((quota > used ? quota - used : 0)) \
    "$needed" "$at_maximum" \
    "Run: $request --desired-value $((used + at_maximum))"
}

# Prints a JMESPath condition that leaves out what an earlier run created for this cluster.
exclude_own() {
  local by_key="ends_with(Key, '/cluster/$CLUSTER')"
  local by_eksctl="Key=='alpha.eksctl.io/cluster-name' && Value=='$CLUSTER'"
  local stacks="['$CLUSTER', '$CLUSTER-network', '$CLUSTER-endpoints']"
  local by_stack="Key=='aws:cloudformation:stack-name' && contains($stacks, Value)"
  local by_terraform="Key=='Name' && (Value=='$CLUSTER' || starts_with(Value, '$CLUSTER-nat'))"
  echo "!(Tags[?$by_key || ($by_eksctl) || ($by_stack) || ($by_terraform)])"
}

# The AWS CLI applies a query to each page of text output, so length() would print several numbers.
count_words() { awk '{ count += NF } END { print count + 0 }'; }

# A VPC that another account shares counts against the quota of its owner.
count_vpcs() {
  aws ec2 describe-vpcs --output text \
    --query "Vpcs[?OwnerId=='$ACCOUNT_ID' && $(exclude_own)].VpcId" | count_words
}

# Leaves out the addresses of your own pools (BYOIP), and those that an AWS service manages.
count_elastic_ips() {
  local from_amazon="not_null(PublicIpv4Pool, 'amazon')=='amazon'"
  aws ec2 describe-addresses --output text \
    --query "Addresses[?$from_amazon && !ServiceManaged && $(exclude_own)].PublicIp" | count_words
}

# count_vcpus on-demand|spot SERIES: SERIES is a pattern such as "g|vt".
count_vcpus() {
  local lifecycle="not_null(InstanceLifecycle, 'on-demand')=='$1'" types sizes type vcpus total=0
  local counted
  counted="$lifecycle && Placement.Tenancy!='host' && $(exclude_own)"
  types=$(aws ec2 describe-instances --filters Name=instance-state-name,Values=pending,running \
    --output text --query "Reservations[].Instances[] | [?$counted].[InstanceType]" |
    awk "/^($2)[0-9-]/") || return
  if [ -n "$types" ]; then
    sizes=$(sort -u <<<"$types" | xargs -n 100 aws ec2 describe-instance-types --output text \
      --query 'InstanceTypes[].[InstanceType,VCpuInfo.DefaultVCpus]' --instance-types) || return
    while read -r type vcpus; do
      total=$((total + vcpus * $(grep -cxF "$type" <<<"$types")))
    done <<<"$sizes"
  fi
  echo "$total"
}

# check_bucket FIELD NAME
check_bucket() {
  local state
  state=$(get_bucket_state "$2")
  case $state in
    owned) pass "Bucket $2 exists." ;;
    missing) pass "Bucket $2 does not exist yet. prepare.sh creates it." ;;
    *) problem "$1: bucket $2 belongs to another account or is not accessible. $state" ;;
  esac
}

# check_hosted_zone FIELD DOMAIN [public]
check_hosted_zone() {
  local zone
  zone=$(find_hosted_zone "$2" "${3:+!(Config.PrivateZone)}")
  if [ -n "$zone" ]; then
    pass "Hosted zone $zone contains $2."
  else
    problem "$1: no ${3:+public }Route 53 hosted zone contains $2." \
      "Create one and delegate the domain to it."
  fi
}

report_readiness() {
  if [ "$WARNINGS" -eq 0 ]; then
    pass "Ready to deploy."
  else
    pass "No check failed. Read the warnings before you deploy."
  fi
}

report_manual_addon() {
  if [ "${MANUAL_ADDONS:-}" = yes ]; then
    warn "$1"
  else
    problem "$1" "To go on and manage it yourself, set MANUAL_ADDONS=yes."
  fi
}
