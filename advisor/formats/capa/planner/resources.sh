# shellcheck shell=bash disable=SC2046,SC2116
# A single exported file shows the first four in its header, which has at most 20 lines.

# save_private_key FILE COMMAND...: a redirection would empty the file of an existing key pair.
save_private_key() { (umask 077 && key=$("${@:2}") && printf '%s\n' "$key" > "$1"); }

print_random_key() { (set -o pipefail && head -c 32 /dev/urandom | base64); }

# pipe_random_key TEMPLATE COMMAND...: the key stays in neither a file nor the user's shell.
pipe_random_key() { (key=$(print_random_key) && printf %s "${1/RANDOM_KEY/$key}" | "${@:2}"); }

# fill_addon_versions FILE ADDONS COMMAND...: prints FILE with what COMMAND prints for each add-on.
fill_addon_versions() {
  local name build edits=''
  for name in $(echo "$2"); do
    build=$("${@:3}" "$name") && edits+="s/VERSION-OF-${name}([^a-z0-9-]|\$)/$build\\1/;" || return
  done && sed -E "$edits" "$1"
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
