#!/usr/bin/env bash
# Stands in for a tool by passing the call to the test process, which holds the fakes.
call_fake_tool() {
  local name code output errors input='' environment=''
  case " $* " in
    *' - '* | *=/dev/stdin*) IFS= read -r -d '' input || true ;;
  esac
  for name in ${!KUBECONFIG*} ${!KOPS_*} ${!TF_VAR_*}; do environment+="$name=${!name}"$'\x1e'; done
  {
    printf '%s\0' "$PWD" "${AWS_REGION:-}" "$environment" "$input" $# "$@" >&0
    IFS= read -r -d '' code
    IFS= read -r -d '' output
    IFS= read -r -d '' errors
  } <>"/dev/tcp/127.0.0.1/$FAKE_PORT"
  printf '%s' "$output"
  printf '%s' "$errors" >&2
  return "${code:-70}"
}

if [ "$0" = "${BASH_SOURCE[0]}" ]; then
  call_fake_tool "${0##*/}" "$@"
else
  # As BASH_ENV, this saves a process for each of the most frequent calls.
  aws() { call_fake_tool aws "$@"; }
  kubectl() { call_fake_tool kubectl "$@"; }
fi
