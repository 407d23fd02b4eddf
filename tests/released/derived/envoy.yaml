schema_version: 1
name: envoy
goals:
  environment: production
  survive_zone_loss: true
  capacity_after_zone_loss: normal
  rpo_minutes: 60
  rto_minutes: 240
workload:
  pods: 100
  cpu_requests_vcpus: 20.0
  memory_requests_gib: 40.0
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
  kind: nlb
  public_by_default: false
  ingress: gateway-api-envoy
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
        - m6a.xlarge
      min: 11
      desired: 11
      max: 22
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
    - load_balancing.ingress
  derived:
    goals.survive_zone_loss: xfdfc4c8d
    goals.capacity_after_zone_loss: xe339685c
    goals.rpo_minutes: xee1cb326
    goals.rto_minutes: x455d2bb7
    workload.cpu_requests_vcpus: x72d33326
    workload.memory_requests_gib: x57b86cfa
    placement.zones: x23c50a3a
    regions.mode: x1cd2fbad
    regions.backup_regions: x6c06cbe3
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
    load_balancing.kind: x65bc71cc
    load_balancing.public_by_default: x2bcd6830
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
    "nodes.pools[workers]": xfd05e4c6
    "nodes.pools[workers].instance_types": x4102c333
    "nodes.pools[workers].min": xd65a1577
    "nodes.pools[workers].desired": xd65a1577
    "nodes.pools[workers].max": x647e170e
  rules_version: 8
