# Backups, restores and membership changes. $ETCD_MEMBERS has the format of --initial-cluster.
DATA=$VOLUME/data
LOCAL_ETCD=https://127.0.0.1:2379
# While this file exists, the data is only what a failed "kubeadm init" or "kubeadm join" left.
INCOMPLETE=$VOLUME/incomplete

has_etcd_data() { [[ -d $DATA/member && ! -f $INCOMPLETE ]]; }

# Runs etcdctl or etcdutl from the member's container image, which works while etcd is down.
run_etcd_tool() {
  local image
  image=$(run_kubeadm "$LOCAL_CONFIG" config images list | grep /etcd:)
  crictl inspecti "$image" >/dev/null 2>&1 || crictl pull "$image" >&2
  install -d "$PKI/etcd"
  ctr --namespace k8s.io run --rm --net-host \
    --mount "type=bind,src=$PKI/etcd,dst=$PKI/etcd,options=rbind:ro" \
    --mount "type=bind,src=$VOLUME,dst=$VOLUME,options=rbind:rw" \
    "$image" "k8s-machine-$BASHPID-$RANDOM" "$@" </dev/null
}

# run_etcdctl ENDPOINTS ARGUMENT...
run_etcdctl() {
  run_etcd_tool etcdctl --endpoints "$1" --cacert "$PKI/etcd/ca.crt" \
    --cert "$PKI/etcd/healthcheck-client.crt" --key "$PKI/etcd/healthcheck-client.key" "${@:2}"
}

run_etcdctl_on_cluster() {
  local endpoints
  endpoints=$(sed -E 's/[^,=]+=//g; s/:2380/:2379/g' <<<"$ETCD_MEMBERS")
  run_etcdctl "$endpoints" "$@"
}

# A member without its data must leave the cluster before it can join again.
remove_stale_member() {
  local members id
  members=$(run_etcdctl_on_cluster member list) ||
    fail "$MEMBER has no etcd data, and etcd has no quorum. If the other members do not come back, run restore-etcd.sh."
  id=$(awk -F', ' -v url="https://$ADDRESS:2380" '$4 == url { print $1 }' <<<"$members")
  [[ -z $id ]] || run_etcdctl_on_cluster member remove "$id"
}

read_status_with_leader() {
  local status
  status=$(run_etcdctl "$1" endpoint status --write-out fields) &&
    grep -q '^"Leader" : [1-9]' <<<"$status" && echo "$status"
}

# Every member runs this, and only the leader takes the backup.
backup() {
  local status member leader today snapshot=$VOLUME/backup.db
  [[ -n $BUCKET ]] || fail "Backups are disabled (etcd.backup.enabled)."
  exec 9>"$FILES/backup.lock"
  flock 9
  trap '(($? == 0)) || report_metrics EtcdBackups 0' EXIT
  # An election or a slow answer must not cost the backup of a whole interval.
  status=$(retry 10 3 read_status_with_leader "$LOCAL_ETCD") || fail "etcd is down or has no leader."
  member=$(grep -oP '^"MemberID" : \K\d+' <<<"$status")
  leader=$(grep -oP '^"Leader" : \K\d+' <<<"$status")
  [[ $member == "$leader" ]] || return 0
  run_etcdctl "$LOCAL_ETCD" snapshot save "$snapshot"
  aws s3 cp --only-show-errors "$snapshot" "s3://$BUCKET/recent/$(date -u +%Y-%m-%dT%H%M%SZ).db"
  today=$(date -u +%F)
  if ! grep -qsx "$today" "$VOLUME/last-daily-backup"; then
    aws s3 cp --only-show-errors "$snapshot" "s3://$BUCKET/daily/$today.db"
    echo "$today" >"$VOLUME/last-daily-backup"
  fi
  rm "$snapshot"
  report_metrics EtcdBackups 1
}

start_backups() {
  [[ -n $BUCKET ]] || return 0
  start_timer backup "$BACKUP_MINUTES"
  # The alarm is created after the nodes, and needs a first backup. It reports a failure here, too.
  systemctl start k8s-backup.service || true
}

# restore-etcd.sh runs each of the following steps on all nodes before it goes on to the next.

# prepare_restore ID KEY: builds the new data next to the old, while the cluster keeps running.
# ID is the Unix time of the restore. All members need the same cluster token and revision.
prepare_restore() {
  [[ -f $FILES/installed ]] || fail "The node is still installing its packages."
  [[ $RUNS_ETCD == yes ]] || return 0
  mountpoint -q "$VOLUME" || fail "The etcd volume is not mounted. See: journalctl -u k8s-machine"
  local name url
  INSTANCE=$(metadata instance-id)
  name=$(read_tag k8s-advisor/member)
  url=$(tr , '\n' <<<"$ETCD_MEMBERS" | sed -n "s/^$name=//p")
  rm -rf "$VOLUME"/restore-*
  aws s3 cp --only-show-errors "s3://$BUCKET/$2" "$VOLUME/restore-$1.db"
  # Kubelets and controllers cache what they saw after the backup. A revision beyond any that they
  # know, marked as compacted, makes them list everything again.
  run_etcd_tool etcdutl snapshot restore "$VOLUME/restore-$1.db" --data-dir "$VOLUME/restore-$1" \
    --name "$name" --initial-advertise-peer-urls "$url" --initial-cluster "$ETCD_MEMBERS" \
    --initial-cluster-token "restore-$1" --bump-revision "$(($1 * 1000))" --mark-compacted
  rm "$VOLUME/restore-$1.db"
}

stop_for_restore() {
  systemctl stop k8s-machine.service
  clear_node
}

# finish_restore ID
finish_restore() {
  stop_for_restore # again, in case the node has rebooted
  if [[ $RUNS_ETCD == yes ]]; then
    [[ -d $VOLUME/restore-$1 ]] || fail "Restore $1 was not prepared on this node."
    [[ ! -d $DATA ]] || mv -T "$DATA" "$VOLUME/data-before-$1"
    mv -T "$VOLUME/restore-$1" "$DATA"
    rm -f "$INCOMPLETE"
  fi
  systemctl start --no-block k8s-machine.service
}

wait_until_ready() {
  retry 180 5 test -f "$READY" 2>/dev/null ||
    fail "The node is not ready after 15 minutes. See: journalctl -u k8s-machine"
}

MEMBER_COMMANDS='start backup renew report-health maintain defragment'
MEMBER_COMMANDS+=' prepare-restore stop-for-restore finish-restore wait-until-ready'
