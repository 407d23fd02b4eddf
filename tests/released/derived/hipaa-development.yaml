schema_version: 1
name: hipaa-development
goals:
  environment: development
  availability_percent: 99.0
  survive_zone_loss: false
  capacity_after_zone_loss: wait
  compliance:
    - hipaa
workload:
  pods: 30
  cpu_requests_vcpus: 6.0
  memory_requests_gib: 12.0
  services: 6
  ingress_gb_month: 30
  egress_gb_month: 90
  outbound_gb_month: 30
  image_pull_gb_month: 30
  east_west_gb_month: 150
  log_gb_month: 15
  new_connections_per_second: 6
  active_connections: 150
placement:
  region: eu-central-1
  zones:
    - eu-central-1a
    - eu-central-1b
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
    - controllerManager
    - scheduler
  endpoint:
    public: false
    public_cidrs:
      - 203.0.113.0/24
  private_path: vpn
etcd:
  topology: managed
network:
  vpc_cidr: 10.0.0.0/16
  flow_logs: true
  node_subnets: private
  nat:
    mode: single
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
  backend_replicas: 2
  readiness_gates: true
  dns_txt_prefix: true
  tls_policy: tls-1.2
  access_logs: true
  deletion_protection: true
  waf: count
nodes:
  pools:
    - name: workers
      kind: managed-node-group
      instance_types:
        - m6a.large
      min: 1
      desired: 1
      max: 2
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
      desired: 3
      max: 6
      spot_percent: 100
      image_family: al2023
      expected_root_gib: 40
      auto_repair: true
autoscaling:
  engine: cluster-autoscaler
  interruption: managed
  cluster_autoscaler:
    version: "1.36"
identity:
  irsa: false
  pod_identity: true
  creator_admin: false
security:
  secrets_encryption: true
  secrets_delivery: team
  image_scanning: true
observability:
  metrics: team
  logging: team
  log_retention_days: 365
  log_encryption: true
  alerts:
    - etcd-db-size
    - apiserver-latency
    - subnet-free-ips
    - cert-expiry
addons:
  cert_manager: false
upgrades:
  nodes: managed
platform:
  gitops: team
  backup_provider: team
origin:
  given:
    - goals.environment
    - goals.compliance
    - workload.pods
    - placement.region
  derived:
    goals.availability_percent: xaa038fa8
    goals.survive_zone_loss: x2bcd6830
    goals.capacity_after_zone_loss: xeafba49e
    workload.cpu_requests_vcpus: xf27979b0
    workload.memory_requests_gib: x63e248a6
    workload.services: x1db87a14
    workload.ingress_gb_month: x936b4763
    workload.egress_gb_month: x6984afe9
    workload.outbound_gb_month: x936b4763
    workload.image_pull_gb_month: x936b4763
    workload.east_west_gb_month: x5e00a4af
    workload.log_gb_month: xd137d16e
    workload.new_connections_per_second: x1db87a14
    workload.active_connections: x5e00a4af
    placement.zones: x5a4421fc
    regions.backup_regions: x0d4cbb29
    provisioner.tool: x435e10c3
    kubernetes.version: x5d5bc7fd
    control_plane.managed: xfdfc4c8d
    control_plane.zonal_shift: xfdfc4c8d
    control_plane.logs: xa2e0b882
    control_plane.endpoint.public: x2bcd6830
    control_plane.endpoint.public_cidrs: xb6f6c577
    control_plane.private_path: x49981ba4
    etcd.topology: x86915551
    network.vpc_cidr: x5d899352
    network.flow_logs: xfdfc4c8d
    network.node_subnets: xd9482b08
    network.nat.mode: x20dec4b2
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
    load_balancing.backend_replicas: x1ad5be0d
    load_balancing.readiness_gates: xfdfc4c8d
    load_balancing.dns_txt_prefix: xfdfc4c8d
    load_balancing.tls_policy: xd8b17211
    load_balancing.access_logs: xfdfc4c8d
    load_balancing.deletion_protection: xfdfc4c8d
    load_balancing.waf: xd0d72131
    autoscaling.engine: x775aad36
    autoscaling.interruption: x86915551
    autoscaling.cluster_autoscaler.version: x5d5bc7fd
    identity.irsa: x2bcd6830
    identity.pod_identity: xfdfc4c8d
    identity.creator_admin: x2bcd6830
    security.secrets_encryption: xfdfc4c8d
    security.secrets_delivery: xb72ab1b9
    security.image_scanning: xfdfc4c8d
    observability.metrics: xb72ab1b9
    observability.logging: xb72ab1b9
    observability.log_retention_days: x06c3d78d
    observability.log_encryption: xfdfc4c8d
    observability.alerts: x95cbe603
    addons.cert_manager: x2bcd6830
    upgrades.nodes: x86915551
    platform.gitops: xb72ab1b9
    platform.backup_provider: xb72ab1b9
    "nodes.pools[workers]": xdbe4b7a1
    "nodes.pools[workers].instance_types": x1a5da32d
    "nodes.pools[workers].min": x83dcefb7
    "nodes.pools[workers].desired": x83dcefb7
    "nodes.pools[workers].max": x1ad5be0d
    "nodes.pools[spot]": x72163ce0
    "nodes.pools[spot].instance_types": x0d06c668
    "nodes.pools[spot].min": xf4dbdf21
    "nodes.pools[spot].desired": x6dd28e9b
    "nodes.pools[spot].max": x1db87a14
  rules_version: 8
