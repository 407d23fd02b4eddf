schema_version: 1
name: eks-standard
title: Production cluster on EKS
story: >-
  A typical production cluster: an EKS control plane in three Availability Zones (AZs) and one
  managed node group per AZ. In standard support, the EKS fee of $0.10/hour is less than the cost of
  two self-managed control plane instances. The standard support type prevents an unnoticed move to
  extended support at six times the fee. Nodes use the private endpoint, and the public endpoint has
  a CIDR allowlist. Access entries replace the aws-auth ConfigMap, Secrets are encrypted with a
  customer managed key, and three control plane log types are retained for 30 days. The minimum
  capacity, half of the maximum, always runs and is covered by a Savings Plan. The rest has no
  commitment. The preset uses CloudFormation because eksctl can configure neither deletion
  protection nor the free S3 gateway endpoint.
sources:
  - Amazon EKS user guide and best practices guide, 2026
  - AWS static stability paper
goals:
  capacity_after_zone_loss: peak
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
  ingress: gateway-api-alb
  gateways:
    - name: public
  target_type: ip
  cross_zone: true
  backend_replicas: 6
  readiness_gates: true
nodes:
  pools:
    - name: workers
      kind: managed-node-group
      instance_types: [m6i.2xlarge]
      # Four of the six nodes must serve the 30 vCPU peak if one AZ fails.
      min: 6
      desired: 6
      max: 12
      # The minimum capacity always runs and is half of the maximum.
      purchase: {on-demand: 50, savings-plan-1y: 50}
      image_family: al2023
      auto_repair: true
      expected_root_gib: 40
      hosts_zonal_volumes: true
autoscaling:
  interruption: managed
  cluster_autoscaler:
    version: "1.36"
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
  nodes: managed
platform:
  gitops: argo-cd
  backup_tool: true
