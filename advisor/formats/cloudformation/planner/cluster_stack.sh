# shellcheck shell=bash

# is_cluster_stack_started CHECK STACK...: fails for a finished stack in which CHECK finds no cluster.
is_cluster_stack_started() {
  local found
  found=$(is_stack_created "${@:2}") || return
  if [ "$found" = no ]; then
    is_stack_started "${@:2}"
    return
  fi
  found=$("$@") || return
  [ "$found" = yes ] && echo yes && return
  report_failure "Stack $3 exists, but does not hold this cluster. Deploying to it would delete" \
    "its resources. Check your AWS account, or give the cluster another name and export again."
}

# holds_eks_cluster STACK...: a role that deploys the stack need not be allowed to list it.
holds_eks_cluster() {
  local may_list
  may_list=$(is_found AccessDenied aws cloudformation list-stack-resources "$@") || return
  if [ "$may_list" = no ]; then
    has_eks_cluster
    return
  fi
  has_output aws cloudformation list-stack-resources "$@" --output text \
    --query "StackResourceSummaries[?ResourceType=='AWS::EKS::Cluster'].LogicalResourceId"
}

holds_control_plane() {
  has_output aws cloudformation describe-stacks "$@" --output text \
    --query "Stacks[0].Outputs[?OutputKey=='FirstMember'].OutputKey"
}
