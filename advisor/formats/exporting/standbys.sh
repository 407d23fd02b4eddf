# shellcheck shell=bash disable=SC2016,SC2034
# Only apply.sh calls these, and they are never pasted.

# run_in_standby FOLDER CODE: the code has the settings and the functions of that folder.
run_in_standby() {
  (cd "./$1" && SCRATCH=$SCRATCH "$BASH" -c \
    ". ./apply/library.sh && . ./apply/steps.sh && $2" "$1/apply.sh")
}

# create_standby FOLDER: creates or resumes its cluster, and returns to the primary's context.
create_standby() {
  local exists has_mark context result=0
  if [ -n "${AS_CHANGE_SCRIPT:-}" ] && is_changing; then
    say 'change.sh creates no cluster. Run ./apply.sh for this step.'
    SKIPPED=yes
    return
  fi
  exists=$(run_in_standby "$1" 'set_up >&2 && cluster_exists') || return
  if [ "$exists" = yes ]; then
    has_mark=$(run_in_standby "$1" 'MARK_NAME=/k8s-advisor/$CLUSTER/unfinished-creation &&
      is_found ParameterNotFound call_mark get') || return
    # A finished standby may be serving all traffic, and this host may have no route to its API.
    [ "$has_mark" = no ] && say "It exists already. To change it, run $1/apply.sh." && return
  else
    set -- "$1" --create
  fi
  # The standby's context belongs in the user's kubeconfig, and not in the one of this run.
  [ -z "${USER_KUBECONFIG+set}" ] || local -x KUBECONFIG=$USER_KUBECONFIG
  context=$(kubectl config current-context) || return
  AS_CHANGE_SCRIPT='' "./$1/apply.sh" "${@:2}" ${YES:+--yes} || result=$?
  kubectl config use-context "$context" && return "$result"
}
