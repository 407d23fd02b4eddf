schema_version: 1
name: ha-kops
title: Highly available cluster on kops
story: >-
  Three control plane nodes in three Availability Zones (AZs), with stacked etcd on encrypted gp3
  volumes that kops backs up every 15 minutes. This replaces the eight-instance design of 2016. The
  third AZ provides nearly all of the control plane's availability, while five etcd members on
  dedicated instances would save less than 0.01 min/yr of downtime. Workers run in one group per AZ,
  so a volume and its node are always in the same AZ. The minimum capacity still serves peak demand
  if one AZ fails. kops 1.36 supports every setting in this preset. The control plane costs more
  than the EKS fee, but you choose the API server flags, CNI and upgrade dates. The minimum
  capacity, half of the maximum, always runs and is covered by a Savings Plan.
sources:
  - kops 1.36.2 documentation and validation code
  - etcd v3.6 documentation, FAQ and hardware guide
  - AWS static stability paper
goals:
  rpo_minutes: 60
  rto_minutes: 240
  needs_control_plane_access: true
  capacity_after_zone_loss: peak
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
  tool: kops
  version: 1.36.2
  state_store: s3://example-com-kops-state
kubernetes:
  version: "1.36"
control_plane:
  count: 3
  instance_type: m6i.large
  endpoint:
    public_cidrs: [203.0.113.0/24]
etcd:
  members: 3
  expected_db_gib: 0.5
  backup:
    bucket_versioned: true
    restore_drill_days: 60
network:
  flow_logs: true
  cni: cilium
  # kops creates no VPC endpoints. Pulling 100 GB of images through NAT costs about $5/month.
  endpoints: []
load_balancing:
  public_by_default: false
  tls_policy: tls-1.2
  dns_txt_prefix: true
  backend_replicas: 6
  gateways:
    - name: public
  # ExternalDNS on kops needs a cluster hosted zone. One wildcard record covers a single Gateway.
  dns: manual
nodes:
  pools:
    - name: workers
      kind: kops
      instance_types: [m6i.2xlarge]
      # An AZ outage takes up to three nodes. Four would not hold the 30 vCPU peak and the add-ons.
      min: 8
      desired: 8
      max: 16
      # The minimum capacity always runs and is half of the maximum.
      purchase: {on-demand: 50, savings-plan-1y: 50}
      expected_root_gib: 40
      hosts_zonal_volumes: true
autoscaling:
  engine: cluster-autoscaler
  cluster_autoscaler:
    version: "1.36"
storage:
  snapshots: true
identity:
  discovery_store: s3://example-com-ha-kops-oidc
security:
  secrets_encryption: true
  secrets_delivery: external-secrets
  audit_log: true
  image_scanning: true
observability:
  alerts: [etcd-db-size, apiserver-latency, subnet-free-ips, cert-expiry]
addons:
  snapshot_controller: true
  pod_identity_webhook: true
platform:
  gitops: argo-cd
  backup_tool: true
