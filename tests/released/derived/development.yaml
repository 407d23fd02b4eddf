schema_version: 1
name: development-recommended
goals:
  environment: development
  availability_percent: 99.0
  survive_zone_loss: false
  capacity_after_zone_loss: wait
workload:
  pods: 150
  cpu_requests_vcpus: 30.0
  memory_requests_gib: 60.0
  ingress_gb_month: 150
  egress_gb_month: 450
  outbound_gb_month: 150
  image_pull_gb_month: 150
  east_west_gb_month: 750
  log_gb_month: 75
  new_connections_per_second: 30
  active_connections: 750
placement:
  region: us-east-1
  zones:
    - us-east-1a
    - us-east-1b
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
  ingress: gateway-api-alb
  gateways:
    - name: public
  target_type: ip
  cross_zone: true
  backend_replicas: 2
  readiness_gates: true
nodes:
  pools:
    - name: system
      kind: managed-node-group
      instance_types:
        - c6a.large
      min: 2
      desired: 2
      max: 2
      image_family: al2023
      root:
        size_gib: 32
      expected_root_gib: 20
      auto_repair: true
      labels:
        node-role: system
    - name: workers
      kind: managed-node-group
      instance_types:
        - m6a.2xlarge
        - m6i.2xlarge
        - m7i.2xlarge
        - m8i.2xlarge
      min: 4
      desired: 4
      max: 8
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
  log_retention_days: 7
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
    - workload.pods
    - placement.region
  derived:
    goals.availability_percent: xaa038fa8
    goals.survive_zone_loss: x2bcd6830
    goals.capacity_after_zone_loss: xeafba49e
    workload.cpu_requests_vcpus: xca6f5443
    workload.memory_requests_gib: xfdb1a471
    workload.ingress_gb_month: x5e00a4af
    workload.egress_gb_month: x58cb6644
    workload.outbound_gb_month: x5e00a4af
    workload.image_pull_gb_month: x5e00a4af
    workload.east_west_gb_month: x5a8dd81d
    workload.log_gb_month: x876d76e8
    workload.new_connections_per_second: x936b4763
    workload.active_connections: x5a8dd81d
    placement.zones: x5ffd836e
    regions.backup_regions: x0d4cbb29
    provisioner.tool: x435e10c3
    kubernetes.version: x5d5bc7fd
    control_plane.managed: xfdfc4c8d
    control_plane.zonal_shift: xfdfc4c8d
    control_plane.logs: x582d15a7
    control_plane.endpoint.public_cidrs: xb6f6c577
    etcd.topology: x86915551
    network.vpc_cidr: x5d899352
    network.node_subnets: xd9482b08
    network.nat.mode: x20dec4b2
    network.ip_family: x3a8d16cf
    network.cni: x2c923b34
    network.service_cidr: x8c10b568
    network.kube_proxy: x22513bbf
    network.network_policy_agent: xfdfc4c8d
    load_balancing.kind: x3ddf619a
    load_balancing.ingress: xf2072885
    load_balancing.gateways: x21300d11
    load_balancing.target_type: x96267014
    load_balancing.cross_zone: xfdfc4c8d
    load_balancing.backend_replicas: x1ad5be0d
    load_balancing.readiness_gates: xfdfc4c8d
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
    observability.log_retention_days: x6abf4a82
    observability.alerts: x95cbe603
    addons.cert_manager: x2bcd6830
    upgrades.nodes: x86915551
    platform.gitops: xb72ab1b9
    platform.backup_provider: xb72ab1b9
    "nodes.pools[system]": xc463d5ee
    "nodes.pools[system].instance_types": x482b882b
    "nodes.pools[system].min": x1ad5be0d
    "nodes.pools[system].desired": x1ad5be0d
    "nodes.pools[system].max": x1ad5be0d
    "nodes.pools[workers]": x44b0f70e
    "nodes.pools[workers].instance_types": xcf809680
    "nodes.pools[workers].min": xf3b61b38
    "nodes.pools[workers].desired": xf3b61b38
    "nodes.pools[workers].max": xfa005713
  rules_version: 6
