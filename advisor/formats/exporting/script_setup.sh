# shellcheck shell=bash
# What a script checks before its first read. These functions are never pasted.

enter_own_folder() { cd "$(dirname "${BASH_SOURCE[0]}")" || return; }

# require_aws_account ID REGION
require_aws_account() {
  local account
  account=$(aws sts get-caller-identity --region "$2" --query Account --output text) || return
  [ "$account" = "$1" ] ||
    report_failure "The AWS CLI uses account $account, but account.id is $1."
}

# check_folder PROGRAM...: a placeholder could name someone else's bucket.
check_folder() {
  # shellcheck source=/dev/null
  (. ./common.sh && check_tools "$@" && check_placeholders && stop_on_problems)
}

# check_file FILE SHA256
check_file() {
  local digest
  digest=$(sha256sum 2>/dev/null <"$1" || shasum -a 256 <"$1") || return
  [ "${digest%% *}" = "$2" ] && return
  say '' "$1 is not as this change leaves it. The edit may be missing or undone."
  ask_person 'Does the file have the edit?'
}
