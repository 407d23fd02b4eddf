# shellcheck shell=bash disable=SC2034,SC2046,SC2116

# describe_cluster QUERY
describe_cluster() {
  run_aws eks describe-cluster --name "${CLUSTER:?set CLUSTER to the name of the EKS cluster}" \
    --query "$1" --output text
}

# run_eks COMMAND OPTION...: for a part of the cluster.
run_eks() { run_aws eks "$1" --cluster-name "$CLUSTER" "${@:2}"; }

has_eks_cluster() { is_found ResourceNotFoundException describe_cluster cluster.name; }

has_eks_addon() { is_found ResourceNotFoundException run_eks describe-addon --addon-name "$1"; }

# has_cluster_value QUERY VALUE
has_cluster_value() { has_value "$2" describe_cluster "$1"; }

# Later steps then reach this cluster whatever the current context is.
use_own_kubeconfig() {
  local file
  file=$(mktemp) && run_aws eks update-kubeconfig --name "$CLUSTER" --kubeconfig "$file" || return
  KUBE=(--kubeconfig "$file")
}

# The folder's other scripts then act as the caller too, and not as the role of the user's context.
export_own_kubeconfig() {
  USER_KUBECONFIG=${KUBECONFIG-}
  use_own_kubeconfig && export KUBECONFIG=${KUBE[*]:1}
}

# read_kubeconfig JSONPATH OPTION...
read_kubeconfig() { kubectl config view --raw=true -o "jsonpath=$1" "${@:2}"; }

# find_context ARN: prints a context of that cluster, at best the current one or the one named ARN.
find_context() {
  local names current name
  # kubectl cannot filter an empty list. A context whose cluster was deleted is of no use either.
  names=$(read_kubeconfig '{.clusters[*].name}') || return
  contains_word "$names" "$1" || return 0
  names=$(read_kubeconfig '{.contexts[*].context.cluster}') || return
  contains_word "$names" "$1" || return 0
  names=$(read_kubeconfig "{range .contexts[?(@.context.cluster=='$1')]}{.name}{'\n'}{end}") &&
    current=$(read_kubeconfig '{.current-context}') || return
  for name in "$current" "$1" "${names%%$'\n'*}"; do
    if [[ $'\n'$names$'\n' == *$'\n'"$name"$'\n'* ]]; then break; fi
  done
  echo "$name"
}

# refresh_cluster_entry ARN SERVER CA: a cluster that was created again has another server and CA.
refresh_cluster_entry() {
  local known
  known=$(read_kubeconfig "{.clusters[?(@.name=='$1')].cluster.certificate-authority-data}") ||
    return
  [ -n "$known" ] && [ "$known" != "$3" ] || return 0
  kubectl config set-cluster "$1" --server "$2" &&
    kubectl config set "clusters.$1.certificate-authority-data" "$3"
}

# select_context LOGIN...: makes the cluster's context current. LOGIN, aws eks update-kubeconfig,
# would drop the proxy, role and namespace of an existing entry, so it only adds a missing one.
select_context() {
  local file entry arn server authority context
  file=$(mktemp) && "$@" --kubeconfig "$file" >/dev/null || return
  entry=$(read_kubeconfig '{.current-context} {..server} {..certificate-authority-data}' \
    --kubeconfig "$file") && rm -f "$file" || return
  read -r arn server authority <<<"$entry"
  context=$(find_context "$arn") || return
  if [ -z "$context" ]; then
    "$@" || return
  else
    refresh_cluster_entry "$arn" "$server" "$authority" || return
    kubectl config use-context "$context" >/dev/null || return
  fi
  echo "Your current kubectl context is now ${context:-$arn}."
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
