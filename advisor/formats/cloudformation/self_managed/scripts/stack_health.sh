# shellcheck shell=bash disable=SC2016,SC2046,SC2116
# Reads the instances of a self-managed stack, and whether one of them may be replaced.
# A member is an etcd or control plane instance. A KIND is etcd, control-plane or worker.

# Prints "KIND INSTANCE current|outdated" for each instance in service, and "KIND GROUP short" for
# each Auto Scaling group that lacks one.
list_stack_instances() {
  local groups mixed=MixedInstancesPolicy.LaunchTemplate
  local template="(LaunchTemplate || $mixed.LaunchTemplateSpecification)"
  local instance="[InstanceId, InstanceType, LaunchTemplate.LaunchTemplateId || '', LaunchTemplate.Version || '']"
  groups=$(run_aws autoscaling describe-auto-scaling-groups --output text \
    --filters "Name=tag:kubernetes.io/cluster/$CLUSTER,Values=owned" Name=tag-key,Values=k8s-advisor/group \
    --query "AutoScalingGroups[].[Tags[?Key=='k8s-advisor/member'].Value | [0], AutoScalingGroupName,
      DesiredCapacity, $template.LaunchTemplateId, $template.Version,
      join(',', $mixed.Overrides[].InstanceType || \`[]\`),
      join(' ', Instances[?LifecycleState=='InService'].join(',', $instance))]") || return
  [[ $groups == *control-plane-* ]] ||
    report_failure "Found no control plane of $CLUSTER. Check your account and Region." || return
  awk -F '\t' 'NF {
    kind = $1 == "None" ? "worker" : $1 ~ /^etcd-/ ? "etcd" : "control-plane"
    count = split($7, instances, " ")
    if (count < (kind == "worker" ? $3 : 1)) print kind, $2, "short"
    for (i = 1; i <= count; i++) {
      split(instances[i], its, ",")
      has_type = $6 == "" || index("," $6 ",", "," its[2] ",")
      print kind, its[1], (has_type && its[3] == $4 && its[4] == $5 ? "current" : "outdated")
    }
  }' <<<"$groups"
}

# Prints "INSTANCE NAME READY VERSION CORDONED" for each node.
list_stack_nodes() {
  local nodes ready='.status.conditions[?(@.type=="Ready")].status'
  nodes=$(kubectl get nodes --no-headers --request-timeout=30s --output \
    "custom-columns=A:.spec.providerID,B:.metadata.name,C:$ready,D:.status.nodeInfo.kubeletVersion,E:.spec.unschedulable") ||
    return
  awk '{ sub(/.*\//, "", $1); print }' <<<"$nodes"
}

# Runs on a member. Prints "healthy VERSION leader|follower|none ETCD_MEMBERS", or what is wrong.
# It goes by the files that each kind of instance fetches at boot.
describe_member() {
  local files=/etc/k8s-machine version members role=none count=0
  [ -f $files/ready ] || { echo 'starting k8s-machine has not finished' && return; }
  if [ -f $files/init.template ]; then
    curl -fs --max-time 10 --cacert /etc/kubernetes/pki/ca.crt --resolve kubernetes:6443:127.0.0.1 \
      https://kubernetes:6443/readyz >/dev/null || { echo 'unhealthy its API server is not ready' && return; }
    version=$(sed -n 's/.*image: .*kube-apiserver://p' /etc/kubernetes/manifests/kube-apiserver.yaml)
  else
    version=$(kubeadm version --output short)
  fi
  if [ -f $files/member.template ] || [ -f $files/join.template ]; then
    members=$(list_etcd_members) || { echo 'unhealthy its etcd does not answer' && return; }
    [[ $members != *unhealthy* ]] ||
      { echo "unhealthy etcd is not healthy at $(awk '/unhealthy/ { printf "%s ", $1 }' <<<"$members")" && return; }
    count=$(grep -c . <<<"$members") role=follower
    [ "$(read_etcd_metric https://127.0.0.1:2379 etcd_server_is_leader)" != 1 ] || role=leader
  fi
  echo "healthy ${version:-unknown} $role $count"
}

# describe_members INSTANCES: prints each member with the output of describe_member.
describe_members() {
  local code
  code=$(typeset -f call_etcd is_etcd_healthy read_etcd_metric list_etcd_members describe_member) || return
  code=$(printf '%s\n' "$code" describe_member | base64 | tr -d '\n') || return
  run_on_instances 180 "echo $code | base64 -d | bash 2>/dev/null" \
    $(awk '$1 != "worker" && $3 != "short" { print $2 }' <<<"$1")
}

# The following functions print a line for each obstacle. It begins with "starting" if waiting can
# end it, and otherwise with "unhealthy".

# list_group_obstacles INSTANCES KINDS TERMINATED_INSTANCE
list_group_obstacles() {
  awk '$3 == "short" && index(kinds, $1) { print "starting", $2 ": it lacks an instance" }
    $2 == terminated { print "starting", $2 ": it is still in service" }' \
    kinds="$2" terminated="$3" - <<<"$1"
}

# list_member_obstacles INSTANCES: an instance never gets newer user data, so waiting does not help
# one that cannot start with an outdated launch template.
list_member_obstacles() {
  local reports outdated
  outdated=$(awk '$3 == "outdated" { printf "%s ", $2 }' <<<"$1") || return
  if reports=$(describe_members "$1" 2>&1); then
    awk '/^i-/ && $2 != "healthy" {
      state = $2 == "starting" ? $2 : "unhealthy"
      if (state == "starting" && index(outdated, $1 " ")) {
        state = "unhealthy"
        $0 = $0 ". If it cannot, terminate this instance, because its launch template is outdated"
      }
      $2 = $1 ":"
      $1 = state
      print
    }' outdated="$outdated" - <<<"$reports"
  elif [[ $reports == *InvalidInstanceId* ]]; then
    echo 'starting Systems Manager: it cannot reach every member yet'
  else
    echo "unhealthy $reports"
  fi
}

# The load balancer takes a minute to use an API server that is ready.
list_balancer_obstacles() {
  local group targets
  group=$(find_stack_resource_id ApiTargets) || return
  [ -n "$group" ] || return 0
  targets=$(run_aws elbv2 describe-target-health --target-group-arn "$group" --output text \
    --query "TargetHealthDescriptions[?TargetHealth.State!='healthy'].Target.Id") || return
  [ -z "$targets" ] || echo "starting $targets: the API load balancer does not use it"
}

# list_node_obstacles INSTANCES KINDS: a replacement from a warm pool can be outdated too.
list_node_obstacles() {
  local nodes expected instance
  nodes=$(list_stack_nodes 2>&1) || { echo "unhealthy Kubernetes API: $nodes" && return; }
  nodes=$(awk '$3 == "True" { print $1 }' <<<"$nodes") || return
  expected=$(awk '$1 != "etcd" && $3 != "short" && index(kinds, $1) { print $2 }' kinds="$2" - <<<"$1") ||
    return
  for instance in $(echo "$expected"); do
    contains_word "$nodes" "$instance" || echo "starting $instance: its node is not Ready"
  done
}

# list_obstacles KINDS TERMINATED_INSTANCE: each check needs the ones before it.
list_obstacles() {
  local instances found
  instances=$(list_stack_instances) || return
  found=$(list_group_obstacles "$instances" "$1" "$2") || return
  [ -n "$found" ] || found=$(list_member_obstacles "$instances") || return
  [ -n "$found" ] || found=$(list_balancer_obstacles) || return
  [ -n "$found" ] || found=$(list_node_obstacles "$instances" "$1") || return
  printf '%s' "$found"
}

# wait_for_stack KIND [TERMINATED_INSTANCE]: the workers count only while they are being replaced.
wait_for_stack() {
  local kinds="etcd control-plane $1" attempt obstacles starting failures=0
  for attempt in $(seq 80); do
    obstacles=$(list_obstacles "$kinds" "${2-}") || return
    [ -n "$obstacles" ] || return 0
    # While a member starts, all others report it as unhealthy.
    starting=$(grep '^starting ' <<<"$obstacles") || failures=$((failures + 1))
    obstacles=$(sed -E 's/^(starting|unhealthy) //; s/^/  /' <<<"${starting:-$obstacles}") || return
    [ "$failures" -lt 5 ] || break
    printf '%s\n' "Waiting (check $attempt of 80):" "$obstacles"
    sleep 15
  done
  printf '%s\n' 'No further instance is replaced, because the cluster is not healthy:' "$obstacles" >&2
  report_failure 'To find the cause, run journalctl -u k8s-machine and crictl ps -a on that instance.'
}

# find_stack_resource_id LOGICAL_ID: prints nothing if the stack lacks it.
find_stack_resource_id() {
  run_aws cloudformation list-stack-resources --stack-name "$STACK" --output text \
    --query "StackResourceSummaries[?LogicalResourceId=='$1'].PhysicalResourceId"
}
