# shellcheck shell=bash

run_eksctl() { eksctl "$@" --cluster "$CLUSTER" --region "$REGION"; }

# pipe_rendered_config SCRIPT FILE COMMAND...
pipe_rendered_config() {
  local rendered
  rendered=$("$1" "$2") && pipe_text "$rendered" "${@:3}"
}

# patch_config CONFIG PATCH [OUTPUT]: kubectl parses the text, so its layout does not matter.
patch_config() {
  pipe_text "$1" kubectl patch --local -f - --type merge --patch "$2" -o "${3:-yaml}"
}

# select_config_items CONFIG LIST CONDITION: prints each as JSON, followed by a comma.
select_config_items() { patch_config "$1" '{}' "jsonpath={range .${2}[?(@.$3)]}{@},{end}"; }

# keep_config_items CONFIG SECTION LIST CONDITION: prints the config without the other items.
keep_config_items() {
  local items
  items=$(select_config_items "$1" "$2.$3" "$4") || return
  patch_config "$1" "{\"$2\": {\"$3\": [${items%,}]}}"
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
