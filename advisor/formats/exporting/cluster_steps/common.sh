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
wait_for_eks_update() {
  wait_for_success update.status run_aws eks describe-update --name "$CLUSTER" --update-id "$@"
}
