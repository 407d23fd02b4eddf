# Situations with the choice that upstream documentation supports. The labels are model-labelled and
# were written before the recommendations were first run.
#
# Each starts from a preset, sets fields (`set`), gives answers (`answers`) and then asks
# `question`. `expect` lists the answers that the source supports. `new` marks a new design, which
# has no tool to keep. "EKS BPG" is the EKS Best Practices Guide.
- {name: production on EKS in two AZs, preset: eks-standard, answers: {zone-count: 2},
   question: zone-count, expect: [3], source: "EKS BPG, Data Plane: spread nodes across AZs"}
- {name: production on kops in one AZ, preset: ha-kops, answers: {zone-count: 1},
   question: zone-count, expect: [3], source: "kops, High Availability"}
- {name: production on kops in two AZs, preset: ha-kops, answers: {zone-count: 2},
   question: zone-count, expect: [3], source: "kops, High Availability: odd number of zones"}
- {name: test cluster on kops in three AZs, preset: dev, answers: {zone-count: 3},
   question: zone-count, expect: [1], source: "kops, High Availability: several AZs cost more"}
- {name: development on EKS, preset: dev, answers: {control-plane: true, zone-count: 3},
   question: zone-count, expect: [2], source: "EKS BPG, VPC and Subnets: at least two AZs"}
- {name: test cluster promoted to production, preset: dev,
   set: {goals.environment: production, goals.survive_zone_loss: true},
   question: zone-count, expect: [3], source: "kops, High Availability"}
- {name: new production cluster, preset: ha-kops,
   set: {goals.needs_control_plane_access: false},
   question: control-plane, expect: [true], source: "EKS BPG, Control Plane"}
- {name: team that runs kops, preset: ha-kops,
   question: tool, expect: [kops], source: "kops, Recommendations for production setups"}
- {name: production with one control plane node, preset: ha-kops, answers: {control-plane-count: 1},
   question: control-plane-count, expect: [3], source: "kops, High Availability"}
- {name: small cluster with five control plane nodes, preset: ha-kops,
   answers: {control-plane-count: 5},
   question: control-plane-count, expect: [3], source: "kops, High Availability: examples"}
- {name: test cluster with three control plane nodes, preset: dev, answers: {control-plane-count: 3},
   question: control-plane-count, expect: [1], source: "kops, High Availability: testing"}
- {name: production without an AZ requirement, preset: ha-kops,
   set: {goals.survive_zone_loss: false}, answers: {control-plane-count: 1},
   question: control-plane-count, expect: [3], source: "kops, High Availability: upgrades"}
- {name: small cluster with external etcd, preset: ha-kops,
   answers: {etcd-topology: dedicated},
   question: etcd-topology, expect: [stacked], source: "etcd, Hardware: small cluster"}
- {name: kubeadm cluster of over 1000 nodes, preset: ha-kops, answers: {tool: kubeadm},
   set: {"nodes.pools[0].max": 1500, control_plane.instance_type: m6i.4xlarge,
         etcd.instance_type: m6i.4xlarge},
   question: etcd-topology, expect: [dedicated], source: "etcd, Hardware: dedicated machines"}
- {name: production with one etcd member, preset: ha-kops,
   answers: {etcd-topology: dedicated, etcd-members: 1},
   question: etcd-members, expect: [3, 5], source: "etcd, FAQ: failure tolerance"}
- {name: seven etcd members, preset: ha-kops, answers: {etcd-topology: dedicated, etcd-members: 7},
   question: etcd-members, expect: [3, 5], source: "etcd, FAQ: maximum cluster size"}
- {name: production with one NAT gateway, preset: eks-standard, answers: {nat: single},
   question: nat, expect: [per-zone], source: "EKS BPG, VPC and Subnets: NAT in each AZ"}
- {name: development with heavy egress through one NAT gateway, preset: eks-standard,
   set: {goals.environment: development, goals.survive_zone_loss: false,
         workload.outbound_gb_month: 50000}, answers: {nat: single},
   question: nat, expect: [per-zone], source: "EKS BPG, Cost Optimization, Networking"}
- {name: isolated cluster, preset: eks-private,
   question: nat, expect: [none], source: "EKS BPG, VPC and Subnets: only private subnets"}
- {name: production nodes in public subnets, preset: eks-standard, answers: {node-subnets: public},
   question: node-subnets, expect: [private], source: "EKS BPG, VPC and Subnets"}
- {name: Calico on EKS with enough addresses, preset: eks-standard, answers: {cni: calico},
   question: cni, expect: [amazonvpc], source: "EKS BPG, Networking"}
- {name: Flannel on kops, preset: ha-kops, answers: {cni: flannel},
   question: cni, expect: [cilium, calico], source: "kops, Networking: stable providers"}
- {name: kindnet on a kops test cluster, preset: dev, answers: {cni: kindnet},
   question: cni, expect: [cilium], source: "kops, Networking: default provider"}
- {name: HTTP services behind an NLB, preset: eks-standard, answers: {load-balancer: nlb},
   question: load-balancer, expect: [alb], source: "EKS BPG, Load Balancing"}
- {name: TCP services, preset: eks-standard,
   set: {load_balancing.gateways: [{name: public, l4_routes: true, l7_routes: false}]},
   question: load-balancer, expect: [nlb], source: "EKS BPG, Load Balancing"}
- {name: ingress-nginx on EKS, preset: eks-standard, answers: {ingress: ingress-nginx},
   question: ingress, expect: [gateway-api-alb, alb], source: "EKS BPG, Load Balancing"}
- {name: spiky demand in a large cluster, preset: eks-standard,
   answers: {zone-loss-capacity: normal, cpu-requests: 200, memory-requests: 400, peak-factor: 4},
   question: autoscaler, expect: [karpenter, auto-mode], source: "EKS BPG, Karpenter"}
- {name: steady demand, preset: eks-standard, set: {workload.peak_factor: 1},
   question: autoscaler, expect: [cluster-autoscaler], source: "EKS BPG, Karpenter: static workloads"}
- {name: varying demand without an autoscaler, preset: eks-standard, answers: {autoscaler: none},
   question: autoscaler, expect: [cluster-autoscaler, karpenter, auto-mode],
   source: "EKS BPG, Cost Optimization, Compute"}
- {name: production on burstable instances, preset: eks-standard, answers: {pool-types: [t3.2xlarge]},
   question: pool-types, expect_families: [m, c, r], source: "EKS BPG, Scalability, Data Plane"}
