# Health metrics and defragmentation. Nothing here stops or terminates a member.
RECLAIMABLE_PERCENT=10

# measure_quota_use URL METRIC: prints a size as a percentage of the member's quota.
measure_quota_use() {
  local size quota
  size=$(read_etcd_metric "$1" "$2")
  quota=$(read_etcd_metric "$1" etcd_server_quota_backend_bytes)
  echo "$((100 * size / quota))"
}

# Each member reports on all, so the others report one whose instance is gone.
report_health() {
  local members unhealthy has_leader used
  if ! members=$(list_etcd_members); then
    report_metrics EtcdUnhealthyMembers 1 EtcdHasLeader 0
    return
  fi
  unhealthy=$(awk '$2 == "unhealthy" { count++ } END { print count + 0 }' <<<"$members")
  has_leader=$(read_etcd_metric "$LOCAL_ETCD" etcd_server_has_leader)
  used=$(measure_quota_use "$LOCAL_ETCD" etcd_mvcc_db_total_size_in_bytes)
  report_metrics EtcdUnhealthyMembers "$unhealthy" EtcdHasLeader "$has_leader" \
    EtcdQuotaUsedPercent "$used"
}

is_etcd_leader() { [[ $(read_etcd_metric "$LOCAL_ETCD" etcd_server_is_leader) == 1 ]]; }

# Only the leader defragments, so that two nodes never do at the same time.
can_defragment() {
  local members
  members=$(list_etcd_members) && [[ $members != *unhealthy* ]] && is_etcd_leader
}

# A member needs a moment to apply what was written during its defragmentation.
require_healthy_members() {
  retry 6 5 can_defragment ||
    fail "Stopped defragmenting: an etcd member is unhealthy, or the leader has changed."
}

# defragment_members PERCENT: takes those that can free this much of their quota, the leader last.
defragment_members() {
  local members url size used
  members=$(list_etcd_members | sort -k 2 | cut -d ' ' -f 1)
  for url in $members; do
    require_healthy_members
    size=$(measure_quota_use "$url" etcd_mvcc_db_total_size_in_bytes)
    used=$(measure_quota_use "$url" etcd_mvcc_db_total_size_in_use_in_bytes)
    if (($1 == 0 || size - used >= $1)); then
      run_etcdctl "$url" defrag --command-timeout 10m
    fi
  done
}

# The API server records each compaction with a write, so it cannot compact a full database.
recover_from_full_database() {
  local status revision members url size
  status=$(read_status_with_leader "$LOCAL_ETCD")
  revision=$(grep -oP '^"Revision" : \K\d+' <<<"$status")
  run_etcdctl "$LOCAL_ETCD" compact --physical --command-timeout 10m "$revision" ||
    say "Continuing without a new compaction."
  defragment_members 0
  members=$(list_etcd_members | cut -d ' ' -f 1)
  for url in $members; do
    size=$(measure_quota_use "$url" etcd_mvcc_db_total_size_in_bytes)
    ((size < 95)) || fail "$url still uses $size% of its quota. Delete unused objects."
  done
  # Any other alarm makes the members unhealthy, so this clears only NOSPACE.
  require_healthy_members
  run_etcdctl "$LOCAL_ETCD" alarm disarm
}

# reclaim_space PERCENT
reclaim_space() {
  local alarms
  # A snapshot and a defragmentation block each other.
  exec 9>"$FILES/backup.lock"
  flock 9
  require_healthy_members
  alarms=$(run_etcdctl "$LOCAL_ETCD" alarm list)
  if [[ $alarms == *NOSPACE* ]]; then
    recover_from_full_database
  else
    defragment_members "$1"
  fi
}

# For the timer. A member answers nothing while it is defragmented, so a sole one is left alone.
maintain() {
  local members
  is_etcd_leader || return 0
  members=$(list_etcd_members)
  [[ $members == *$'\n'* ]] || return 0
  reclaim_space "$RECLAIMABLE_PERCENT"
}

# For a person.
defragment() {
  is_etcd_leader || fail "Run this on the etcd leader. The members are:"$'\n'"$(list_etcd_members)"
  reclaim_space 0
}

start_etcd_timers() {
  start_backups
  start_timer report-health 1
  start_timer maintain 10
}
