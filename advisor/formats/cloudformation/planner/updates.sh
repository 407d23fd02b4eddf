# shellcheck shell=bash disable=SC2016
# STACK... is --stack-name, the name, and the options of every AWS CLI call.

# count_stack_nodes LOGICAL_ID SIZE STACK...: prints SIZE for a group that the stack lacks.
count_stack_nodes() {
  local id
  id=$(find_stack_resource "$1" "${@:3}") || return
  [ -z "$id" ] && echo "$2" && return
  aws eks describe-nodegroup --cluster-name "${id%/*}" --nodegroup-name "${id#*/}" "${@:5}" \
    --query nodegroup.scalingConfig.desiredSize --output text
}

# count_stack_instances LOGICAL_ID SIZE STACK...: prints SIZE for a group that the stack lacks.
count_stack_instances() {
  local id
  id=$(find_stack_resource "$1" "${@:3}") || return
  [ -z "$id" ] && echo "$2" && return
  aws autoscaling describe-auto-scaling-groups --auto-scaling-group-names "$id" "${@:5}" \
    --query 'AutoScalingGroups[0].DesiredCapacity' --output text
}

# prevent_scale_in LOGICAL_ID SIZE_TO_KEEP SIZE_IN_TEMPLATE
prevent_scale_in() {
  [ "$2" -le "$3" ] || [ "${SIZES_UPDATED-}" = yes ] ||
    report_failure "The update would scale in $1. Run this again with SIZES_UPDATED=yes once you" \
      "have set its desired size to $2."
}

# stage_template TEXT: prints the name of a temporary file with it.
stage_template() {
  local file
  file=$(mktemp) && printf '%s\n' "$1" >"$file" && echo "$file"
}

# add_resource TEMPLATE LOGICAL_ID JSON: prints the template with it, indented like the next one.
# kubectl cannot make this edit, because it drops tags such as !Ref.
add_resource() {
  local text=$1
  [[ $text == *" $2:"* ]] || text=$(printf '%s\n' "$1" | awk -v "block=$2: $3" '
    is_next && match($0, /^ +[^ #\r]/) { print substr($0, 1, RLENGTH - 1) block; is_next = 0 }
    /^Resources:[^{]*$/ { is_next = 1 }
    { print }') || return
  [[ $text == *"$2:"* ]] && printf '%s\n' "$text" && return
  report_failure "Cannot add $2: the deployed template has another layout. Update the stack with" \
    "only that resource added, as YAML, then run this again."
}

# hold_version TEMPLATE LOGICAL_ID CONDITION REFERENCE STACK...: prints the template with the
# running launch template version in place of REFERENCE, if the node group meets CONDITION.
hold_version() {
  local id reference text=$1 version=''
  id=$(find_stack_resource "$2" "${@:5}") || return
  [ -z "$id" ] ||
    version=$(aws eks describe-nodegroup --cluster-name "${id%/*}" --nodegroup-name "${id#*/}" \
      "${@:7}" --query "[nodegroup] | [?$3].launchTemplate.version" --output text) || return
  if [ -n "$version" ]; then
    reference=$(printf '%b' "$4") version="\"$version\""
    text=${text//"$reference"/$version}
  fi
  printf '%s\n' "$text"
}
