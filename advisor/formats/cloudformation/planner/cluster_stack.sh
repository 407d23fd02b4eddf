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

# holds_eks_cluster STACK...: every role that deploys may read the summary, but not every one may
# list the resources. Only that list has what a transform adds.
holds_eks_cluster() {
  local types
  types=$(aws cloudformation get-template-summary "$@" --query ResourceTypes --output text) || return
  contains_word "$types" AWS::EKS::Cluster && echo yes && return
  has_output aws cloudformation list-stack-resources "$@" --output text \
    --query "StackResourceSummaries[?ResourceType=='AWS::EKS::Cluster'].LogicalResourceId"
}

holds_control_plane() {
  has_output aws cloudformation describe-stacks "$@" --output text \
    --query "Stacks[0].Outputs[?OutputKey=='FirstMember'].OutputKey"
}
