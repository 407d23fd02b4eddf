schema_version: 1
name: jobs
goals:
  environment: production
  survive_zone_loss: true
  capacity_after_zone_loss: normal
  rpo_minutes: 60
  rto_minutes: 240
workload:
  runs:
    - jobs
  pods: 80
  cpu_requests_vcpus: 16.0
  memory_requests_gib: 32.0
  ingress_gb_month: 80
  egress_gb_month: 240
  outbound_gb_month: 80
  image_pull_gb_month: 80
  east_west_gb_month: 400
  log_gb_month: 40
  new_connections_per_second: 16
  active_connections: 400
placement:
  region: eu-central-1
  zones:
    - eu-central-1a
    - eu-central-1b
    - eu-central-1c
regions:
  mode: backup-copy
  backup_regions:
    - eu-west-1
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
  cni: cilium-eni
load_balancing:
  kind: alb
  public_by_default: false
  ingress: gateway-api-alb
  gateways:
    - name: public
  target_type: ip
  backend_replicas: 6
  readiness_gates: true
  dns: manual
  dns_txt_prefix: true
  tls_policy: tls-1.2
nodes:
  pools:
    - name: workers
      instance_types:
        - m6a.xlarge
      min: 8
      desired: 8
      max: 16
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
    - workload.runs
    - workload.pods
    - placement.region
    - provisioner.tool
  derived:
    goals.survive_zone_loss: xfdfc4c8d
    goals.capacity_after_zone_loss: xe339685c
    goals.rpo_minutes: xee1cb326
    goals.rto_minutes: x455d2bb7
    workload.cpu_requests_vcpus: x64ebe07a
    workload.memory_requests_gib: xc9eb802d
    workload.ingress_gb_month: x709f9ea8
    workload.egress_gb_month: x455d2bb7
    workload.outbound_gb_month: x709f9ea8
    workload.image_pull_gb_month: x709f9ea8
    workload.east_west_gb_month: x25bc9201
    workload.log_gb_month: xdc2ad1a4
    workload.new_connections_per_second: x483e80d4
    workload.active_connections: x25bc9201
    placement.zones: x23c50a3a
    regions.mode: x1cd2fbad
    regions.backup_regions: x6c06cbe3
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
    network.cni: x026ded07
    load_balancing.kind: x3ddf619a
    load_balancing.public_by_default: x2bcd6830
    load_balancing.ingress: xf2072885
    load_balancing.gateways: x21300d11
    load_balancing.target_type: x96267014
    load_balancing.backend_replicas: x1db87a14
    load_balancing.readiness_gates: xfdfc4c8d
    load_balancing.dns: xd8661642
    load_balancing.dns_txt_prefix: xfdfc4c8d
    load_balancing.tls_policy: xd8b17211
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
    "nodes.pools[workers]": x1f88ad4f
    "nodes.pools[workers].instance_types": x4102c333
    "nodes.pools[workers].min": xfa005713
    "nodes.pools[workers].desired": xfa005713
    "nodes.pools[workers].max": x483e80d4
  rules_version: 8
