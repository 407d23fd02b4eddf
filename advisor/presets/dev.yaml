schema_version: 1
name: dev
title: Small development cluster on kops
story: >-
  One control plane node and four small workers in one Availability Zone (AZ), for experiments at a
  fraction of the production cost. By design, the cluster does not survive an AZ outage. etcd is
  still backed up, because restoring a cluster is cheaper than losing it. One On-Demand worker runs
  the system pods. The others are Spot Instances of several types with the same vCPU and memory
  size. A single AZ needs only one NAT gateway and has no cross-AZ traffic.
sources:
  - kops 1.36.2 documentation and validation code
goals:
  environment: development
  availability_percent: 99
  survive_zone_loss: false
  capacity_after_zone_loss: peak
  rpo_minutes: 60
workload:
  pods: 40
  cpu_requests_vcpus: 4
  memory_requests_gib: 12
  peak_factor: 1.2
  services: 15
  ingress_gb_month: 5
  egress_gb_month: 20
  outbound_gb_month: 20
  image_pull_gb_month: 30
  east_west_gb_month: 50
  log_gb_month: 5
  new_connections_per_second: 1
  active_connections: 20
  applications:
    - name: web
placement:
  zones: [eu-central-1a]
provisioner:
  tool: kops
  version: 1.36.2
kubernetes:
  version: "1.36"
control_plane:
  count: 1
  instance_type: t3.large
  root:
    size_gib: 32
  endpoint:
    public_cidrs: [203.0.113.0/24]
etcd:
  members: 1
  backup:
    retention_days: 14
    bucket_versioned: true
    restore_drill_days: 60
network:
  cni: cilium
  endpoints: []
load_balancing:
  public_by_default: false
  tls_policy: tls-1.2
  dns_txt_prefix: true
  gateways:
    - name: public
  backend_replicas: 2
  dns: manual
nodes:
  pools:
    - name: workers
      kind: kops
      # Cluster Autoscaler expects all types to be the same size: 2 vCPUs and 8 GiB.
      instance_types: [t3.large, t3a.large, m5.large, m6i.large, m6a.large]
      min: 4
      desired: 4
      max: 6
      on_demand_base: 1
      spot_percent: 100
      root:
        size_gib: 32
      expected_root_gib: 20
autoscaling:
  cluster_autoscaler:
    version: "1.36"
identity:
  discovery_store: s3://example-com-dev-oidc
security:
  secrets_encryption: true
observability:
  log_retention_days: 7
