# The user data. It installs itself as k8s-machine and fetches the other scripts from the stack,
# because together they exceed the EC2 limit for user data.
shopt -s inherit_errexit

say() { printf '%s\n' "$*" >&2; }

fail() {
  say "$*"
  exit 1
}

metadata() {
  local token base=http://169.254.169.254/latest
  token=$(curl -sSf -X PUT -H 'X-aws-ec2-metadata-token-ttl-seconds: 300' "$base/api/token")
  curl -sSf -H "X-aws-ec2-metadata-token: $token" "$base/meta-data/$1"
}

# systemd runs "start" at every boot and repeats it until it succeeds. A step that has to wait for
# another node therefore just fails, and every step is safe to repeat.
install_service() {
  install -m 0700 "$0" /usr/local/sbin/k8s-machine
  printf '%s\n' '[Unit]' 'After=network-online.target snapd.seeded.service containerd.service' \
    'Wants=network-online.target' '[Service]' 'ExecStart=/usr/local/sbin/k8s-machine start' \
    'Restart=on-failure' 'RestartSec=15' 'StandardOutput=journal+console' \
    '[Install]' 'WantedBy=multi-user.target' >/etc/systemd/system/k8s-machine.service
  systemctl daemon-reload
  systemctl enable k8s-machine.service
  systemctl start --no-block k8s-machine.service
}

# The files are in the metadata of the launch template. The folder appears only when it is complete.
fetch_files() {
  local metadata
  metadata=$(aws cloudformation describe-stack-resource --stack-name "$STACK_ID" --output text \
    --logical-resource-id "$TEMPLATE" --query StackResourceDetail.Metadata)
  install -d -m 0700 "$FILES.new"
  python3 -c 'import json, pathlib, sys
for name, text in json.load(sys.stdin)["Files"].items():
    pathlib.Path(sys.argv[1], name).write_text(text, "utf-8")' "$FILES.new" <<<"$metadata"
  mv -T "$FILES.new" "$FILES"
}

if (($# == 0)); then
  [[ $0 != /usr/local/sbin/k8s-machine ]] || fail "Name a command, such as start, backup or renew."
  install_service
  exit
fi
export PATH=$PATH:/snap/bin HOME=${HOME:-/root} AWS_RETRY_MODE=standard AWS_MAX_ATTEMPTS=8
AWS_DEFAULT_REGION=$(metadata placement/region)
export AWS_DEFAULT_REGION
command -v aws >/dev/null || snap install aws-cli --classic
[[ -d $FILES ]] || fetch_files
# shellcheck disable=SC1091
source "$FILES/node.sh"
