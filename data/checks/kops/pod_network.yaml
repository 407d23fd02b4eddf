# The CNI plugin and its settings, and cluster DNS.

- refused: KOPS-080 Cluster has more than one CNI plugin
  source: pkg/apis/kops/validation/validation.go validateNetworking
  at: networking
  when: size(value.stated) > 1
  place: "{value.stated[1]}"
  message: >-
    networking lists {value.stated.join(" and ")}, but a cluster can have only one CNI plugin.
  remedy: Keep only one plugin under spec.networking.
  fires: {networking.calico: {}}
- trap: KOPS-083 CNI plugin is not configured
  blocks_startup: true
  rules: [NET-038]
  at: networking?
  when: value.stated == []
  message: spec.networking is empty, so kops installs no CNI plugin and nodes stay NotReady.
  remedy: 'Add a CNI plugin, for example networking: {{cilium: {{}}}}.'
  fires: {networking: {}}
- refused: KOPS-081 CNI plugin is not supported by kops
  rules: [NET-016]
  at: networking.{classic,external,weave,canal,romana,lyftvpc,gce}
  any:
  - unless: key == "gce"
    message: kops no longer supports the {key} networking option.
    remedy: >-
      Migrate to networking.{key in ["canal", "romana"] ? "calico" : key == "weave" ? "cilium" : key
      == "classic" ? "kubenet" : key == "external" ? "cni" : "amazonvpc"}. This requires creating a
      new cluster.
  - when: key == "gce"
    message: The gce networking option works only on Google Cloud.
    remedy: Use networking.cilium or networking.amazonvpc.
  fires: {networking: {weave: {}}}
  quiet: {networking: {cilium: {version: v1.18.6}}}
- trap: KOPS-098 CNI plugin is removed in kops 1.37
  from: "1.37"
  rules: [NET-065]
  at: networking.kopeio
  message: kops 1.37 no longer supports the {key} networking option.
  remedy: >-
    Migrate to networking.cilium before you upgrade kops. This requires creating a new cluster.
  in: public
  fires: {networking: {kopeio: {}}}
  quiet: {networking: {calico: {}}}
- refused: KOPS-082 CNI plugin does not support IPv6
  rules: [NET-015]
  at: networking.{kubenet,kopeio,flannel,kuberouter,amazonvpc}
  when: ipv6
  message: The cluster uses IPv6 (nonMasqueradeCIDR ::/0), which networking.{key} does not support.
  remedy: Use networking.cilium or networking.calico, or use IPv4.
  in: ipv6
  fires: {networking: {flannel: {}}}
  quiet: {networking: {calico: {}}}
- refused: KOPS-084 CNI plugin replaces kube-proxy but kube-proxy is enabled
  at: kubeProxy.enabled?
  unless: '"enabled" in around.stated && !value'
  once: true
  any:
  - when: spec.networking.cilium.enableNodePort
    what: Cilium with enableNodePort
  - when: spec.networking.calico.bpfEnabled && !spec.networking.cilium.enableNodePort
    what: Calico with bpfEnabled
  - when: >-
      "kuberouter" in spec.networking.stated && !spec.networking.cilium.enableNodePort &&
      !spec.networking.calico.bpfEnabled
    what: kube-router
  message: '{what} replaces kube-proxy, but kube-proxy is still enabled.'
  remedy: 'Set kubeProxy.enabled: false.'
  fires: true
- trap: KOPS-386 kube-proxy is disabled, but Cilium does not replace it
  blocks_startup: true
  rules: [NET-030]
  source: docs/networking/cilium.md, Enabling BPF NodePort
  at: kubeProxy.enabled
  when: '!value && "cilium" in spec.networking.stated && !spec.networking.cilium.enableNodePort'
  message: kube-proxy is disabled, but Cilium replaces it only with enableNodePort.
  remedy: 'Set networking.cilium.enableNodePort: true, or enable kube-proxy.'
  fires: {networking: {cilium: {}}, kubeProxy.enabled: false}
  quiet: {networking: {cilium: {enableNodePort: true}}, kubeProxy.enabled: false}
- late: KOPS-387 Cilium cannot start with eBPF masquerading but without NodePort
  source: pkg/model/components/cilium.go, and daemon/cmd/daemon.go in Cilium 1.18.17
  at: networking.cilium
  unless: value.enableNodePort || value.disableMasquerade || spec.nonMasqueradeCIDR == "::/0"
  when: '"enableBPFMasquerade" in value.stated ? value.enableBPFMasquerade : value.ipam == "eni"'
  message: >-
    Cilium's agent exits, because eBPF masquerading needs enableNodePort. kops turns that
    masquerading on by default in ENI mode.
  remedy: 'Set networking.cilium.enableNodePort: true and kubeProxy.enabled: false.'
  fires: {networking: {cilium: {ipam: eni}}, kubeProxy.enabled: true}
  quiet: {networking: {cilium: {ipam: eni, disableMasquerade: true}}, kubeProxy.enabled: true}
- trap: KOPS-388 Cilium's iptables masquerading misses the pods in ENI mode
  rules: [NET-096]
  source: docs/networking/cilium.md, and pkg/datapath/iptables/iptables.go in Cilium 1.18.17
  at: networking.cilium.enableBPFMasquerade
  unless: around.disableMasquerade || "egress-masquerade-interfaces" in around.extraConfig
  when: '!value && around.ipam == "eni"'
  message: >-
    Without eBPF masquerading, Cilium's NAT rule does not match the addresses of ENIs. Pods on
    public nodes cannot reach the internet.
  remedy: >-
    With private nodes, set networking.cilium.disableMasquerade: true, which needs kops 1.36.
    Otherwise, name the nodes' interfaces in extraConfig.egress-masquerade-interfaces.
  fires: {networking.cilium: {ipam: eni, enableNodePort: true, enableBPFMasquerade: false}}
  quiet:
    networking.cilium:
      {ipam: eni, enableNodePort: true, enableBPFMasquerade: false, disableMasquerade: true}
- refused: KOPS-085 CNI plugin setting has an invalid value
  any:
  - at: networking.flannel.backend
    one_of: [udp, vxlan]
    message: '{value!r} is not a valid Flannel backend.'
  - {at: networking.cilium.enablePolicy, one_of: [default, always, never]}
  - {at: networking.cilium.tunnel, one_of: [vxlan, geneve, disabled]}
  - {at: networking.cilium.monitorAggregation, one_of: [low, medium, maximum]}
  - {at: networking.cilium.identityAllocationMode, one_of: [crd, kvstore]}
  - {at: networking.cilium.bpfLBAlgorithm, one_of: [random, maglev]}
  - {at: networking.cilium.encryptionType, one_of: [ipsec, wireguard]}
  - {at: networking.cilium.ipam, one_of: [hostscope, kubernetes, crd, eni]}
  - at: networking.cilium.ingress.defaultLoadBalancerMode
    unless: '"enabled" in around.stated && !around.enabled'
    one_of: [shared, dedicated]
  - {at: networking.calico.bpfExternalServiceMode, one_of: [Tunnel, DSR]}
  - {at: networking.calico.bpfLogLevel, one_of: ["Off", Info, Debug]}
  - {at: networking.calico.chainInsertMode, one_of: [insert, append]}
  - {at: networking.calico.iptablesBackend, one_of: [Auto, Legacy, NFT]}
  - {at: networking.calico.awsSrcDstCheck, one_of: [Enable, Disable, DoNothing], unless: ipv6}
  message: >-
    {value!r} is not a valid value for the {section == "calico" ? "Calico" : "Cilium"} setting
    {key}.
  fires: {networking.cilium.tunnel: ipip}
  quiet: {networking.cilium.tunnel: geneve}
- trap: KOPS-097 Flannel uses the slow UDP backend
  source: pkg/apis/kops/v1alpha2/defaults.go SetDefaults_ClusterSpec
  at: networking.flannel.backend?
  unless: '!("flannel" in spec.networking.stated)'
  when: value in ["", "udp"]
  message: >-
    Flannel uses the udp backend{value == "" ? " by default" : ""}, which forwards packets in user
    space and is several times slower than vxlan.
  remedy: 'Set networking.flannel.backend: vxlan.'
  fires: {networking: {flannel: {}}}
  quiet: {networking: {flannel: {backend: vxlan}}}
- refused: KOPS-099 kube-router CIDR is invalid or overlaps the Service CIDR
  source: pkg/apis/kops/validation/validation.go validateKubeRouterIPRanges
  from: "1.37"
  at: networking.kuberouter.{externalIPRanges,loadBalancerIPRanges}.*
  any:
  - when: "!is_ipv4(value) || has_host_bits(value)"
    message: '{value!r} in kuberouter.{key} is not a valid IPv4 CIDR.'
    remedy: Use an IPv4 CIDR without host bits, such as 203.0.113.0/24.
  - when: is_ipv4(value) && !has_host_bits(value) && overlap(value, ranges.services)
    message: '{value} in kuberouter.{key} overlaps Service CIDR {ranges.services}.'
    remedy: Use a CIDR outside {ranges.services}.
  fires: {networking: {kuberouter: {externalIPRanges: [100.64.1.0/24]}}}
  quiet: {networking: {kuberouter: {externalIPRanges: [203.0.113.0/24]}}}
- refused: KOPS-086 Cilium version is not supported by kops
  source: pkg/apis/kops/validation/validation.go validateNetworkingCilium
  at: networking.cilium.version
  when: >-
    value != "" && !value.matches("^v[0-9]+[.]" + limit.cilium.split(".")[1] + "[.]") || value != ""
    && !is_release(value)
  message: The Cilium version is {value!r}, but kops 1.36 supports only v{limit.cilium}.
  remedy: >-
    Set networking.cilium.version to a v{limit.cilium}.x release, or remove it to use the kops
    default.
  fires: v1.19.0
  quiet: v1.18.9
- refused: KOPS-087 Hubble requires cert-manager
  rules: [OBS-007]
  at: networking.cilium.hubble
  unless: '"enabled" in value.stated && !value.enabled'
  when: "!spec.certManager.enabled"
  place: enabled
  message: Hubble is enabled, but cert-manager is not.
  remedy: 'Set certManager.enabled: true.'
  fires: {networking.cilium.hubble: {}}
  quiet: {networking.cilium.hubble: {enabled: false}}
- refused: KOPS-088 Cilium kvstore mode has no etcd cluster
  any:
  - at: networking.cilium.identityAllocationMode
    when: value == "kvstore" && !around.etcdManaged
    message: '{key} is kvstore, but etcdManaged is not true.'
    remedy: >-
      Set {key}: crd. Alternatively, set etcdManaged: true and add an etcd cluster named cilium.
  - at: networking.cilium.etcdManaged
    when: value && !spec.etcdClusters.exists(etcd, etcd.name == "cilium")
    message: '{key} is true, but there is no etcd cluster named "cilium".'
    remedy: Add an etcd cluster named cilium, with one member per control plane instance group.
  fires: {networking.cilium.identityAllocationMode: kvstore}
  quiet: {networking.cilium.identityAllocationMode: crd}
- refused: KOPS-089 Cilium settings conflict
  any:
  - at: networking.cilium.bpfLBSockHostNSOnly
    when: value && !around.bpfLBSock
    message: '{key} is true, but it requires bpfLBSock.'
    remedy: 'Set networking.cilium.bpfLBSock: true.'
  - at: networking.cilium.encryptionType
    when: value != "" && !around.enableEncryption
    message: '{key} is {value!r}, but enableEncryption is not true.'
    remedy: 'Set networking.cilium.enableEncryption: true.'
  - at: networking.cilium.IPTablesRulesNoinstall
    when: value && (around.enableL7Proxy || !("enableL7Proxy" in around.stated))
    message: '{key} is true, but the L7 proxy is enabled and requires those iptables rules.'
    remedy: 'Set networking.cilium.enableL7Proxy: false.'
  fires: {networking.cilium.encryptionType: wireguard}
- refused: KOPS-090 Cilium feature is not supported with IPv6
  rules: [NET-015]
  at: networking.cilium.{enableEncryption,ipam}
  when: ipv6 && (value == true || value == "eni")
  message: cilium.{key} is {value!r}, which kops does not support with IPv6.
  remedy: Remove networking.cilium.{key}, or use IPv4.
  in: ipv6
  fires: {networking.cilium.ipam: eni}
  quiet: {networking.cilium.ipam: kubernetes}
- refused: KOPS-093 Calico feature is not supported with IPv6
  source: pkg/apis/kops/validation/validation.go validateNetworkingCalico
  rules: [NET-015]
  any:
  - at: networking.calico.awsSrcDstCheck
    when: ipv6 && !(value in ["", "DoNothing"])
    message: awsSrcDstCheck is {value!r}, which kops does not support with IPv6.
    remedy: 'Set networking.calico.awsSrcDstCheck: DoNothing.'
  - at: networking.calico.wireguardEnabled
    when: value && ipv6
    message: Calico WireGuard encryption is enabled, but kops does not support it with IPv6.
    remedy: Remove networking.calico.wireguardEnabled, or use IPv4.
  in: ipv6
  fires: {networking: {calico: {wireguardEnabled: true}}}
- refused: KOPS-094 Calico Typha replica count is negative
  at: networking.calico.typhaReplicas
  when: value < 0
  message: '{key} is {value}, which is negative.'
  remedy: Set networking.calico.typhaReplicas to 0 or more.
  in: public
  fires: -1
  quiet: 0
- refused: KOPS-091 Calico encapsulation setting is invalid
  any:
  - at: networking.calico.encapsulationMode
    one_of: [ipip, vxlan, none]
  - at: networking.calico.encapsulationMode
    when: value in ["ipip", "vxlan", "none"] && (value == "none") != ipv6
    message: >-
      {key} is {value}, which kops does not support with {ipv6 ? 'IPv6' : 'IPv4'}.
    remedy: 'Set networking.calico.encapsulationMode: {ipv6 ? "none" : "ipip"}.'
  - at: networking.calico.{ipipMode,vxlanMode}
    one_of: [Always, CrossSubnet, Never]
  - at: networking.calico.{ipipMode,vxlanMode}
    when: value in ["Always", "CrossSubnet"] && ipv6
    message: "{key} is {value}, but kops does not support encapsulation with IPv6."
    remedy: Remove {key}.
  - at: networking.calico.{ipipMode,vxlanMode}
    when: >-
      value in ["Always", "CrossSubnet"] && !ipv6
      && (key == "vxlanMode") != (around.encapsulationMode == "vxlan")
    message: "{key} is {value}, which requires encapsulationMode {key == 'vxlanMode' ? 'vxlan' : 'ipip'}."
    remedy: Remove {key}, or change encapsulationMode (the default is ipip).
  in: public
  fires: {networking.calico.encapsulationMode: none}
  quiet: {networking.calico.encapsulationMode: ipip}
- trap: KOPS-095 Calico VXLAN encapsulation is selected but disabled by vxlanMode
  source: upup/pkg/fi/cloudup/template_functions.go CalicoIPv4PoolVXLANMode
  at: networking.calico.encapsulationMode
  when: value == "vxlan" && !ipv6 && around.vxlanMode == "Never"
  message: "{key} is vxlan, but vxlanMode is Never, so the default IP pool has no encapsulation."
  remedy: Remove vxlanMode to use the default, CrossSubnet.
  in: public
  fires: {networking.calico.encapsulationMode: vxlan, networking.calico.vxlanMode: Never}
  quiet: {networking.calico.encapsulationMode: vxlan, networking.calico.vxlanMode: Always}
- refused: KOPS-092 Calico IP autodetection method is invalid
  source: pkg/apis/kops/validation/validation.go validateNetworkingCalico
  at: networking.calico.{ipv4AutoDetectionMethod,ipv6AutoDetectionMethod}
  when: value != "" && !is_detection(value, key)
  message: >-
    {value!r} is not a valid {key}.
  remedy: Set {key} to first-found, can-reach=ADDRESS, interface=REGEXP or skip-interface=REGEXP.
  in: public
  fires: {networking.calico.ipv4AutoDetectionMethod: can-reach}
  quiet: {networking.calico.ipv4AutoDetectionMethod: can-reach=8.8.8.8}
- refused: KOPS-207 Cluster DNS IP address is invalid
  source: pkg/apis/kops/validation/legacy.go ValidateCluster
  any:
  - at: kubeDNS.serverIP
    when: value != "" && !is_address(value)
    message: >-
      kubeDNS.serverIP {value!r} is not a valid IP address.
    remedy: Remove kubeDNS.serverIP to use the kops default.
  - at: kubeDNS.nodeLocalDNS.localIP
    when: around.enabled && value != "" && !is_address(value)
    message: >-
      nodeLocalDNS.localIP {value!r} is not a valid IP address.
    remedy: 'Set kubeDNS.nodeLocalDNS.localIP: 169.254.20.10.'
  fires: {kubeDNS.serverIP: 100.64.0}
  quiet: {kubeDNS.serverIP: 100.64.0.10}
- refused: KOPS-208 Cluster DNS IP address is outside the Service CIDR
  at: kubeDNS.serverIP
  when: is_address(value) && ranges.services != "" && !is_in(value, ranges.services)
  message: kubeDNS.{key} {value} is not within Service CIDR {ranges.services}.
  remedy: Remove kubeDNS.serverIP. kops then uses the tenth address of the Service CIDR.
  fires: 10.0.0.10
  quiet: 100.64.0.10
- refused: KOPS-211 DNS nameserver is missing or invalid
  any:
  - at: kubeDNS.stubDomains.*
    when: value == []
    message: Stub domain {key!r} has no nameservers.
    remedy: Add nameserver IP addresses for the domain under kubeDNS.stubDomains.
  - at: kubeDNS.{upstreamNameservers,stubDomains.*}.*
    when: "!is_address(value)"
    message: Nameserver {value!r} is not a valid IP address.
    remedy: Use an IP address, such as 10.0.0.2.
  fires: {kubeDNS.upstreamNameservers: [dns.example.com]}
  quiet: {kubeDNS.upstreamNameservers: [8.8.8.8]}
- refused: KOPS-209 Kubelet clusterDNS does not match the cluster DNS address
  any:
  - find: other_dns
    when: it.is == "unknown"
    message: '{it.kubelet}.clusterDNS is {it.own}, but cluster DNS listens on {it.known}.'
  - find: other_dns
    when: it.is == "past"
    message: '{it.kubelet}.clusterDNS is {it.own}, but NodeLocal DNSCache listens on {it.known}.'
  remedy: 'Set {it.kubelet}.clusterDNS: {it.take}, or remove {it.leave} to use the kops default.'
  fires: {kubelet.clusterDNS: 10.0.0.10}
  quiet: {kubelet.clusterDNS: 100.64.0.10}
- refused: KOPS-210 NodeLocal DNSCache requires CoreDNS
  at: kubeDNS.provider
  when: around.nodeLocalDNS.enabled && !(value in ["", "CoreDNS"])
  message: NodeLocal DNSCache is enabled, but kubeDNS.provider is {value!r}.
  remedy: 'Set kubeDNS.provider: CoreDNS.'
  fires: {kubeDNS: {provider: KubeDNS, nodeLocalDNS: {enabled: true}}}
  quiet: {kubeDNS: {provider: CoreDNS, nodeLocalDNS: {enabled: true}}}
