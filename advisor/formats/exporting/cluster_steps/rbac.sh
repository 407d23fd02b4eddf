# shellcheck shell=bash

# create_missing_namespace NAME MANIFEST: an existing one keeps its labels.
create_missing_namespace() {
  local found
  found=$(run_kubectl get namespace "$1" --ignore-not-found) || return
  [ -n "$found" ] || pipe_text "$2" run_kubectl create -f -
}

apply_rbac_object() { pipe_text "$1" run_kubectl apply --server-side -f -; }
