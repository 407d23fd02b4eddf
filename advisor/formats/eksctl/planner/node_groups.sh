# shellcheck shell=bash
# The KIND of a node group is managed or self-managed.

# eksctl skips a group whose stack was rolled back, and exits with 0.
require_node_groups() {
  local name
  for name in "$@"; do
    wait_for_eksctl_stack "nodegroup-$name" || report_failure \
      "Cannot confirm that node group $name was created. If its stack was rolled back, fix the" \
      "cause in its events, remove the group with eksctl, and run this again." || return
  done
}

# remove_node_label NAME KEY_AS_JSON
remove_node_label() {
  local found
  found=$(run_eks describe-nodegroup --nodegroup-name "$1" \
    --query "type(nodegroup.labels.$2)" --output text) || return
  [ "$found" = null ] || update_node_group "$1" --labels "{\"removeLabels\": [$2]}"
}

# remove_node_taint NAME CONDITION: its value is not recorded, so it is sent back as EKS reports it.
remove_node_taint() {
  local found
  found=$(run_eks describe-nodegroup --nodegroup-name "$1" \
    --query "nodegroup.taints[?$2] | [0].{removeTaints: [@]}" --output json) || return
  [ "$found" = null ] || update_node_group "$1" --taints "$found"
}

# find_scaling_group KIND NAME
find_scaling_group() {
  if [ "$1" = managed ]; then
    run_eks describe-nodegroup --nodegroup-name "$2" \
      --query 'nodegroup.resources.autoScalingGroups[0].name' --output text
  else
    run_aws cloudformation describe-stack-resource --stack-name "eksctl-$CLUSTER-nodegroup-$2" \
      --logical-resource-id NodeGroup --query StackResourceDetail.PhysicalResourceId --output text
  fi
}

# read_live_size KIND NAME [LOW HIGH]
# Cluster Autoscaler sets the size on the Auto Scaling group, and EKS follows later.
read_live_size() {
  local group live
  group=$(find_scaling_group "$1" "$2") && live=$(read_auto_scaling_group_size "$group") || return
  clamp_size "$live" "${3-}" "${4-}"
}

# grow_node_group KIND NAME SIZE: EKS rejects an update while another runs, hence the wait.
grow_node_group() {
  local live wait=''
  live=$(read_live_size "$1" "$2") || return
  [ "$live" -lt "$3" ] || return 0
  [ "$1" != managed ] || wait=--wait
  run_eksctl scale nodegroup --name "$2" $wait --nodes "$3"
}
