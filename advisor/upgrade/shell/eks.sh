# shellcheck shell=bash disable=SC2016

# copy_node_group OLD NEW AMI_TYPE: creates NEW with the settings and size of OLD, unless it exists.
copy_node_group() {
  local group settings found
  group=$(run_eks describe-nodegroup --nodegroup-name "$1" --output json) || return
  settings=$(pipe_text "$group" jq '.nodegroup | {
    subnets, nodeRole, instanceTypes, capacityType, diskSize, scalingConfig, updateConfig,
    nodeRepairConfig, remoteAccess, labels, taints,
    tags: (.tags // {} | with_entries(select(.key | startswith("aws:") | not)))
  } | del(.[] | select(length == 0))') || return
  found=$(is_found NotFound run_eks describe-nodegroup --nodegroup-name "$2") || return
  [ "$found" = yes ] && return
  run_eks create-nodegroup --nodegroup-name "$2" --ami-type "$3" --cli-input-json "$settings"
}

# upgrade_default_addon NAME [COMMAND]: an older cluster lacks the add-on, or has it as plain
# Kubernetes objects, which that command of "eksctl utils" updates.
upgrade_default_addon() {
  local found
  found=$(is_found NotFound run_eks describe-addon --addon-name "$1") || return
  if [ "$found" = yes ]; then
    eksctl update addon --cluster "$CLUSTER" --region "$REGION" --name "$1" --version latest
  elif [ -n "${2-}" ]; then
    eksctl utils "$2" --cluster "$CLUSTER" --region "$REGION" --approve
  fi
}
