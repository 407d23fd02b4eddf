WAIT_SECONDS=${WAIT_SECONDS:-900}
STATE='Nothing was changed.'

clean_up() { [ -z "$STEP" ] || printf '%s: %s\n' "$SCRIPT" "$STATE" >&2; }

read_switch() {
  aws cloudwatch describe-alarms --alarm-names "$SWITCH" --output text \
    --query 'MetricAlarms[0].StateValue'
}

check_switch() {
  local position
  position=$(read_switch)
  TRAFFIC='The traffic was not moved.'
  case $position in
    None) problem "The alarm $SWITCH does not exist. Run route-host.sh in the primary's folder." ;;
    ALARM)
      TRAFFIC="The traffic already goes to $REGION."
      warn "$TRAFFIC"
      ;;
  esac
}

# Route 53 keeps answering with the primary for a host that has no secondary record.
find_hosts() {
  local kind secondary objects name namespace hosts
  HOSTS=''
  for kind in $ROUTE_KINDS; do
    secondary=$(list_objects "$kind" ".metadata.annotations.${ROLE_ANNOTATION//./\\.}" \
      --all-namespaces)
    objects=$(list_hosts "$kind")
    while read -r name namespace hosts; do
      if grep -qxF "$name $namespace SECONDARY" <<<"$secondary"; then
        HOSTS+=" $hosts"
      elif [ -n "$hosts" ] && [ "$hosts" != unused.invalid ]; then # not our placeholder Ingress
        warn "$hosts will not move, because ${namespace#/}/$name lacks the routing annotations."
      fi
    done <<<"$objects"
  done
  [ -n "$HOSTS" ] || problem "No host has a record for $CLUSTER. Run route-host.sh for each host."
}

# Finds what to scale. An autoscaler would undo a change of its target, so its minimum is raised.
find_workloads() {
  local kind field columns objects namespace name current target wanted
  WORKLOADS=''
  for kind in statefulsets deployments horizontalpodautoscalers; do
    field=replicas target="$kind/{.metadata.name}"
    if [ "$kind" = horizontalpodautoscalers ]; then
      field=minReplicas target='{.spec.scaleTargetRef.kind}/{.spec.scaleTargetRef.name}'
    fi
    columns="{.metadata.namespace} {.metadata.name} {.spec.$field} $target"
    columns+=" {.metadata.annotations.$REPLICAS_ANNOTATION}"
    objects=$(kube get "$kind" --all-namespaces \
      -o "jsonpath={range .items[*]}$columns{\"\\n\"}{end}")
    while read -r namespace name current target wanted; do
      if [[ $wanted =~ ^[1-9][0-9]{0,5}$ ]]; then
        WORKLOADS+="$namespace $kind/$name $field $current $target $wanted"$'\n'
        pass "$kind $namespace/$name has $current replicas, and needs $wanted."
      elif [ -n "$wanted" ]; then
        problem "$kind $namespace/$name: $REPLICAS_ANNOTATION must be a positive number."
      fi
    done <<<"$objects"
  done
  [ -n "$WORKLOADS" ] || warn "No workload has the annotation $REPLICAS_ANNOTATION," \
    "so scale up the applications yourself."
}

# Prints the time in seconds and the snapshot of each volume's newest recovery point, newest first.
# The AWS CLI prints seconds or ISO 8601, which date reads differently on Linux and macOS.
list_recovery_points() {
  TZ=UTC aws backup list-recovery-points-by-backup-vault --backup-vault-name "$1" \
    --by-resource-type EBS --output text \
    --query "RecoveryPoints[?Status=='COMPLETED'].[CreationDate,RecoveryPointArn,ResourceArn]" |
    awk 'NF == 3 {
      seconds = int($1)
      if (split($1, t, /[-T:.+Z]/) > 5) {
        year = t[1] - (t[2] + 0 < 3)
        days = year * 365 + int(year / 4) - int(year / 100) + int(year / 400)
        days += int((153 * ((t[2] + 9) % 12) + 2) / 5) + t[3] - 719469
        seconds = days * 86400 + t[4] * 3600 + t[5] * 60 + t[6]
      }
      sub(/.*\//, "", $2)
      printf "%.0f %s %s\n", seconds, $2, $3
    }' | sort -rn | awk '!seen[$3]++ { print $1, $2 }'
}

format_age() {
  local minutes=$((($(date +%s) - $1) / 60))
  printf '%d h %d min old' $((minutes / 60)) $((minutes % 60))
}

read_claim() {
  kube --namespace "${1%/*}" get persistentvolumeclaims "${1#*/}" --ignore-not-found \
    -o "jsonpath=$2" </dev/null
}

# plan_restore VAULT: the CSI driver tags a volume with its claim, and AWS Backup copies the tags.
plan_restore() {
  local points seconds snapshot found size namespace name tag=kubernetes.io/created-for/pvc
  local columns='{.spec.claimRef.namespace}/{.spec.claimRef.name} {.metadata.name} {.status.phase}'
  local query="Snapshots[].[VolumeSize, Tags[?Key=='$tag/namespace'].Value | [0],"
  query+=" Tags[?Key=='$tag/name'].Value | [0]]"
  columns+=' {.metadata.labels.k8s-advisor/recovery-point-time}{"\n"}'
  CLAIMS='' RESTORES=''
  RESTORED=$(kube get persistentvolumes --selector k8s-advisor/recovery-point-time \
    -o "jsonpath={range .items[*]}$columns{end}")
  points=$(list_recovery_points "$1")
  while read -r seconds snapshot; do
    [ -n "$snapshot" ] || continue
    [[ " ${SKIP:-} " != *" $snapshot "* ]] || continue
    found=$(aws ec2 describe-snapshots --snapshot-ids "$snapshot" --output text --query "$query" \
      </dev/null)
    read -r size namespace name <<<"$found"
    if [ "$name" = None ]; then
      problem "$snapshot has no tag that names its claim. Restore it manually, and add it to SKIP."
    elif [[ " ${SKIP:-} " == *" $namespace/$name "* ]]; then
      warn "$namespace/$name is in SKIP, and will not be restored."
    elif [[ " $SKIPPED_NAMESPACES " != *" $namespace "* ]] &&
      [[ "$CLAIMS " != *" $namespace/$name "* ]]; then
      CLAIMS+=" $namespace/$name"
      plan_claim "$namespace/$name" "$snapshot" "$size" "$seconds"
    fi
  done <<<"$points"
  if [ -z "$CLAIMS" ]; then
    warn "The vault $1 has no recovery point to restore."
    UNCOPIED="the EBS volumes${UNCOPIED:+ or $UNCOPIED}"
  fi
}

# plan_claim CLAIM SNAPSHOT GIB SECONDS: a volume that a claim already has is never replaced.
plan_claim() {
  local bound volume seconds
  bound=$(read_claim "$1" '{.spec.volumeName}')
  if read -r _ volume _ seconds < <(awk -v claim="$1" -v bound="$bound" \
    '$1 == claim && $3 != "Released" && (bound == "" || bound == $2)' <<<"$RESTORED"); then
    pass "$1 keeps $volume, whose recovery point is $(format_age "$seconds")."
    [ "$seconds" -ge "$4" ] || warn "$1 has a newer recovery point ($(format_age "$4"))." \
      "If $volume is left from a test, cancel, and delete the claim and that PersistentVolume."
  elif [ -n "$bound" ]; then
    problem "$1 is bound to $bound, which does not have the primary's data." \
      "Scale its workload to zero and delete the claim, or add the claim to SKIP to keep it."
  elif [[ $RESTORED == *" pvc-$2 "* ]]; then
    problem "The PersistentVolume pvc-$2 is left from a deleted claim $1." \
      "Delete it and its EBS volume."
  else
    pass "$1 will get $2 ($3 GiB), which is $(format_age "$4")."
    RESTORES+="$*"$'\n'
  fi
}

ask() {
  local answer=''
  printf '%s ' "$1"
  read -r answer || true
  [ "$answer" = "$2" ] || { STEP='' && fail "Cancelled. Nothing was changed."; }
}

confirm() {
  printf '\nThis moves these hosts to %s:%s\n' "$REGION" "$HOSTS"
  echo 'Writes after the last copy will be missing, and the traffic does not move back by itself.'
  echo 'First stop the writes in the primary if you can, and promote any external database.'
  ask "Type $CLUSTER to continue:" "$CLUSTER"
  [ -z "$UNCOPIED" ] ||
    ask "$REGION has no copy of $UNCOPIED. Type \"without data\" to continue:" 'without data'
}

# The claims of one StatefulSet pod end in the same number, and must be in the same AZ.
choose_zone() {
  local ordinal=0
  [[ ! $1 =~ -([0-9]{1,6})$ ]] || ordinal=$((10#${BASH_REMATCH[1]}))
  printf '%s\n' "${ZONES[ordinal % ${#ZONES[@]}]}"
}

# create_volume CLAIM SNAPSHOT: prints the ID and the AZ, and reuses the volume of an earlier run.
create_volume() {
  local found tags tag=kubernetes.io/created-for/pvc
  found=$(aws ec2 describe-volumes --output text --query 'Volumes[].[VolumeId,AvailabilityZone]' \
    --filters "Name=tag:CSIVolumeName,Values=pvc-$2" Name=status,Values=creating,available \
    "Name=tag-key,Values=kubernetes.io/cluster/$CLUSTER") || return
  if [ -n "$found" ]; then
    printf '%s\n' "$found"
    return
  fi
  printf -v tags '{%s},' "${VOLUME_TAGS[@]}" "Key=CSIVolumeName,Value=pvc-$2" \
    "Key=$tag/namespace,Value=${1%/*}" "Key=$tag/name,Value=${1#*/}" \
    ${TAG_LIST:+"${TAG_LIST[@]}"}
  aws ec2 create-volume --snapshot-id "$2" --availability-zone "$(choose_zone "$1")" \
    "${VOLUME_OPTIONS[@]}" --tag-specifications "ResourceType=volume,Tags=[${tags%,}]" \
    --output text --query '[VolumeId,AvailabilityZone]'
}

# restore_volume CLAIM SNAPSHOT GIB SECONDS: claimRef reserves the volume, even for a future claim.
restore_volume() {
  local found volume zone class access mode
  found=$(create_volume "$1" "$2")
  read -r volume zone <<<"$found"
  aws ec2 wait volume-available --volume-ids "$volume"
  found=$(read_claim "$1" '{.spec.storageClassName},{.spec.accessModes[0]},{.spec.volumeMode}')
  IFS=, read -r class access mode <<<"$found"
  kube apply -f - <<<"apiVersion: v1
kind: PersistentVolume
metadata:
  name: pvc-$2
  labels: {k8s-advisor/recovery-point-time: \"$4\"}
spec:
  claimRef: {namespace: \"${1%/*}\", name: \"${1#*/}\"}
  capacity: {storage: $3Gi}
  storageClassName: \"${class:-$STORAGE_CLASS}\"
  accessModes: [${access:-ReadWriteOnce}]
  volumeMode: ${mode:-Filesystem}
  persistentVolumeReclaimPolicy: Retain
  csi: {driver: $DRIVER, volumeHandle: $volume, fsType: \"${FS_TYPE:-ext4}\"}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [$zone]}]"
}

restore_volumes() {
  local claim snapshot size seconds
  STATE="$TRAFFIC Some volumes may be restored, and the next run keeps them."
  while read -r claim snapshot size seconds; do
    [ -z "$claim" ] || restore_volume "$claim" "$snapshot" "$size" "$seconds" </dev/null
  done <<<"$RESTORES"
}

# has_ready_replicas NAMESPACE WORKLOAD COUNT
has_ready_replicas() {
  local ready
  ready=$(kube --namespace "$1" get "$2" -o 'jsonpath={.status.readyReplicas}' </dev/null) &&
    [ "${ready:-0}" -ge "$3" ]
}

# start_target NAMESPACE WORKLOAD COUNT: an autoscaler ignores a workload with zero replicas.
start_target() {
  local replicas
  replicas=$(kube --namespace "$1" get "$2" -o 'jsonpath={.spec.replicas}')
  [ "$replicas" != 0 ] ||
    kube --namespace "$1" patch "$2" --type merge --patch "{\"spec\":{\"replicas\":$3}}"
}

# All workloads start before any is awaited, because they may depend on each other.
scale_up() {
  local namespace object field current target wanted
  STATE="$TRAFFIC Any restored volumes stay, and some workloads may be scaled up."
  while read -r namespace object field current target wanted; do
    [ -z "$object" ] || [ "$current" -ge "$wanted" ] ||
      kube --namespace "$namespace" patch "$object" --type merge \
        --patch "{\"spec\":{\"$field\":$wanted}}" </dev/null
    [ "$field" != minReplicas ] || start_target "$namespace" "$target" "$wanted" </dev/null
  done <<<"$WORKLOADS"
  while read -r namespace object field current target wanted; do
    [ -z "$object" ] || retry "$WAIT_SECONDS" has_ready_replicas "$namespace" "$target" "$wanted" ||
      fail "$target in $namespace has fewer than $wanted ready replicas." \
        "Check its pods, and that no GitOps controller resets its replicas."
  done <<<"$WORKLOADS"
}

is_bound() { [[ $(read_claim "$1" '{.status.phase} {.spec.volumeName}') == 'Bound pvc-snap-'* ]]; }

wait_for_claims() {
  local claim
  for claim in $CLAIMS; do
    retry 120 is_bound "$claim" || fail "The claim $claim is not bound to its restored volume." \
      "Start its workload, or add the claim to SKIP if it is no longer in use."
  done
}

publish_switch() {
  aws cloudwatch put-metric-data --namespace "$SWITCH_NAMESPACE" \
    --metric-data "MetricName=$SWITCH,Value=1"
}

is_switched() { publish_switch && [ "$(read_switch)" = ALARM ]; }

# No record changes, so the primary's ExternalDNS has nothing to undo.
turn_switch() {
  STATE="The applications are ready, and the traffic may already be moving to $REGION."
  retry 300 is_switched || fail "The alarm $SWITCH has not changed to ALARM."
  # Route 53 reads the metric itself, not the state of the alarm, so it gets several periods.
  for _ in 1 2 3 4; do
    sleep 30
    publish_switch
  done
  STEP=''
  pass "The switch is on. Clients reach $REGION once their DNS caches expire, in about a minute."
  echo "Check each host from outside:$HOSTS"
}
