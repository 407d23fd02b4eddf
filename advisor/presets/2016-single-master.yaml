schema_version: 1
name: 2016-single-master
title: October 2016, single-master kops cluster
story: >-
  A single master, the default in kops 1.4: cheap and simple, but the API is down whenever that
  instance is replaced. The workers span several Availability Zones (AZs), as in most setups of the
  time, but Cluster Autoscaler is not AZ-aware and each EBS volume is bound to one AZ. etcd 2 runs
  on the master and needs backups and compaction, which nothing automates. Docker daemons hang
  occasionally. The tool and its default, the AZs, etcd 2 and Docker come from the conference talk
  listed under sources. The Region, instance types, sizes and network are assumptions. The workload
  and prices are current, so that the presets are comparable.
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
  version: "1.4"
kubernetes:
  version: "1.4"
control_plane:
  count: 1
  zones: [eu-central-1a]
  instance_type: m4.large
  root:
    type: gp2
    size_gib: 64
    encrypted: false
  api_load_balancer: none
  dns: public
  dns_zone: example.com
etcd:
  members: 1
  version: "2.2"
  volume:
    type: gp2
    size_gib: 20
    encrypted: false
  backup:
    enabled: false
network:
  node_subnets: public
  nat:
    mode: none
  endpoints: []
  cni: kubenet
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
      kind: kops
      instance_types: [m4.2xlarge]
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
