# shellcheck shell=bash disable=SC2034,SC2046,SC2116

# describe_cluster QUERY
describe_cluster() {
  run_aws eks describe-cluster --name "${CLUSTER:?set CLUSTER to the name of the EKS cluster}" \
    --query "$1" --output text
}

# run_eks COMMAND OPTION...: for a part of the cluster.
run_eks() { run_aws eks "$1" --cluster-name "$CLUSTER" "${@:2}"; }

has_eks_cluster() { is_found ResourceNotFoundException describe_cluster cluster.name; }

# has_cluster_value QUERY VALUE
has_cluster_value() { has_value "$2" describe_cluster "$1"; }

# Later steps then reach this cluster whatever the current context is.
use_own_kubeconfig() {
  local file
  file=$(mktemp) && run_aws eks update-kubeconfig --name "$CLUSTER" --kubeconfig "$file" || return
  KUBE=(--kubeconfig "$file")
}

# find_vpc_endpoints SERVICE COMMAND...: COMMAND prints the ID of the VPC.
find_vpc_endpoints() {
  local vpc
  vpc=$("${@:2}") || return
  [ -n "$vpc" ] || report_failure "Cannot find the cluster's VPC." || return
  run_aws ec2 describe-vpc-endpoints --filters "Name=vpc-id,Values=$vpc" \
    "Name=service-name,Values=com.amazonaws.$REGION.$1" \
    --query 'VpcEndpoints[].VpcEndpointId' --output text
}

has_vpc_endpoint() { has_output find_vpc_endpoints "$@"; }

delete_vpc_endpoint() {
  local found
  found=$(find_vpc_endpoints "$@") || return
  run_aws ec2 delete-vpc-endpoints --vpc-endpoint-ids $(echo "$found")
}
