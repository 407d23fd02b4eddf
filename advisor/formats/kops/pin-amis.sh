case ${1:-} in
  "") if [ "${UPDATE_AMI:-}" = yes ]; then REFRESH=true; else REFRESH=false; fi ;;
  --refresh) REFRESH=true ;;
  *) echo "Usage: $0 [--refresh]" >&2 && exit 2 ;;
esac
TEMPLATE=$(mktemp)
trap 'rm -f "$TEMPLATE"' EXIT

# Prints a key of the spec in the state store. Usage: read_spec KEY KIND [NAME]
read_spec() {
  kops get "${@:2}" --name "$CLUSTER" --output yaml |
    kubectl patch --local -f - --type merge --patch '{}' -o "jsonpath={.spec.$1}"
}

# Prints OWNER/NAME, or nothing if the AMI is deregistered or has another architecture.
name_ami() {
  aws ec2 describe-images --include-deprecated --output text \
    --filters "Name=image-id,Values=$1" "Name=architecture,Values=${2/amd64/x86_64}" \
    --query "Images[].join('/', [OwnerId, Name])"
}

find_latest_ami() {
  local source=$1 architecture=$2 id
  if [[ $source == ssm:* ]]; then
    id=$(aws ssm get-parameter --name "${source#ssm:}" --query Parameter.Value --output text) &&
      name_ami "$id" "$architecture"
  else
    echo "{{ ChannelRecommendedImage \"aws\" \"$VERSION\" \"$architecture\" }}" >"$TEMPLATE"
    kops toolbox template --name "$CLUSTER" --template "$TEMPLATE" --channel "${CHANNEL:-stable}"
  fi
}

# The newest instance decides, so an interrupted refresh continues.
find_running_ami() {
  local group=$1 architecture=$2 id
  id=$(aws ec2 describe-instances --output text \
    --filters "Name=tag:KubernetesCluster,Values=$CLUSTER" \
    "Name=tag:kops.k8s.io/instancegroup,Values=$group" \
    Name=instance-state-name,Values=pending,running,stopped \
    --query 'Reservations[].Instances[].[LaunchTime,ImageId]' | sort | tail -n 1 | cut -f 2) ||
    return
  [[ -z $id ]] || name_ami "$id" "$architecture"
}

# Usage: pin_ami GROUP ARCHITECTURE [SSM_REFERENCE]
pin_ami() {
  local group=$1 architecture=$2 source=${3:-} stored image running
  stored=$(read_spec image instancegroup "$group")
  image=$(find_latest_ami "$source" "$architecture")
  if [[ $image != */* ]]; then
    echo "Cannot find an AMI for instance group $group. Set its image in the manifest." >&2
    exit 1
  fi
  # An AMI of another owner is a custom one, or has another operating system.
  if [[ $stored != "$source" ]]; then
    [[ $REFRESH == true && ${stored%%/*} == "${image%%/*}" ]] || return 0
  elif [[ $REFRESH == false ]]; then
    running=$(find_running_ami "$group" "$architecture")
    if [[ ${running%%/*} == "${image%%/*}" ]]; then image=$running; fi
  fi
  kops edit instancegroup "$group" --name "$CLUSTER" --set "spec.image=$image"
  echo "$group: $image"
}

VERSION=$(read_spec kubernetesVersion cluster)
: "${VERSION:?the cluster in the state store has no kubernetesVersion}"
CHANNEL=$(read_spec channel cluster)
