LOCAL_CONFIG=$FILES/member.yaml
RUNS_ETCD=yes

# write_config INITIAL_CLUSTER INITIAL_CLUSTER_STATE
write_config() {
  # shellcheck disable=SC2034
  local INITIAL_CLUSTER=$1 INITIAL_CLUSTER_STATE=$2
  fill "$FILES/member.template" MEMBER ADDRESS INITIAL_CLUSTER INITIAL_CLUSTER_STATE >"$LOCAL_CONFIG"
}

rejoin_cluster() {
  local answer members
  remove_stale_member
  # etcd rejects a new member until the others have been connected for five seconds.
  answer=$(retry 6 5 run_etcdctl_on_cluster member add "$MEMBER" --peer-urls "https://$ADDRESS:2380")
  members=$(grep -oP '^ETCD_INITIAL_CLUSTER="\K[^"]+' <<<"$answer")
  write_config "$members" existing
}

configure_member() {
  local unit=/etc/systemd/system/kubelet.service.d has_joined name
  has_joined=$(read_parameter "members/$MEMBER")
  has_etcd_data || [[ -n $has_joined ]] || IS_NEW_CLUSTER=yes
  clear_node
  write_config "$ETCD_MEMBERS" new
  install_ca etcd-ca etcd/ca
  for name in etcd-server etcd-peer etcd-healthcheck-client; do
    run_kubeadm "$LOCAL_CONFIG" init phase certs "$name"
  done
  # Members that lost their data must never form a new cluster. The API servers would accept the
  # empty database, and the kubelets would stop every pod.
  has_etcd_data || [[ -z $has_joined ]] || rejoin_cluster
  install -D -m 0644 "$FILES/kubelet.yaml" "$unit/kubelet.conf"
  install -D -m 0644 "$FILES/unit.conf" "$unit/20-etcd.conf"
  run_kubeadm "$LOCAL_CONFIG" init phase etcd local
  systemctl daemon-reload
  systemctl enable kubelet
  systemctl restart kubelet
  touch "$CONFIGURED"
}

start() {
  prepare_node
  MEMBER=$(read_tag k8s-advisor/member)
  attach_interface
  attach_volume
  [[ -f $CONFIGURED ]] || configure_member
  start_renewals
  retry 60 5 is_etcd_healthy "$LOCAL_ETCD" || fail "Waiting for etcd to have a quorum."
  write_parameter "members/$MEMBER" joined --overwrite
  start_etcd_timers
  report_ready
}

run_command "$MEMBER_COMMANDS" "$@"
