# Usage: ./restore-etcd.sh [KEY]

fail() {
  printf 'restore-etcd.sh: %s\n' "$*" >&2
  exit 1
}

# run_on_members ARGUMENT...: runs k8s-machine on all instances, and stops if it fails on any.
run_on_members() {
  run_on_instances 3600 "/usr/local/sbin/k8s-machine $*" "${instances[@]}" >/dev/null ||
    fail "Stopped at $1. Fix the cause, then run the script again."
}

bucket=$(aws cloudformation describe-stacks --stack-name "$STACK" --output text \
  --query "Stacks[0].Outputs[?OutputKey=='BackupBucket'].OutputValue")
if [ $# -eq 0 ]; then
  aws s3 ls --recursive "s3://$bucket/" | sort
  echo "To restore a backup, run: ./restore-etcd.sh KEY (the last column)"
  exit
fi
key=$1
[[ $# -eq 1 && $key =~ ^[A-Za-z0-9][A-Za-z0-9/._-]*$ ]] || fail "Usage: ./restore-etcd.sh [KEY]"
aws s3api head-object --bucket "$bucket" --key "$key" >/dev/null ||
  fail "Cannot find $key in $bucket. Run the script without arguments to list the backups."

running=$(aws ec2 describe-instances --output text --query 'Reservations[].Instances[].InstanceId' \
  --filters "Name=tag:kubernetes.io/cluster/$CLUSTER,Values=owned" \
  Name=tag-key,Values=k8s-advisor/member Name=instance-state-name,Values=running)
# shellcheck disable=SC2206
instances=($running)
[ "${#instances[@]}" -eq "$MEMBER_COUNT" ] ||
  fail "${#instances[@]} of $MEMBER_COUNT control plane and etcd instances are running. Wait for the replacements."

echo "This stops the API of $CLUSTER and discards all changes since $key. Running pods are not stopped."
read -r -p "Type the cluster's name to continue: " answer || true
[ "$answer" = "$CLUSTER" ] || fail "Canceled. Nothing was changed."

id=$(date +%s)
echo "Downloading and checking the backup ..."
run_on_members prepare-restore "$id" "$key"
echo "Stopping the API servers and etcd ..."
run_on_members stop-for-restore
echo "Starting them with the restored data ..."
run_on_members finish-restore "$id"
run_on_members wait-until-ready
echo "Restored $key. Each member keeps its previous data in /var/lib/etcd/data-before-$id."
echo "Terminate the workers that kubectl get nodes does not list. They joined after the backup."
