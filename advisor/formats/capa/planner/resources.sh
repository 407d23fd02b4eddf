# shellcheck shell=bash disable=SC2046,SC2059,SC2116
# The comment at the top of a single exported file also shows these, so they are short.

# create_key_pair NAME: a redirection would empty the file of an existing key pair.
create_key_pair() {
  local key
  key=$(aws ec2 create-key-pair --key-name "$1" --query KeyMaterial --output text) || return
  (umask 077 && printf '%s\n' "$key" > "$1.pem")
}

# pipe_random_key FORMAT COMMAND...: the key stays in neither a file nor the user's shell.
pipe_random_key() { (set -o pipefail; key=$(head -c 32 /dev/urandom | base64) && printf "$1" "$key" | "${@:2}"); }

# fill_addon_versions FILE KUBERNETES ADDON...: prints FILE with the default versions of EKS.
fill_addon_versions() {
  local addon version edits=''
  for addon in "${@:3}"; do
    version=$(aws eks describe-addon-versions --kubernetes-version "$2" --addon-name "$addon" --output text \
      --query 'addons[0].addonVersions[?compatibilities[0].defaultVersion]|[0].addonVersion') || return
    edits+="s/VERSION-OF-${addon}([^a-z0-9-]|\$)/$version\\1/;"
  done
  sed -E "$edits" "$1"
}

# create_gateway_endpoint SERVICE VPC ROUTE_TABLES
create_gateway_endpoint() {
  aws ec2 create-vpc-endpoint --vpc-id "$2" --service-name "$1" --route-table-ids $(echo "$3")
}

# create_interface_endpoint SERVICE VPC SUBNETS SECURITY_GROUPS
create_interface_endpoint() {
  aws ec2 create-vpc-endpoint --vpc-id "$2" --service-name "$1" --vpc-endpoint-type Interface \
    --subnet-ids $(echo "$3") --security-group-ids $(echo "$4")
}

# run_for_role ROLE COMMAND...: appends the option with the ARN of a role in the current account.
run_for_role() {
  local account
  account=$(aws sts get-caller-identity --query Account --output text) || return
  "${@:2}" --principal-arn "arn:aws:iam::${account}:role/$1"
}
