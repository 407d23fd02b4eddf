schema_version: 1
name: spot-saver
title: EKS with Karpenter and Spot Instances
story: >-
  Karpenter launches nodes only for Pending pods, and prefers discounted Spot Instances. The first
  two of its nodes are On-Demand, and all further nodes are Spot, which AWS can reclaim with two
  minutes' notice. Karpenter chooses from sixteen similar instance types, because Spot capacity runs
  out per instance type and Availability Zone (AZ). It keeps no spare nodes, so a peak or an AZ
  outage needs new instances. Karpenter runs on a small managed node group, never on the nodes that
  it manages. Interruptions often hit several nodes at once, so every application needs replicas in
  several AZs and a PodDisruptionBudget. Run workloads that cannot tolerate interruption on the
  On-Demand nodes.
sources:
  - Karpenter 1.14 documentation
  - Amazon EKS best practices guide, cost optimisation, 2026
goals:
  capacity_after_zone_loss: wait
  rpo_minutes: 60
  rto_minutes: 240
workload:
  stateful_gib: 300
  stateful_volumes: 3
  applications:
    - name: web
      replicas: 6
      critical: true
      zone_spread: true
      pdb_max_unavailable: 1
      autoscaled: true
      uses_aws_api: true
    - name: database
      replicas: 3
      critical: true
      zone_spread: true
      pdb_max_unavailable: 1
      volume: ebs
      replicated: true
regions:
  mode: backup-copy
  backup_regions: [eu-west-1]
provisioner:
  tool: eksctl
  version: 0.230.0
kubernetes:
  version: "1.36"
control_plane:
  managed: true
  zonal_shift: true
  deletion_protection: true
  logs: [api, audit, authenticator]
  endpoint:
    public_cidrs: [203.0.113.0/24]
etcd:
  topology: managed
network:
  flow_logs: true
  cni: amazonvpc
  network_policy_agent: true
  service_cidr: 172.20.0.0/16
  kube_proxy: iptables
load_balancing:
  public_by_default: false
  tls_policy: tls-1.2
  dns_txt_prefix: true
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
      instance_types: [m6i.large]
      min: 3
      desired: 3
      max: 3
      purchase: savings-plan-1y  # these nodes always run
      image_family: al2023
      auto_repair: true
      root:
        size_gib: 32
      expected_root_gib: 20
    - name: workers
      kind: karpenter
      instance_types:
        - m6a.2xlarge
        - m6i.2xlarge
        - m5.2xlarge
        - m5a.2xlarge
        - m5d.2xlarge
        - r5d.2xlarge
        - m5n.2xlarge
        - m6id.2xlarge
        - m7i-flex.2xlarge
        - m7i.2xlarge
        - m7a.2xlarge
        - r6id.2xlarge
        - r5.2xlarge
        - r5a.2xlarge
        - r6i.2xlarge
        - r6a.2xlarge
      group_per_zone: false
      # A NodePool has no minimum size. These are the nodes that the workload needs.
      min: 3
      desired: 3
      max: 12
      on_demand_base: 2
      spot_percent: 100
      image_family: al2023
      expected_root_gib: 40
      hosts_zonal_volumes: true
      az_rebalance: false
autoscaling:
  engine: karpenter
  interruption: karpenter
  karpenter:
    version: 1.14.4
    zonal_shift: true
storage:
  snapshots: true
identity:
  creator_admin: false
  pod_identity: true
security:
  secrets_encryption: true
  secrets_delivery: external-secrets
  runtime_monitoring: true
  image_scanning: true
observability:
  alerts: [etcd-db-size, apiserver-latency, subnet-free-ips, cert-expiry]
addons:
  snapshot_controller: true
upgrades:
  nodes: drift
platform:
  gitops: argo-cd
  backup_tool: true
