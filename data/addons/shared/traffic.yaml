# What the export delivers of the answers about traffic, and what the applications must add.
delivers:
  - $if cluster.has_both_schemes && size(cluster.gateways) > 1: [workload.clients]
  # Any of the answers turns off client IP preservation on an internal NLB.
  - $if !design.workload.needs_client_ip && cluster.client_ip.value != "":
      - '{{ design.workload.clients != null ? "workload.clients" : "workload.protocols" }}'
  - $if cluster.alpn.value != "": [workload.protocols]
  - $if design.workload.needs_client_ip && cluster.client_ip.value != "": [workload.needs_client_ip]
$if cluster.has_both_schemes:
  manual_steps:
    - field: workload.clients
      $if cluster.uses_gateway_api:
        text: >-
          Attach the routes of internal applications only to the Gateway "internal". Make sure that
          their DNS records point at its load balancer.
      $if cluster.ingress == "alb":
        text: >-
          Set ingressClassName: internal-alb on the Ingresses of internal applications, and make sure
          that their DNS records point at its ALB. The class shared-alb faces the internet, and
          neither is the default.
      $if cluster.ingress in ["traefik", "skipper"]:
        text: >-
          Install a second proxy with an internal load balancer, and restrict each proxy to its
          IngressClass. A second load balancer on the same ports would expose internal routes to
          the internet.
      $if cluster.ingress == "none":
        text: Make the load balancer of each internal Service internal. The example faces the internet.
manual_steps:
  - $if design.workload.clients in ["internal", "both"] && design.network.node_subnets != "private":
      - field: workload.clients
        text: >-
          Make sure that a subnet in each AZ has the tag kubernetes.io/role/internal-elb=1. With
          public nodes, the VPC may have no private subnet for the internal load balancer.
  - $if cluster.alpn.manual_step != "":
      - {field: workload.protocols, text: "{{ cluster.alpn.manual_step }}"}
  - $if cluster.client_ip.manual_step != "":
      - {field: workload.needs_client_ip, text: "{{ cluster.client_ip.manual_step }}"}
  - $if "grpc" in design.workload.protocols:
      - $if cluster.behind_alb && cluster.tls != "acm":
          - field: workload.protocols
            text: Set load_balancing.tls to acm. An ALB serves gRPC only on an HTTPS listener.
      - $if cluster.uses_gateway_api:
          - {field: workload.protocols, text: Give each gRPC application a GRPCRoute.}
      - $if cluster.ingress == "alb":
          - field: workload.protocols
            text: "Set alb.ingress.kubernetes.io/backend-protocol-version: GRPC on each gRPC Ingress."
      - $if cluster.ingress == "traefik":
          - field: workload.protocols
            text: "Set traefik.ingress.kubernetes.io/service.serversscheme: h2c on each gRPC Service."
  - $if cluster.needs_layer_4_nlb:
      - field: workload.protocols
        text: >-
          Expose each TCP or UDP application as a Service of type LoadBalancer, and set its scheme.
          Each needs an NLB. The estimate includes those of the loaded Services, or else one.
      - $if design.workload.needs_client_ip:
          - field: workload.needs_client_ip
            text: >-
              On TCP and UDP Services, set {{ cluster.target_type == "ip" ?
              "the target group attribute preserve_client_ip.enabled=true" :
              "externalTrafficPolicy: Local" }}. Use PROXY protocol instead for IPv6 pods, or if
              pods call their own internal NLB.
  - $if "udp" in design.workload.protocols:
      - field: workload.protocols
        text: Give UDP pods a TCP or HTTP port for the NLB's health check.
      - $if design.network.ip_family == "ipv6":
          - field: workload.protocols
            text: >-
              Set service.beta.kubernetes.io/aws-load-balancer-enable-prefix-for-ipv6-source-nat:
              "on" on UDP Services.
  - $for name in cluster.unserved_ingress_classes:
      - field: workload.ingress_classes
        text: >-
          Nothing serves the Ingresses {{ name == "" ? "without a class" : "of the class " + name }}.
          {{ cluster.ingress_class == "" ? "Convert them to routes, as in the example" :
          "Set ingressClassName: " + cluster.ingress_class +
          (cluster.has_both_schemes ? " only on the public ones" : " on them") }}. Keep internal
          applications off an internet-facing load balancer.
  - $if "alb" in design.workload.ingress_classes && !("alb" in cluster.unserved_ingress_classes):
      - field: workload.ingress_classes
        text: >-
          Move the Ingresses of the class alb to the exported load balancer, as in the example
          route. Otherwise each Ingress or group gets an ALB that the estimate does not include.
          Its scheme overrides theirs, so move an internal Ingress only to an internal load balancer.
