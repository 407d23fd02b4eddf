id: NET-097
title: Nodes are not prepared for Cilium's ENI mode
severity: warning
area: net
applies_to: [capa]
since: 0.1.0
when: >-
  design.network.cni == "cilium-eni"
  && (!has(design.origin.tool) || design.provisioner.tool == "cloudformation")
message: >-
  Only kops keeps the operating system from configuring the ENIs that Cilium attaches. With
  {design.provisioner.tool}, pods can lose their routes whenever a node gets another ENI.
why: >-
  Cilium manages the addresses and routes of its ENIs. A service that runs DHCP on a new interface,
  such as systemd-networkd after cloud-init's hotplug on Ubuntu 24.04, interferes with them.
remedy: >-
  For a new cluster, use Cilium's overlay (design: `network.cni: cilium`). Otherwise, use an AMI
  that leaves secondary interfaces unmanaged, and waive this rule.
decision: network.cni
sources:
  - ref: "Cilium 1.18.17, AWS ENI, Node Configuration"
    url: https://github.com/cilium/cilium/blob/v1.18.17/Documentation/network/concepts/ipam/eni.rst
    seen: 2027-01-02
examples:
  fires:
    - {preset: ha-kops, set: {network.cni: cilium-eni, provisioner.tool: cloudformation}}
  quiet:
    - {preset: ha-kops, set: {provisioner.tool: cloudformation}}
