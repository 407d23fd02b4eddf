schema_version: 1
name: low-minimums
goals:
  environment: staging
  survive_zone_loss: true
  capacity_after_zone_loss: wait
workload:
  pods: 25
  cpu_requests_vcpus: 5.0
  memory_requests_gib: 10.0
  services: 6
  ingress_gb_month: 25
  egress_gb_month: 75
  outbound_gb_month: 25
  image_pull_gb_month: 25
  east_west_gb_month: 125
  log_gb_month: 12
  new_connections_per_second: 5
  active_connections: 125
placement:
  region: eu-central-1
  zones:
    - eu-central-1a
    - eu-central-1b
    - eu-central-1c
regions:
  backup_regions: []
provisioner:
  tool: cloudformation
kubernetes:
  version: "1.36"
control_plane:
  managed: true
  zonal_shift: true
  logs:
    - api
    - audit
    - authenticator
  endpoint:
    public_cidrs:
      - 203.0.113.0/24
etcd:
  topology: managed
network:
  vpc_cidr: 10.0.0.0/16
  flow_logs: true
  node_subnets: private
  nat:
    mode: per-zone
  ip_family: ipv4
  cni: amazonvpc
  service_cidr: 172.20.0.0/16
  kube_proxy: iptables
  network_policy_agent: true
load_balancing:
  kind: alb
  public_by_default: false
  ingress: gateway-api-alb
  gateways:
    - name: public
  target_type: ip
  cross_zone: true
  backend_replicas: 6
  readiness_gates: true
  dns_txt_prefix: true
  tls_policy: tls-1.2
nodes:
  pools:
    - name: workers
      kind: managed-node-group
      instance_types:
        - m6a.large
      min: 2
      desired: 2
      max: 5
      image_family: al2023
      expected_root_gib: 40
      auto_repair: true
      labels:
        node-role: system
    - name: spot
      kind: managed-node-group
      instance_types:
        - m6a.large
        - m6i.large
        - m7i.large
        - m8i.large
      min: 0
      desired: 2
      max: 5
      spot_percent: 100
      image_family: al2023
      expected_root_gib: 40
      auto_repair: true
autoscaling:
  engine: cluster-autoscaler
  interruption: managed
  cluster_autoscaler:
    version: "1.36"
storage:
  snapshots: true
identity:
  irsa: false
  pod_identity: true
  creator_admin: false
security:
  secrets_encryption: true
  secrets_delivery: team
  image_scanning: true
  runtime_monitoring: true
observability:
  metrics: team
  logging: team
  alerts:
    - etcd-db-size
    - apiserver-latency
    - subnet-free-ips
    - cert-expiry
addons:
  cert_manager: false
  snapshot_controller: true
upgrades:
  nodes: managed
platform:
  gitops: team
  backup_tool: true
  backup_provider: team
origin:
  given:
    - goals.environment
    - workload.pods
    - placement.region
  derived:
    goals.survive_zone_loss: xfdfc4c8d
    goals.capacity_after_zone_loss: xeafba49e
    workload.cpu_requests_vcpus: xf03fc7e9
    workload.memory_requests_gib: x60669cc8
    workload.services: x1db87a14
    workload.ingress_gb_month: xfa1a82ad
    workload.egress_gb_month: x876d76e8
    workload.outbound_gb_month: xfa1a82ad
    workload.image_pull_gb_month: xfa1a82ad
    workload.east_west_gb_month: x612bc6e7
    workload.log_gb_month: x4f5344cd
    workload.new_connections_per_second: x84b12bae
    workload.active_connections: x612bc6e7
    placement.zones: x23c50a3a
    regions.backup_regions: x0d4cbb29
    provisioner.tool: x435e10c3
    kubernetes.version: x5d5bc7fd
    control_plane.managed: xfdfc4c8d
    control_plane.zonal_shift: xfdfc4c8d
    control_plane.logs: x582d15a7
    control_plane.endpoint.public_cidrs: xb6f6c577
    etcd.topology: x86915551
    network.vpc_cidr: x5d899352
    network.flow_logs: xfdfc4c8d
    network.node_subnets: xd9482b08
    network.nat.mode: x5fcb266c
    network.ip_family: x3a8d16cf
    network.cni: x2c923b34
    network.service_cidr: x8c10b568
    network.kube_proxy: x22513bbf
    network.network_policy_agent: xfdfc4c8d
    load_balancing.kind: x3ddf619a
    load_balancing.public_by_default: x2bcd6830
    load_balancing.ingress: xf2072885
    load_balancing.gateways: x21300d11
    load_balancing.target_type: x96267014
    load_balancing.cross_zone: xfdfc4c8d
    load_balancing.backend_replicas: x1db87a14
    load_balancing.readiness_gates: xfdfc4c8d
    load_balancing.dns_txt_prefix: xfdfc4c8d
    load_balancing.tls_policy: xd8b17211
    autoscaling.engine: x775aad36
    autoscaling.interruption: x86915551
    autoscaling.cluster_autoscaler.version: x5d5bc7fd
    storage.snapshots: xfdfc4c8d
    identity.irsa: x2bcd6830
    identity.pod_identity: xfdfc4c8d
    identity.creator_admin: x2bcd6830
    security.secrets_encryption: xfdfc4c8d
    security.secrets_delivery: xb72ab1b9
    security.image_scanning: xfdfc4c8d
    security.runtime_monitoring: xfdfc4c8d
    observability.metrics: xb72ab1b9
    observability.logging: xb72ab1b9
    observability.alerts: x95cbe603
    addons.cert_manager: x2bcd6830
    addons.snapshot_controller: xfdfc4c8d
    upgrades.nodes: x86915551
    platform.gitops: xb72ab1b9
    platform.backup_tool: xfdfc4c8d
    platform.backup_provider: xb72ab1b9
    "nodes.pools[workers]": xdbe4b7a1
    "nodes.pools[workers].instance_types": x1a5da32d
    "nodes.pools[workers].min": x1ad5be0d
    "nodes.pools[workers].desired": x1ad5be0d
    "nodes.pools[workers].max": x84b12bae
    "nodes.pools[spot]": x72163ce0
    "nodes.pools[spot].instance_types": x0d06c668
    "nodes.pools[spot].min": xf4dbdf21
    "nodes.pools[spot].desired": x1ad5be0d
    "nodes.pools[spot].max": x84b12bae
  rules_version: 8
