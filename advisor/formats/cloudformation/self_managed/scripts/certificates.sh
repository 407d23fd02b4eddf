# The CAs are kept in Parameter Store, so they survive the loss of every instance and volume. Each
# node issues its own certificates. $LOCAL_CONFIG is a kubeadm file with a local etcd, because
# kubeadm neither issues nor renews etcd certificates if the file has an external one.
PKI=/etc/kubernetes/pki
RENEW_BELOW_DAYS=90
IS_NEW_CLUSTER=no

# read_secret NAME COMMAND...: in a new cluster, COMMAND creates a secret that does not exist.
# If another node stores it first, this attempt fails and the next one reads that node's secret.
read_secret() {
  local value
  value=$(read_parameter "$1")
  if [[ -z $value && $IS_NEW_CLUSTER == yes ]]; then
    value=$("${@:2}")
    write_parameter "$1" "$value"
  fi
  [[ -n $value ]] || fail "Waiting for the parameter $PARAMETERS/$1."
  echo "$value"
}

create_ca() {
  run_kubeadm "$LOCAL_CONFIG" init phase certs "$1" >&2
  cat "$PKI/$2.crt" "$PKI/$2.key"
}

# install_ca NAME FILE_STEM
install_ca() {
  local bundle
  bundle=$(read_secret "$1" create_ca "$1" "$2")
  install -d "$PKI/etcd"
  (umask 077 && openssl pkey -out "$PKI/$2.key") <<<"$bundle"
  openssl x509 -out "$PKI/$2.crt" <<<"$bundle"
}

# Prints the days until the first certificate expires, without and with the CAs.
count_days_left() {
  run_kubeadm "$LOCAL_CONFIG" certs check-expiration --output json | python3 -c 'import json, sys
report = json.load(sys.stdin)
def days(kind):
    return min(item["residualTime"] // 86400 for item in report[kind] if not item.get("missing"))
print(days("certificates"), min(days("certificates"), days("certificateAuthorities")))'
}

renew() {
  local days
  days=$(count_days_left)
  if ((${days% *} < RENEW_BELOW_DAYS)); then
    touch "$FILES/renewing"
  fi
  # Reported first, so that the alarm sees a node whose renewal keeps failing.
  report_metrics CertificateDaysLeft "${days#* }" || say "Cannot report the expiry to CloudWatch."
  if [[ -f $FILES/renewing ]]; then
    run_kubeadm "$LOCAL_CONFIG" certs renew all
    # etcd reads its certificates for each new connection, so it keeps running.
    stop_containers 'kube-apiserver|kube-controller-manager|kube-scheduler'
    rm "$FILES/renewing"
  fi
}

start_renewals() {
  renew
  # The jitter keeps the API servers from restarting at the same time.
  start_timer renew 60 30
}
