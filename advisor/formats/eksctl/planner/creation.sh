# shellcheck shell=bash disable=SC2046,SC2116

# A creation that was rolled back leaves only its stack.
is_cluster_started() {
  local found
  found=$(has_eks_cluster) || return
  if [ "$found" = yes ]; then echo yes; else has_eksctl_stack cluster; fi
}

wait_for_earlier_creation() {
  local found
  found=$(is_cluster_started) || return
  [ "$found" = no ] || wait_for_eksctl_stack cluster || report_failure \
    "Cannot confirm that stack eksctl-$CLUSTER-cluster was created. If it was rolled back, fix" \
    "the cause in its events, and remove it before you run ./apply.sh --create:" \
    "eksctl delete cluster --name $CLUSTER --region $REGION --force --wait"
}

# Once eksctl create cluster has succeeded, none of its parts is missing.
remember_creation() { JUST_CREATED=$CLUSTER; }
is_just_created() { has_value "$CLUSTER" echo "${JUST_CREATED-}"; }

# omit_creator_entry CONFIG ROLE...: EKS creates that entry by itself, and rejects a second one.
omit_creator_entry() {
  local creator
  creator=$(find_caller_role "${@:2}") || return
  keep_config_items "$1" accessConfig accessEntries "principalARN!=\"$creator\""
}

# admit_this_host CONFIG: the file stays private, so that no later command can reopen the endpoint.
admit_this_host() {
  local cidr
  cidr=${CREATOR_CIDR:-$(curl -fsS https://checkip.amazonaws.com)/32} || return
  patch_config "$1" "{\"vpc\": {\"publicAccessCIDRs\": [\"$cidr\"]}}"
}

# add_secrets_key CONFIG ALIAS: the ARN is unknown until prepare.sh has run. A key in CONFIG stays.
add_secrets_key() {
  local key
  key=$(patch_config "$1" '{}' 'jsonpath={.secretsEncryption.keyARN}') || return
  if [ -z "$key" ]; then
    key=$(run_aws kms describe-key --key-id "$2" --query KeyMetadata.Arn --output text) || return
  fi
  patch_config "$1" "{\"secretsEncryption\": {\"keyARN\": \"$key\"}}"
}

# set_endpoints_after OPTIONS COMMAND...: also if COMMAND fails.
set_endpoints_after() {
  local result=0
  "${@:2}" || result=$?
  run_eksctl utils update-cluster-vpc-config $(echo "$1") --approve ||
    report_failure 'If the cluster exists, its API is still public. Resume to close it.' || return
  return "$result"
}

# apply_early_addons create|update CONFIG NAME...: with node groups, eksctl would wait for CoreDNS.
apply_early_addons() {
  local name part items='' no_groups='"managedNodeGroups": null, "nodeGroups": null'
  for name in "${@:3}"; do
    items+=$(select_config_items "$2" addons "name==\"$name\"") || return
  done
  part=$(patch_config "$2" "{\"addons\": [${items%,}], $no_groups}") || return
  pipe_text "$part" eksctl "$1" addon -f -
}

require_karpenter() {
  local found
  found=$(run_kubectl get deployment karpenter -n karpenter --ignore-not-found) || return
  [ -n "$found" ] || report_failure \
    'Karpenter is missing, and only eksctl create cluster installs it. Delete the cluster as' \
    'under "Tear down" in README.md, then run ./apply.sh --create.'
}
