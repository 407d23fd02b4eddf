# shellcheck shell=bash

# run_on_instances SECONDS COMMAND INSTANCE...: prints each instance with its output, and fails if
# COMMAND fails on any. COMMAND goes into a JSON string as it is.
run_on_instances() {
  local id results failed instance polls=0
  id=$(run_aws ssm send-command --document-name AWS-RunShellScript --instance-ids "${@:3}" \
    --parameters "{\"commands\":[\"$2\"],\"executionTimeout\":[\"$1\"]}" --timeout-seconds 120 \
    --query Command.CommandId --output text) || return
  while :; do
    results=$(run_aws ssm list-command-invocations --command-id "$id" --details --output text \
      --query 'CommandInvocations[].[InstanceId,Status,CommandPlugins[0].Output]') || return
    # The list can be incomplete at first.
    awk '/^i-/ && $2 ~ /^(Success|Failed|TimedOut|Cancelled)$/ { ended++ }
      END { exit ended < count }' count="$(($# - 2))" - <<<"$results" && break
    [ "$((++polls * 3))" -le "$(($1 + 180))" ] || report_failure "Run Command $id did not end." || return
    sleep 3
  done
  failed=$(awk '/^i-/ && $2 ~ /^(Failed|TimedOut|Cancelled)$/ { print $1 }' <<<"$results") || return
  # shellcheck disable=SC2116
  for instance in $(echo "$failed"); do
    echo "Run Command failed on $instance." >&2
    run_aws ssm get-command-invocation --command-id "$id" --instance-id "$instance" \
      --query '[StatusDetails,StandardErrorContent]' --output text >&2
  done
  [ -z "$failed" ] && awk '/^i-/ { $2 = ""; print }' <<<"$results"
}
