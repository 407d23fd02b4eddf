# shellcheck shell=bash disable=SC2154
# "owned" has the logical IDs of the stack's access entries.

# is_creator ROLE: prints true or false. EKS gives the creator an entry, and rejects a second one.
is_creator() {
  local own
  own=$(find_caller_role "$1") || return
  if [ -n "$own" ]; then echo true; else echo false; fi
}

# owns_entry LOGICAL_ID
owns_entry() { if contains_word "$owned" "$1"; then echo yes; else echo no; fi; }

# run_if_owned LOGICAL_ID COMMAND...
run_if_owned() { ! contains_word "$owned" "$1" || "${@:2}"; }

# has_entry_elsewhere ROLE LOGICAL_ID ADMIN_PARAMETER ALL_ENTRIES: prints true or false.
has_entry_elsewhere() {
  if contains_word "$owned" "$2" || [ "$3" = "$1" ] || ! contains_word "$4" "$1"; then
    echo false
  else
    echo true
  fi
}

list_identity_providers() {
  run_eks list-identity-provider-configs --query 'identityProviderConfigs[].name' --output text
}

# remove_identity_provider NAME
remove_identity_provider() {
  local found update
  found=$(list_identity_providers) || return
  contains_word "$found" "$1" || return 0
  update=$(run_eks disassociate-identity-provider-config \
    --identity-provider-config "type=oidc,name=$1" --query update.id --output text) || return
  wait_for_eks_update "$update"
}
