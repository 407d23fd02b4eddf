# shellcheck shell=bash disable=SC2046,SC2116

# find_caller_role ROLE...: prints the one that runs this, if any. A session's ARN omits the path.
find_caller_role() {
  local session role account
  session=$(run_aws sts get-caller-identity --query Arn --output text) || return
  for role in "$@"; do
    account=${role#*::}
    [[ $session == *":${account%%:*}:assumed-role/${role##*/}/"* ]] && echo "$role" && return
  done
  return 0
}

# run_if_caller ROLE COMMAND...
run_if_caller() {
  local own
  own=$(find_caller_role "$1") || return
  [ -z "$own" ] || "${@:2}"
}

list_access_entries() { run_eks list-access-entries "$@" --query accessEntries --output text; }

# describe_access_entry ROLE OPTION...
describe_access_entry() { run_eks describe-access-entry --principal-arn "$@"; }

has_access_entry() { is_found ResourceNotFoundException describe_access_entry "$1"; }

# has_access_policy ROLE POLICY
has_access_policy() {
  local answer
  answer=$(run_eks list-associated-access-policies --principal-arn "$1" \
    --query 'associatedAccessPolicies[].policyArn' --output text 2>&1) ||
    [[ $answer == *ResourceNotFoundException* ]] || report_failure "$answer" || return
  if contains_word "$answer" "$2"; then echo yes; else echo no; fi
}

# set_access_groups ROLE QUERY [UPDATE]: QUERY builds the update, unless one was saved earlier.
set_access_groups() {
  local entry
  entry=${3:-$(describe_access_entry "$1" --query "$2" --output json)} || return
  run_eks update-access-entry --principal-arn "$1" --cli-input-json "$entry" >/dev/null
}

# keep_own_access ROLE LOSES_ACCESS
keep_own_access() {
  [ "$2" = no ] || run_if_caller "$1" \
    report_failure "This change takes access from your role, $1. Use another admin role."
}

# list_remaining_admins ADMINS ROLE LOSES_ACCESS
list_remaining_admins() {
  local admin
  for admin in $(echo "$1"); do
    if [ "$admin" != "$2" ] || [ "$3" = no ]; then echo "$admin"; fi
  done
}

require_any_admin() {
  [ -n "$1" ] ||
    report_failure 'No cluster admin would remain. List an admin role in identity.roles.'
}

# warn_of_kept_admins POLICY ROLE...
warn_of_kept_admins() {
  local admins role
  admins=$(list_access_entries --associated-policy-arn "$1") || return
  for role in "${@:2}"; do
    if contains_word "$admins" "$role"; then
      echo "Warning: $role is still a cluster admin, as the creator or by an entry from" \
        "elsewhere. To end that, run aws eks disassociate-access-policy." >&2
    fi
  done
}
