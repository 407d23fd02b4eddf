id: NET-096
title: Pods on public nodes have no egress in Cilium's ENI mode
severity: error
area: net
applies_to: [kops, capa]
since: 0.1.0
# Other people's files can configure masquerading in ways that a design does not show.
when: >-
  design.network.cni == "cilium-eni" && design.network.node_subnets == "public"
  && (!has(design.origin.tool) || design.provisioner.tool == "cloudformation")
  && (design.provisioner.tool != "kops" || design.network.kube_proxy != "off"
      || design.mesh.kind == "istio" && design.mesh.mode == "ambient" && design.mesh.install)
message: >-
  Cilium in ENI mode does not masquerade {design.provisioner.tool != "kops" ? "when its Helm chart
  installs it" : design.network.kube_proxy != "off" ? "beside kube-proxy" : "beside Istio's ambient
  mode"}, and the nodes have no NAT gateway. Pods cannot reach the internet or STS.
why: >-
  A pod's VPC address has no public IP, so its traffic must leave with the node's address. The Helm
  chart turns that off in ENI mode. kops uses eBPF masquerading, which needs Cilium's replacement of
  kube-proxy and breaks health probes in Istio's ambient mode. The iptables rule that takes its
  place does not match the addresses of ENIs.
remedy: >-
  Use Cilium's overlay (design: `network.cni: cilium`), or private nodes (design:
  `network.node_subnets: private`).
decision: network.cni
sources:
  - ref: "Cilium 1.18.17, allEgressMasqueradeCmds in iptables.go, and the chart's cilium-configmap.yaml"
    url: https://github.com/cilium/cilium/blob/v1.18.17/pkg/datapath/iptables/iptables.go
    seen: 2027-01-02
  - ref: "kops 1.37, docs/networking/cilium.md"
    url: https://github.com/kubernetes/kops/blob/v1.37.0/docs/networking/cilium.md
    seen: 2027-01-02
examples:
  fires:
    - preset: ha-kops
      set: {network.cni: cilium-eni, network.node_subnets: public, provisioner.tool: cloudformation}
    - preset: ha-kops
      set: {network.cni: cilium-eni, network.node_subnets: public, network.kube_proxy: iptables}
    - preset: ha-kops
      set:
        network.cni: cilium-eni
        network.node_subnets: public
        mesh.kind: istio
        mesh.mode: ambient
        mesh.install: true
  quiet:
    - {preset: ha-kops, set: {network.cni: cilium-eni, network.node_subnets: public}}
    - {preset: ha-kops, set: {network.cni: cilium-eni, network.kube_proxy: iptables}}
