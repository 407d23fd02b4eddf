# shellcheck shell=bash

# The user's own files may not set the Region. The AWS CLI then uses its default.
run_aws() {
  aws "$@" ${REGION:+--region} ${REGION:+"$REGION"} ${CLI_PROFILE:+"--profile=$CLI_PROFILE"}
}

# contains_word TEXT WORD
contains_word() { [[ " ${1//[[:space:]]/ } " == *" $2 "* ]]; }

# pipe_text TEXT COMMAND...
pipe_text() { printf '%s\n' "$1" | "${@:2}"; }

# wait_for_success QUERY COMMAND...: polls the status that QUERY selects, and fails unless it ends
# as Successful. A waiter on the resource itself returns before an update starts, and after it fails.
wait_for_success() {
  local progress
  while true; do
    progress=$("${@:2}" --query "$1" --output text) || return
    echo "Status of the update: $progress"
    case $progress in
      Successful) return 0 ;;
      Pending | *InProgress | Baking) sleep 15 || return ;;
      *) break ;;
    esac
  done
  "${@:2}" --output json >&2
  return 1
}

# wait_for_eks_update ID [OPTION NAME]: the option names the node group or add-on of the update.
# A role that may start an update but not read it can only wait for the resource.
wait_for_eks_update() {
  local errors
  { errors=$(wait_for_success update.status \
    run_aws eks describe-update --name "$CLUSTER" --update-id "$@" 2>&1 >&3); } 3>&1 && return
  [[ $errors == *'(AccessDeniedException)'* ]] || report_failure "$errors" || return
  echo "Warning: without eks:DescribeUpdate, it is unknown whether update $1 succeeds." >&2
  sleep 30 || return
  case ${2:-} in
    --nodegroup-name) run_aws eks wait nodegroup-active --cluster-name "$CLUSTER" "${@:2}" ;;
    --addon-name) run_aws eks wait addon-active --cluster-name "$CLUSTER" "${@:2}" ;;
    *) run_aws eks wait cluster-active --name "$CLUSTER" ;;
  esac
}
