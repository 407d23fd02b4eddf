# shellcheck shell=bash disable=SC2016,SC2116
# STACK... is --stack-name, the name, and the options of every AWS CLI call.

# require_current_stack LOGICAL_ID STACK...: an older export of a self-managed stack lacks it.
require_current_stack() {
  local found
  found=$(is_found 'does not exist for' aws cloudformation describe-stack-resource "${@:2}" \
    --logical-resource-id "$1") || return
  [ "$found" = yes ] ||
    report_failure "Stack $3 is from an older export, which keeps its CAs elsewhere. After an" \
      'update, new instances would never start. Move its workloads to a new cluster.'
}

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

# has_stack_resources 'LOGICAL_ID...' STACK...
has_stack_resources() {
  local name id
  for name in $(echo "$1"); do
    id=$(find_stack_resource "$name" "${@:2}") || return
    [ -z "$id" ] && echo no && return
  done
  echo yes
}

# add_resource TEMPLATE LOGICAL_ID JSON STACK...: prints the template with it, if the stack lacks it.
# kubectl would drop tags such as !Ref. So the line is aligned with the first key below the top-level
# Resources, however far that is indented. Any other style fails.
add_resource() {
  local id
  id=$(find_stack_resource "$2" "${@:4}") || return
  [ -n "$id" ] && printf '%s\n' "$1" && return
  printf '%s\n' "$1" | RESOURCE="$2: $3" awk '
    match($0, /^ *["\047A-Za-z0-9{]/) {
      if (top == 0) top = RLENGTH
      if (is_next && $1 ~ /^["\047A-Za-z0-9]+:/) {
        print substr($0, 1, RLENGTH - 1) ENVIRON["RESOURCE"]
        added++
      }
      is_next = RLENGTH == top && $0 ~ /^ *["\047]?Resources["\047]? *:[ \t\r]*(#.*)?$/
    }
    { print }
    END { exit (added == 1 ? 0 : 1) }' && return
  report_failure "Cannot add $2: the deployed template is not YAML in block style. Update the" \
    "stack with only that resource added, then run this again."
}

# set_template_version TEMPLATE LAUNCH_TEMPLATE VERSION: prints the template with VERSION in place of
# each Fn::GetAtt for the latest one, in any style of YAML or JSON.
set_template_version() {
  local text=$1 version="\"$3\"" gap='[[:space:]]*' quote="[\"']?" tag='!GetAtt' forms pattern found
  local name=${gap}${quote}$2${quote}${gap} latest=${gap}${quote}LatestVersionNumber${quote}
  local key="${quote}Fn::GetAtt${quote}${gap}:"
  forms="${gap}(${name}[.]${latest}|-${name}-${latest}|[[]${name},${latest}${gap},?${gap}[]])"
  pattern="[{]${gap}${key}${forms}${gap},?${gap}[}]|(${tag}|${key})${forms}"
  while [[ $text =~ $pattern ]]; do
    # zsh sets MATCH instead.
    found=${BASH_REMATCH[0]:-$MATCH}
    text=${text//"$found"/$version}
  done
  found=$(printf '%s\n' "$text" | sed 's/#.*//') || return
  pattern="GetAtt[^[:alnum:]]+${2}[^[:alnum:]]+LatestVersionNumber"
  if [[ $found =~ $pattern ]]; then
    report_failure "Cannot keep the version of $2. In the template, write each reference to it as" \
      "$tag $2.LatestVersionNumber, then run this again."
  else
    printf '%s\n' "$text"
  fi
}

# hold_version TEMPLATE LOGICAL_ID CONDITION LAUNCH_TEMPLATE STACK...: prints the template with the
# running launch template version, if the node group meets CONDITION.
hold_version() {
  local id version=''
  id=$(find_stack_resource "$2" "${@:5}") || return
  [ -z "$id" ] ||
    version=$(aws eks describe-nodegroup --cluster-name "${id%/*}" --nodegroup-name "${id#*/}" \
      "${@:7}" --query "[nodegroup] | [?$3].launchTemplate.version" --output text) || return
  [ -z "$version" ] && printf '%s\n' "$1" && return
  set_template_version "$1" "$4" "$version"
}
