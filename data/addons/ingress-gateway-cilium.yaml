title: Gateway with Cilium
source: https://docs.cilium.io/en/stable/network/servicemesh/gateway-api/gateway-api/
as_of: "2026-12-25"
when: cluster.ingress == "gateway-api-cilium"
stage: ingress
depends_on: [cilium, aws-load-balancer-controller, cert-manager, external-dns]
requires: [cilium]
namespace: ingress
$include ingress-path:
$for gateway_class in ["cilium"]:
  $include gateways:
$if cluster.tls == "acm":
  manual_steps:
    - field: load_balancing.tls
      text: >-
        Turn off HTTPS redirects in your applications, or use cert-manager. Behind the NLB, Cilium
        cannot tell the two ports apart, and sends X-Forwarded-Proto as http.
