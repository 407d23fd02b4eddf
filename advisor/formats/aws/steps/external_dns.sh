# shellcheck shell=bash

lacks_dns_addon() { has_value no has_eks_addon external-dns; }

allow_dns_removal() {
  [ "${REMOVE:-}" != no ] ||
    report_failure 'The old external-dns cannot stay beside the new one. Unset REMOVE.'
}

# remove_dns_addon DELETE...: the command DELETE also deletes the add-on's Pod Identity association.
remove_dns_addon() {
  allow_dns_removal && "$@" || return
  run_aws eks wait addon-deleted --cluster-name "$CLUSTER" --addon-name external-dns
}

# require_no_dns_deployment OPTION...
require_no_dns_deployment() {
  local found
  found=$(run_kubectl get deployments --namespace external-dns --output name \
    --field-selector metadata.name=external-dns "$@") || return
  [ -z "$found" ] ||
    report_failure 'Another tool, such as Argo CD or Flux, installed external-dns. Delete its file' \
      'from Git and wait for the sync. If its Deployment remains, run:' \
      'kubectl delete deployment external-dns --namespace external-dns'
}

# remove_dns_release DELETE...: the command DELETE deletes the release's Pod Identity association.
# KUBE is local so that the login leaves the caller's value alone. Flux would install its own
# release again, and Argo CD leaves a Deployment without a release.
remove_dns_release() {
  local KUBE
  allow_dns_removal && use_own_kubeconfig || return
  require_no_dns_deployment --selector helm.toolkit.fluxcd.io/name || return
  is_found 'release: not found' \
    helm uninstall external-dns --namespace external-dns --wait "${KUBE[@]}" >/dev/null || return
  require_no_dns_deployment && "$@"
}

delete_dns_association() {
  local association
  association=$(run_eks list-pod-identity-associations --namespace external-dns \
    --service-account external-dns --query 'associations[].associationId' --output text) || return
  [ -z "$association" ] || run_eks delete-pod-identity-association --association-id "$association"
}
