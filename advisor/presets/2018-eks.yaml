schema_version: 1
name: 2018-eks
title: October 2018, the first year of EKS
story: >-
  In October 2018, EKS offered a managed, highly available control plane for $0.20/hour plus nodes.
  This cost estimate uses the current price of $0.10/hour. EKS ran upstream Kubernetes 1.10 when
  other providers already offered newer versions. AWS updated the control plane without notice, but
  users had to upgrade worker nodes with separate tooling. The cluster was created with eksctl from
  Weaveworks. The managed control plane, the 2018 price, Kubernetes 1.10, eksctl and self-managed
  workers come from the conference talk listed under sources. Public nodes, one node group across
  all Availability Zones and the instance types are assumptions. The workload is current, so that
  the presets are comparable.
sources:
  - '"Two years of Kubernetes on AWS", Raffaele Di Fazio, 16 October 2018'
goals:
  capacity_after_zone_loss: peak
workload:
  stateful_gib: 300
  stateful_volumes: 3
  applications:
    - name: web
      replicas: 6
      critical: true
      uses_aws_api: true
    - name: database
      replicas: 3
      critical: true
      volume: ebs
      replicated: true
provisioner:
  tool: eksctl
  version: "0.1"
kubernetes:
  version: "1.10"
control_plane:
  managed: true
  endpoint:
    private: false
etcd:
  topology: managed
network:
  node_subnets: public
  nat:
    mode: none
  endpoints: []
  cni: amazonvpc
  kube_proxy: iptables
load_balancing:
  public_by_default: false
  tls_policy: tls-1.2
  dns_txt_prefix: true
  kind: clb
  count: 3
  controller: in-tree
  ingress: ingress-nginx
  cross_zone: true
nodes:
  pools:
    - name: workers
      kind: self-managed
      instance_types: [m5.2xlarge]
      group_per_zone: false
      min: 6
      desired: 6
      max: 12
      image_family: al2
      ssh: true
      runtime: docker
      cgroup: 1
      root:
        type: gp2
        size_gib: 20
        encrypted: false
      hosts_zonal_volumes: true
      public_ip: true
      imds:
        tokens: optional
autoscaling:
  interruption: none
  cluster_autoscaler:
    balance_similar: false
    expander: random
storage:
  ebs_csi: false
  default_class: gp2
  volume_type: gp2
  binding_mode: Immediate
  encrypted: false
identity:
  eks_auth_mode: CONFIG_MAP
  irsa: false
security:
  network_policy: false
  pod_security: none
  ssh_cidrs: [0.0.0.0/0]
observability:
  alerting: in-cluster
  log_retention_days: null
addons:
  cert_manager: false
upgrades:
  nodes: none
