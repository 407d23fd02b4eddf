# shellcheck shell=bash disable=SC2034,SC2116
# kubectl reaches the management cluster, and run_kubectl the workload cluster.

use_workload_kubeconfig() {
  KUBE=(--kubeconfig "${WORKLOAD_KUBECONFIG:?set it to the kubeconfig of the cluster}")
}

# list_node_names KIND/NAME,...: the nodes have no label with the name of their group.
list_node_names() {
  local group
  for group in $(echo "${1//,/ }"); do
    if [[ $group == machinepool/* ]]; then
      kubectl get "$group" "${NAMESPACE_OPTIONS[@]}" --ignore-not-found \
        --output 'jsonpath={.status.nodeRefs[*].name} ' || return
    else
      kubectl get machines "${NAMESPACE_OPTIONS[@]}" \
        --selector "cluster.x-k8s.io/deployment-name=${group#*/}" \
        --output 'jsonpath={.items[*].status.nodeRef.name} ' || return
    fi
  done
}

# get_group_nodes KIND/NAME,... OPTION...
get_group_nodes() {
  local names
  names=$(list_node_names "$1") || return
  get_named_nodes "$names" "${@:2}"
}

# raise_replicas KIND/NAME COUNT
raise_replicas() {
  local live
  live=$(kubectl get "$1" "${NAMESPACE_OPTIONS[@]}" --output 'jsonpath={.spec.replicas}') || return
  if [ "$live" -lt "$2" ]; then
    kubectl scale "$1" "${NAMESPACE_OPTIONS[@]}" --replicas "$2"
  fi
}

# resize_existing_group NAME MIN MAX [LOW [HIGH]]: a cluster may not have the group yet.
resize_existing_group() {
  local found
  found=$(is_found NotFound run_aws eks describe-nodegroup \
    --cluster-name "${CLUSTER:?set it to the EKS cluster}" --nodegroup-name "$1") || return
  [ "$found" = no ] || resize_node_group "$@"
}
