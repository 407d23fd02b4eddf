schema_version: 1
name: eks-auto
title: EKS Auto Mode
story: >-
  AWS manages the control plane, nodes, scaling, load balancers and volumes, for about 12% on top of
  the instance price. This preset has the lowest operational overhead. Nodes run Bottlerocket
  without SSH, and AWS replaces them after at most three weeks. Custom AMIs, other CNIs and more
  than 110 pods per node are not supported. AWS selects the instances, so the node group only
  represents a typical instance size. Auto Mode keeps no spare nodes, so a peak or an Availability
  Zone (AZ) outage needs new instances. Topology spread constraints are especially important here,
  because nothing else keeps replicas in different AZs.
sources:
  - Amazon EKS user guide, Auto Mode, and best practices guide, 2026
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
  tool: cloudformation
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
  controller: auto-mode
  ingress: alb
  target_type: ip
  cross_zone: true
  backend_replicas: 6
  readiness_gates: true
nodes:
  pools:
    - name: general-purpose
      kind: auto-mode
      instance_types: [m6i.2xlarge]
      group_per_zone: false
      # A NodePool has no minimum size. These are the nodes that the workload needs.
      min: 3
      desired: 3
      max: 12
      # Auto Mode chooses the instance family, and only a Compute Savings Plan covers every family.
      purchase: {on-demand: 50, compute-savings-plan-1y: 50}
      image_family: bottlerocket
      root:
        size_gib: 80
      expected_root_gib: 40
      hosts_zonal_volumes: true
      az_rebalance: false
autoscaling:
  engine: auto-mode
  interruption: managed
storage:
  snapshots: true
identity:
  creator_admin: false
  irsa: false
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
