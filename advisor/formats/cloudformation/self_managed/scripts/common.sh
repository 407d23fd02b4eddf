# With the stack's ID in the path, a new stack never finds the parameters of a failed one.
PARAMETERS=/k8s/$CLUSTER/${STACK_ID##*/}
CONFIGURED=$FILES/configured
READY=$FILES/ready
API_HOST=${API_HOST,,}

# retry TRIES SECONDS COMMAND...
# Bash ignores set -e in COMMAND, so it must be a program or a function that returns its errors.
retry() {
  local tries=$1 pause=$2 try
  shift 2
  for ((try = 1; try <= tries; try++)); do
    if "$@"; then return 0; fi
    say "Attempt $try of $tries failed: $1"
    sleep "$pause"
  done
  return 1
}

# fill FILE NAME...: prints the file with ${NAME} replaced by the value of each variable.
fill() {
  local text name
  text=$(<"$1")
  shift
  for name in "$@"; do
    text=${text//"\${$name}"/"${!name}"}
  done
  printf '%s\n' "$text"
}

# Prints nothing if the parameter does not exist. Assign the output to a variable before testing
# it, so that an error stops the script instead of looking like a cluster that does not exist yet.
read_parameter() {
  aws ssm get-parameters --names "$PARAMETERS/$1" --with-decryption \
    --query 'Parameters[].Value' --output text
}

# write_parameter NAME VALUE [--overwrite]
# The value goes through a file to keep it out of the process list.
write_parameter() {
  local file=$FILES/parameter.$BASHPID status=0
  printf '%s' "$2" >"$file"
  aws ssm put-parameter --name "$PARAMETERS/$1" --type SecureString --value "file://$file" \
    "${@:3}" >/dev/null || status=$?
  rm "$file"
  return "$status"
}

read_tag() {
  local value
  value=$(aws ec2 describe-tags --output text --query 'Tags[0].Value' \
    --filters "Name=resource-id,Values=$INSTANCE" "Name=key,Values=$1")
  [[ $value != None ]] || fail "Waiting for the instance tag $1."
  echo "$value"
}

# Only a stack that is being created accepts the signal, so a replacement instance gets an error.
report_ready() {
  local group
  group=$(read_tag k8s-advisor/group)
  aws cloudformation signal-resource --stack-name "$STACK_ID" --unique-id "$INSTANCE" \
    --logical-resource-id "$group" --status SUCCESS || true
  touch "$READY"
}

# add_repository NAME KEY_URL SOURCE
add_repository() {
  install -d /etc/apt/keyrings
  curl -fsSL "$2" -o "/etc/apt/keyrings/$1.asc"
  echo "deb [signed-by=/etc/apt/keyrings/$1.asc] $3" >"/etc/apt/sources.list.d/$1.list"
}

install_packages() {
  local docker=https://download.docker.com/linux/ubuntu
  local kubernetes=https://pkgs.k8s.io/core:/stable:/v${KUBERNETES%.*}/deb
  # Docker's repository has containerd 2, which the kubelet needs from 1.36 on.
  add_repository docker "$docker/gpg" "$docker $(lsb_release -cs) stable"
  add_repository kubernetes "$kubernetes/Release.key" "$kubernetes/ /"
  apt-get update -q
  # cri-tools has crictl. The kubeadm package stopped depending on it in 1.32.
  DEBIAN_FRONTEND=noninteractive apt-get install -q -y containerd.io cri-tools \
    "kubelet=$KUBERNETES-*" "kubeadm=$KUBERNETES-*" "kubectl=$KUBERNETES-*"
  apt-mark hold kubelet kubeadm kubectl
}

configure_system() {
  swapoff -a
  printf 'overlay\nbr_netfilter\n' >/etc/modules-load.d/k8s.conf
  modprobe -a overlay br_netfilter
  printf 'net.ipv4.ip_forward = 1\nnet.ipv6.conf.all.forwarding = 1\n' >/etc/sysctl.d/90-k8s.conf
  sysctl -q --system
  # By default, networkd deletes the routes of this script and of the CNI when it reloads.
  install -d /etc/systemd/networkd.conf.d /etc/containerd
  printf '%s\n' '[Network]' ManageForeignRoutes=no ManageForeignRoutingPolicyRules=no \
    >/etc/systemd/networkd.conf.d/k8s.conf
  systemctl restart systemd-networkd
  containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/' \
    >/etc/containerd/config.toml
  echo 'runtime-endpoint: unix:///run/containerd/containerd.sock' >/etc/crictl.yaml
  systemctl restart containerd
}

prepare_node() {
  INSTANCE=$(metadata instance-id)
  NODE_NAME=$(metadata local-hostname)
  hostnamectl set-hostname "$NODE_NAME"
  if [[ ! -f $FILES/installed ]]; then
    # A custom AMI may bring its own packages.
    if ! command -v kubeadm >/dev/null || [[ -f $FILES/installing ]]; then
      touch "$FILES/installing"
      install_packages
      configure_system
    fi
    touch "$FILES/installed"
  fi
}

# Resolves the API's name to the control plane nodes, which bypasses the load balancer.
pin_api_addresses() {
  local address
  sed -i '/ # k8s-api$/d' /etc/hosts
  for address in "$@"; do
    echo "$address $API_HOST # k8s-api" >>/etc/hosts
  done
}

# run_command "ALLOWED..." COMMAND ARGUMENT...
run_command() {
  [[ " $1 " == *" $2 "* ]] || fail "Unknown command $2. This node has: $1."
  "${2//-/_}" "${@:3}"
}
