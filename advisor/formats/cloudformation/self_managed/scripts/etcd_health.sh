# shellcheck shell=bash
# What counts as healthy, for the alarms, defragmentation and the replacement of instances alike.
# These functions run on a node with etcd, and use nothing else of its scripts. So Run Command can
# send them to an instance that started before they existed.

# call_etcd URL OPTION...
call_etcd() {
  local pki=/etc/kubernetes/pki/etcd
  curl -fsS --max-time 10 --cacert "$pki/ca.crt" --cert "$pki/healthcheck-client.crt" \
    --key "$pki/healthcheck-client.key" "$@"
}

# is_etcd_healthy URL: this needs a leader and a read through the quorum. A full database is no
# fault of a member, and must not prevent the defragmentation that ends it.
is_etcd_healthy() { call_etcd "$1/health?exclude=NOSPACE" >/dev/null; }

# read_etcd_metric URL NAME
read_etcd_metric() {
  local metrics
  metrics=$(call_etcd "$1/metrics") || return
  awk -v name="$2" '$1 == name { printf "%.0f\n", $2; found = 1 } END { exit !found }' <<<"$metrics"
}

# Prints the URL of each member, with "leader", "follower" or "unhealthy". It asks etcd for the
# members, because one that the stack no longer has still counts for the quorum.
list_etcd_members() {
  local members peer url
  members=$(call_etcd https://127.0.0.1:2379/v3/cluster/member/list --data '{}') || return
  members=$(grep -o 'https://[^"]*:2380' <<<"$members") || return
  for peer in $members; do
    url=${peer%:2380}:2379
    if ! is_etcd_healthy "$url"; then
      echo "$url unhealthy"
    elif [ "$(read_etcd_metric "$url" etcd_server_is_leader)" = 1 ]; then
      echo "$url leader"
    else
      echo "$url follower"
    fi
  done
}
