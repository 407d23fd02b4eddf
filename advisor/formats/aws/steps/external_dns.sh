# shellcheck shell=bash

lacks_dns_addon() { has_value no has_eks_addon external-dns; }

# remove_dns_addon DELETE...: the command DELETE also deletes the add-on's Pod Identity association.
remove_dns_addon() {
  local exists
  exists=$(has_eks_addon external-dns) || return
  [ "$exists" = yes ] || return 0
  "$@" && run_aws eks wait addon-deleted --cluster-name "$CLUSTER" --addon-name external-dns
}

# remove_dns_release DELETE...: the command DELETE deletes the release's Pod Identity association.
remove_dns_release() {
  local exists deployment KUBE
  exists=$(has_eks_addon external-dns) || return
  [ "$exists" = no ] || return 0
  use_own_kubeconfig || return
  is_found 'release: not found' \
    helm uninstall external-dns --namespace external-dns --wait "${KUBE[@]}" >/dev/null || return
  deployment=$(run_kubectl get deployment external-dns --namespace external-dns \
    --ignore-not-found --output name) || return
  if [ -n "$deployment" ]; then
    report_failure 'The namespace external-dns has a Deployment that Helm did not install.' \
      'Remove external-dns with the tool that installed it, such as Argo CD.'
    return
  fi
  "$@"
}

delete_dns_association() {
  local association
  association=$(run_eks list-pod-identity-associations --namespace external-dns \
    --service-account external-dns --query 'associations[].associationId' --output text) || return
  [ -z "$association" ] || run_eks delete-pod-identity-association --association-id "$association"
}
