# shellcheck shell=bash disable=SC2016,SC2034
# Only apply.sh calls these, and they are never pasted.

# create_standby FOLDER: creates or resumes its cluster, and returns to the primary's context.
create_standby() {
  local exists context result=0
  if [ -n "${AS_CHANGE_SCRIPT:-}" ] && is_changing; then
    say 'change.sh creates no cluster. Run ./apply.sh for this step.'
    SKIPPED=yes
    return
  fi
  exists=$(cd "./$1" && SCRATCH=$SCRATCH "$BASH" -c \
    '. ./apply/library.sh && . ./apply/steps.sh && set_up >&2 && cluster_exists' "$1/apply.sh") &&
    context=$(kubectl config current-context) || return
  [ "$exists" = yes ] || set -- "$1" --create
  AS_CHANGE_SCRIPT='' "./$1/apply.sh" "${@:2}" ${YES:+--yes} || result=$?
  kubectl config use-context "$context" >/dev/null && return "$result"
}
