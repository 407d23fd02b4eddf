# shellcheck shell=bash

# has_custom_object CRD KIND/NAME: a cluster that skipped an export may lack the CRD too.
has_custom_object() {
  local has_crd
  has_crd=$(is_found '(NotFound)' run_kubectl get crd "$1") || return
  if [ "$has_crd" = yes ]; then is_found '(NotFound)' run_kubectl get "$2"; else echo no; fi
}
