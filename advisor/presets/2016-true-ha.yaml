schema_version: 1
name: 2016-true-ha
title: October 2016, "true HA" on eight instances
story: >-
  Three masters and five etcd members: in October 2016, true high availability took eight instances
  before the first pod ran. etcd was the critical component, and version 2 was slow and needed
  backups and compaction. kops ran a single master by default and still runs etcd on its masters, so
  this design uses kube-aws, a simple CoreOS-only tool that supported multiple masters. Docker
  daemons hung occasionally. Cluster Autoscaler was not aware of Availability Zones (AZs), although
  each EBS volume is bound to one. The counts, tools, etcd 2 and AZs come from the conference talk
  listed under sources. The Region, instance types, sizes, network and load balancer are
  assumptions. The workload and prices are current, so that the presets are comparable.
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
  tool: kube-aws
  version: "0.8"
kubernetes:
  version: "1.4"
control_plane:
  count: 3
  instance_type: m4.large
  root:
    type: gp2
    size_gib: 64
    encrypted: false
  api_load_balancer: clb
  dns: public
  dns_zone: example.com
etcd:
  topology: dedicated
  members: 5
  instance_type: m4.large
  version: "2.3"
  volume:
    type: gp2
    size_gib: 20
    encrypted: false
  backup:
    enabled: false
  clusters:
    - name: main
network:
  node_subnets: public
  nat:
    mode: none
  endpoints: []
  cni: flannel
  kube_proxy: iptables
  dns:
    replicas: 1
    autoscale: false
load_balancing:
  public_by_default: false
  tls_policy: tls-1.2
  dns_txt_prefix: true
  kind: clb
  count: 3
  controller: in-tree
  ingress: ingress-nginx
  cross_zone: true
  dns: manual
nodes:
  pools:
    - name: workers
      kind: self-managed
      instance_types: [m4.2xlarge]
      group_per_zone: false
      min: 6
      desired: 6
      max: 12
      image_family: coreos
      ssh: true
      runtime: docker
      cgroup: 1
      root:
        type: gp2
        size_gib: 64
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
  hpa: false
storage:
  ebs_csi: false
  default_class: null
  volume_type: gp2
  binding_mode: Immediate
  encrypted: false
identity:
  authentication: certificates
  authorization: always-allow
  irsa: false
security:
  network_policy: false
  pod_security: none
  ssh_cidrs: [0.0.0.0/0]
observability:
  alerting: in-cluster
addons:
  metrics_server: false
  cert_manager: false
