schema_version: 1
name: kops-for-budget-recommended
goals:
  environment: production
  survive_zone_loss: true
  capacity_after_zone_loss: normal
  rpo_minutes: 60
  rto_minutes: 240
  monthly_budget_usd: 6000
workload:
  pods: 700
  cpu_requests_vcpus: 140.0
  memory_requests_gib: 280.0
  services: 300
  ingress_gb_month: 700
  egress_gb_month: 2100
  outbound_gb_month: 700
  image_pull_gb_month: 700
  east_west_gb_month: 3500
  log_gb_month: 350
  new_connections_per_second: 140
  active_connections: 3500
placement:
  region: us-east-1
  zones:
    - us-east-1a
    - us-east-1b
    - us-east-1c
regions:
  mode: backup-copy
  backup_regions:
    - us-west-2
provisioner:
  tool: kops
  version: "1.36.2"
  state_store: s3://example-com-kops-state
kubernetes:
  version: "1.36"
control_plane:
  managed: false
  count: 3
  instance_type: m6a.large
  endpoint:
    public_cidrs:
      - 203.0.113.0/24
etcd:
  topology: stacked
  members: 3
  expected_db_gib: 0.5
  backup:
    bucket_versioned: true
network:
  vpc_cidr: 10.0.0.0/16
  flow_logs: true
  node_subnets: private
  nat:
    mode: per-zone
  ip_family: ipv4
  cni: cilium
load_balancing:
  kind: alb
  ingress: gateway-api-alb
  gateways:
    - name: public
  backend_replicas: 6
  dns: manual
nodes:
  pools:
    - name: system
      instance_types:
        - c6a.large
      min: 3
      desired: 3
      max: 3
      root:
        size_gib: 32
      expected_root_gib: 20
      labels:
        node-role: system
    - name: workers
      instance_types:
        - m6a.4xlarge
      min: 6
      desired: 6
      max: 12
      expected_root_gib: 40
    - name: spot
      instance_types:
        - m6a.4xlarge
        - m6i.4xlarge
        - m7i.4xlarge
        - m8i.4xlarge
      min: 8
      desired: 8
      max: 16
      spot_percent: 100
      expected_root_gib: 40
autoscaling:
  engine: cluster-autoscaler
  cluster_autoscaler:
    version: "1.36"
storage:
  snapshots: true
identity:
  discovery_store: s3://example-com-oidc
security:
  secrets_encryption: true
  secrets_delivery: team
  audit_log: true
  image_scanning: true
observability:
  metrics: team
  logging: team
  alerts:
    - etcd-db-size
    - apiserver-latency
    - subnet-free-ips
    - cert-expiry
addons:
  snapshot_controller: true
  pod_identity_webhook: true
platform:
  gitops: team
  backup_tool: true
  backup_provider: team
origin:
  given:
    - goals.environment
    - goals.monthly_budget_usd
    - workload.pods
    - placement.region
  derived:
    goals.survive_zone_loss: xfdfc4c8d
    goals.capacity_after_zone_loss: xe339685c
    goals.rpo_minutes: xee1cb326
    goals.rto_minutes: x455d2bb7
    workload.cpu_requests_vcpus: x2c9fd5cd
    workload.memory_requests_gib: x21e910a5
    workload.services: x20f38484
    workload.ingress_gb_month: x27fa2c58
    workload.egress_gb_month: xa75066ce
    workload.outbound_gb_month: x27fa2c58
    workload.image_pull_gb_month: x27fa2c58
    workload.east_west_gb_month: x18e5a977
    workload.log_gb_month: x5d8470c1
    workload.new_connections_per_second: x471b95ee
    workload.active_connections: x18e5a977
    placement.zones: xed01b7e7
    regions.mode: x1cd2fbad
    regions.backup_regions: xcda8c136
    provisioner.tool: xf382a716
    provisioner.version: xd4c16bb6
    provisioner.state_store: x66885c87
    kubernetes.version: x5d5bc7fd
    control_plane.managed: x2bcd6830
    control_plane.count: x6dd28e9b
    control_plane.instance_type: xd5a6a9ee
    control_plane.endpoint.public_cidrs: xb6f6c577
    etcd.topology: x1b069b2c
    etcd.members: x6dd28e9b
    etcd.expected_db_gib: x869ef18d
    etcd.backup.bucket_versioned: xfdfc4c8d
    network.vpc_cidr: x5d899352
    network.flow_logs: xfdfc4c8d
    network.node_subnets: xd9482b08
    network.nat.mode: x5fcb266c
    network.ip_family: x3a8d16cf
    network.cni: x06316ed8
    load_balancing.kind: x3ddf619a
    load_balancing.ingress: xf2072885
    load_balancing.gateways: x21300d11
    load_balancing.backend_replicas: x1db87a14
    load_balancing.dns: xd8661642
    autoscaling.engine: x775aad36
    autoscaling.cluster_autoscaler.version: x5d5bc7fd
    storage.snapshots: xfdfc4c8d
    identity.discovery_store: xd8b6d01d
    security.secrets_encryption: xfdfc4c8d
    security.secrets_delivery: xb72ab1b9
    security.audit_log: xfdfc4c8d
    security.image_scanning: xfdfc4c8d
    observability.metrics: xb72ab1b9
    observability.logging: xb72ab1b9
    observability.alerts: x95cbe603
    addons.snapshot_controller: xfdfc4c8d
    addons.pod_identity_webhook: xfdfc4c8d
    platform.gitops: xb72ab1b9
    platform.backup_tool: xfdfc4c8d
    platform.backup_provider: xb72ab1b9
    "nodes.pools[system]": x6ea9b040
    "nodes.pools[system].instance_types": x482b882b
    "nodes.pools[system].min": x6dd28e9b
    "nodes.pools[system].desired": x6dd28e9b
    "nodes.pools[system].max": x6dd28e9b
    "nodes.pools[workers]": x1f88ad4f
    "nodes.pools[workers].instance_types": x83f05123
    "nodes.pools[workers].min": x1db87a14
    "nodes.pools[workers].desired": x1db87a14
    "nodes.pools[workers].max": x4f5344cd
    "nodes.pools[spot]": xe11741d7
    "nodes.pools[spot].instance_types": x3487c019
    "nodes.pools[spot].min": xfa005713
    "nodes.pools[spot].desired": xfa005713
    "nodes.pools[spot].max": x483e80d4
  rules_version: 6
