# shellcheck shell=bash

# The user's own files may not set the Region. The AWS CLI then uses its default.
run_aws() {
  aws "$@" ${REGION:+--region} ${REGION:+"$REGION"} ${CLI_PROFILE:+"--profile=$CLI_PROFILE"}
}

# contains_word TEXT WORD
contains_word() { [[ " ${1//[[:space:]]/ } " == *" $2 "* ]]; }

# pipe_text TEXT COMMAND...
pipe_text() { printf '%s\n' "$1" | "${@:2}"; }
