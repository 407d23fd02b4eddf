schema_version: 1
name: part-time-recommended
goals:
  environment: production
  survive_zone_loss: false
  capacity_after_zone_loss: normal
  rpo_minutes: 60
  rto_minutes: 240
workload:
  hours_per_week: 160
  pods: 60
  cpu_requests_vcpus: 12.0
  memory_requests_gib: 24.0
  ingress_gb_month: 57
  egress_gb_month: 171
  outbound_gb_month: 57
  image_pull_gb_month: 57
  east_west_gb_month: 286
  log_gb_month: 29
  new_connections_per_second: 11
  active_connections: 286
placement:
  region: us-east-1
  zones:
    - us-east-1a
    - us-east-1b
regions:
  mode: backup-copy
  backup_regions:
    - us-west-2
provisioner:
  tool: cloudformation
kubernetes:
  version: "1.36"
control_plane:
  managed: true
  zonal_shift: true
  deletion_protection: true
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
  ingress: gateway-api-alb
  gateways:
    - name: public
  target_type: ip
  cross_zone: true
  backend_replicas: 6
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
      always_on: true
      image_family: al2023
      root:
        size_gib: 32
      expected_root_gib: 20
      auto_repair: true
      labels:
        node-role: system
    - name: workers
      kind: karpenter
      instance_types:
        - m6a.2xlarge
        - m6i.2xlarge
        - m7i.2xlarge
        - m8i.2xlarge
        - m7a.2xlarge
        - m6id.2xlarge
        - m8a.2xlarge
        - m8id.2xlarge
        - m6in.2xlarge
        - m6idn.2xlarge
        - m8ib.2xlarge
        - m8in.2xlarge
        - m8idb.2xlarge
        - m8idn.2xlarge
        - m8ine.2xlarge
        - r6a.2xlarge
      instance_categories:
        - c
        - m
        - r
      group_per_zone: false
      min: 0
      desired: 2
      max: 4
      spot_percent: 100
      image_family: al2023
      expected_root_gib: 40
      az_rebalance: false
autoscaling:
  engine: karpenter
  interruption: karpenter
  cluster_autoscaler:
    version: "1.36"
  karpenter:
    zonal_shift: true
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
  nodes: drift
platform:
  gitops: team
  backup_tool: true
  backup_provider: team
origin:
  given:
    - goals.environment
    - workload.hours_per_week
    - workload.pods
    - placement.region
  derived:
    goals.survive_zone_loss: x2bcd6830
    goals.capacity_after_zone_loss: xe339685c
    goals.rpo_minutes: xee1cb326
    goals.rto_minutes: x455d2bb7
    workload.cpu_requests_vcpus: x63e248a6
    workload.memory_requests_gib: x75da9bfa
    workload.ingress_gb_month: x5b557546
    workload.egress_gb_month: x1b31f6bb
    workload.outbound_gb_month: x5b557546
    workload.image_pull_gb_month: x5b557546
    workload.east_west_gb_month: x008bc18e
    workload.log_gb_month: xf3acce86
    workload.new_connections_per_second: xd65a1577
    workload.active_connections: x008bc18e
    placement.zones: x5ffd836e
    regions.mode: x1cd2fbad
    regions.backup_regions: xcda8c136
    provisioner.tool: x435e10c3
    kubernetes.version: x5d5bc7fd
    control_plane.managed: xfdfc4c8d
    control_plane.zonal_shift: xfdfc4c8d
    control_plane.deletion_protection: xfdfc4c8d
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
    load_balancing.ingress: xf2072885
    load_balancing.gateways: x21300d11
    load_balancing.target_type: x96267014
    load_balancing.cross_zone: xfdfc4c8d
    load_balancing.backend_replicas: x1db87a14
    load_balancing.readiness_gates: xfdfc4c8d
    autoscaling.engine: xc9669809
    autoscaling.interruption: xc9669809
    autoscaling.cluster_autoscaler.version: x5d5bc7fd
    autoscaling.karpenter.zonal_shift: xfdfc4c8d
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
    upgrades.nodes: x417efb25
    platform.gitops: xb72ab1b9
    platform.backup_tool: xfdfc4c8d
    platform.backup_provider: xb72ab1b9
    "nodes.pools[system]": x155064f8
    "nodes.pools[system].instance_types": x482b882b
    "nodes.pools[system].min": x1ad5be0d
    "nodes.pools[system].desired": x1ad5be0d
    "nodes.pools[system].max": x1ad5be0d
    "nodes.pools[workers]": x011ffbf1
    "nodes.pools[workers].instance_types": xad9b9563
    "nodes.pools[workers].min": xf4dbdf21
    "nodes.pools[workers].desired": x1ad5be0d
    "nodes.pools[workers].max": xf3b61b38
  rules_version: 6
