#!/usr/bin/env bash
# Stands in for a tool by passing the call to the test process, which holds the fakes.
exec 3<>"/dev/tcp/127.0.0.1/$FAKE_PORT"
input=''
case " $* " in
  *' - '* | *=/dev/stdin*) IFS= read -r -d '' input ;;
esac
environment=''
for name in ${!KUBECONFIG*} ${!KOPS_*} ${!TF_VAR_*}; do environment+="$name=${!name}"$'\n'; done
printf '%s\0' "$PWD" "${AWS_REGION:-}" "$environment" "$input" $(($# + 1)) "${0##*/}" "$@" >&3
{
  IFS= read -r -d '' code
  IFS= read -r -d '' output
  IFS= read -r -d '' errors
} <&3
printf '%s' "$output"
printf '%s' "$errors" >&2
exit "${code:-70}"
