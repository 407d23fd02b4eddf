# shellcheck shell=bash disable=SC2016
# The user pastes these functions on a node.

# fill_node_address TEMPLATE TARGET
fill_node_address() {
  local addresses
  addresses=$(hostname -I) || return
  ADDRESS=${addresses%% *} envsubst '$ADDRESS' < "$1" > "$2"
}

# fill_issuer_url PLACEHOLDER TEMPLATE TARGET
fill_issuer_url() {
  sed "s|$1|${OIDC_ISSUER_URL:?set it to the URL of your identity provider}|" "$2" > "$3"
}

# create_encryption_key TEMPLATE TARGET: another key could not decrypt the stored Secrets.
create_encryption_key() {
  local key config
  [ -f "$2" ] && return
  key=$(set -o pipefail; head -c 32 /dev/urandom | base64) || return
  config=$(ENCRYPTION_KEY=$key envsubst '$ENCRYPTION_KEY' < "$1") || return
  printf '%s\n' "$config" | install -D -m 0600 /dev/stdin "$2"
}
