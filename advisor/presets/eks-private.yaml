schema_version: 1
name: eks-private
title: Fully private EKS cluster
story: >-
  The nodes and the API have no internet access: users connect through a VPN, and nodes reach AWS
  services through VPC endpoints. Eleven interface endpoints in three Availability Zones replace
  three NAT gateways. They cost more, but no traffic leaves the VPC. Container images must come from
  ECR, third-party APIs are unreachable without an external proxy, and load balancers are internal.
  Otherwise, this is the same as the eks-standard preset.
sources:
  - Amazon EKS user guide, private clusters, 2026
goals:
  capacity_after_zone_loss: peak
  rpo_minutes: 60
  rto_minutes: 240
  network_access: isolated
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
    public: false
    public_cidrs: []
  private_path: vpn
etcd:
  topology: managed
network:
  flow_logs: true
  nat:
    mode: none
  endpoints:
    - s3
    - ecr.api
    - ecr.dkr
    - ec2
    - sts
    - elasticloadbalancing
    - autoscaling
    - logs
    - eks
    - eks-auth
    - secretsmanager
    - sns
  cni: amazonvpc
  network_policy_agent: true
  service_cidr: 172.20.0.0/16
  kube_proxy: iptables
load_balancing:
  public_by_default: false
  tls_policy: tls-1.2
  dns_txt_prefix: true
  kind: alb
  # ExternalDNS would need a Route 53 VPC endpoint, which none of the tools create.
  dns: manual
  ingress: gateway-api-alb
  gateways:
    - name: internal
  target_type: ip
  cross_zone: true
  scheme: internal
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
  image_mirror: true
observability:
  alerts: [etcd-db-size, apiserver-latency, subnet-free-ips, cert-expiry]
addons:
  snapshot_controller: true
upgrades:
  nodes: managed
platform:
  gitops: argo-cd
  backup_tool: true
