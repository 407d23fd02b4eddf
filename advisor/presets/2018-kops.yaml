schema_version: 1
name: 2018-kops
title: October 2018, three-master kops cluster
story: >-
  Three masters in three Availability Zones (AZs), each running an etcd member on EBS volumes. By
  October 2018, kops was mature, widely adopted and opinionated. Dropping the dedicated etcd cluster
  of 2016 saved five instances. Kubernetes released every three months without long-term support, so
  the advice was to upgrade continuously. kops installed Docker through its node agent.
  etcd-manager, which provides automatic backups, was still experimental. The tool, etcd on the
  masters, Docker and the release cadence come from the conference talk listed under sources.
  Kubernetes 1.10, private nodes with one NAT gateway per AZ, Weave, one node group across all AZs
  and the instance types are assumptions. The workload and prices are current, so that the presets
  are comparable.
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
  tool: kops
  version: "1.10"
kubernetes:
  version: "1.10"
control_plane:
  count: 3
  instance_type: m5.large
  root:
    type: gp2
    size_gib: 64
    encrypted: false
  api_load_balancer: clb
  dns: public
  dns_zone: example.com
etcd:
  version: "2.2"
  volume:
    type: gp2
    size_gib: 20
    encrypted: false
  backup:
    enabled: false
network:
  endpoints: []
  cni: weave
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
      kind: kops
      instance_types: [m5.2xlarge]
      group_per_zone: false
      min: 6
      desired: 6
      max: 12
      image_family: debian
      ssh: true
      runtime: docker
      cgroup: 1
      root:
        type: gp2
        size_gib: 128
        encrypted: false
      hosts_zonal_volumes: true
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
  authentication: certificates
  irsa: false
security:
  pod_security: none
  ssh_cidrs: [0.0.0.0/0]
observability:
  alerting: in-cluster
addons:
  metrics_server_insecure: true
  cert_manager: false
