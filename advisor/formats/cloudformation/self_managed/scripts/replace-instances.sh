# Usage: ./replace-instances.sh --list etcd|members|workers
#        ./replace-instances.sh 'INSTANCE_OR_NODE...' [OPTION]...
#   --accept-downtime  Also replace the only API server, or a member that the quorum depends on.
#   --without-backup   Also replace the members of a stack that takes no etcd backups.
#   --upgrade          Let etcd instances and workers move to the control plane's minor version.

fail_with_usage() {
  sed -n '3,7s/^# //p' "$0" >&2
  exit 2
}

# Nodes are matched by instance ID, so the context of another cluster cannot drain the wrong ones.
admin_conf=$(dirname "$0")/admin.conf
[ ! -s "$admin_conf" ] || export KUBECONFIG=$admin_conf

case $* in
  '--list etcd' | '--list members' | '--list workers') list_outdated_instances "$2" ;;
  '' | -*) fail_with_usage ;;
  *)
    for option in "${@:2}"; do
      contains_word '--accept-downtime --without-backup --upgrade' "$option" || fail_with_usage
    done
    replace_instances "$@"
    ;;
esac
