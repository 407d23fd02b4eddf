# shellcheck shell=bash

run_eksctl() { eksctl "$@" --cluster "$CLUSTER" --region "$REGION"; }

# pipe_rendered_config SCRIPT FILE COMMAND...
pipe_rendered_config() {
  local rendered
  rendered=$("$1" "$2") && pipe_text "$rendered" "${@:3}"
}

has_eksctl_stack() { stack_exists --stack-name "eksctl-$CLUSTER-$1" --region "$REGION"; }

wait_for_eksctl_stack() {
  run_aws cloudformation wait stack-create-complete --stack-name "eksctl-$CLUSTER-$1"
}

# create_missing_part KIND STACK CONFIG CHECK...: eksctl cannot reuse the stack of a failed attempt.
create_missing_part() {
  local found
  found=$("${@:4}") || return
  [ "$found" = no ] || return 0
  found=$(has_eksctl_stack "$2") || return
  [ "$found" = no ] || report_failure "Stack eksctl-$CLUSTER-$2 is left from an earlier attempt." \
    "Turn off any termination protection, delete the stack, and run this again." || return
  pipe_text "$3" eksctl create "$1" -f -
}
