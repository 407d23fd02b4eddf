title: Gateway with an Application Load Balancer
source: https://kubernetes-sigs.github.io/aws-load-balancer-controller/latest/guide/gateway/l7gateway/
as_of: "2026-12-25"
when: cluster.ingress == "gateway-api-alb"
stage: ingress
depends_on: [gateway-api-crds, aws-load-balancer-controller, external-dns]
requires: [aws-load-balancer-controller]
namespace: ingress
$include ingress-path:
after:
  - apiVersion: gateway.networking.k8s.io/v1
    kind: GatewayClass
    metadata: {name: alb}
    spec: {controllerName: gateway.k8s.aws/alb}
  # The controller that kops bundles serves only v1beta1, which 3.5 deprecates.
  - apiVersion: 'gateway.k8s.aws/{{ "aws-load-balancer-controller" in target.native ? "v1beta1" : "v1" }}'
    kind: TargetGroupConfiguration
    metadata: {name: alb, namespace: ingress}
    spec:
      defaultConfiguration:
        targetType: "{{ cluster.target_type }}"
  - $for scheme in cluster.schemes:
      - apiVersion: 'gateway.k8s.aws/{{ "aws-load-balancer-controller" in target.native ? "v1beta1" : "v1" }}'
        kind: LoadBalancerConfiguration
        metadata: {name: '{{ scheme == cluster.scheme ? "alb" : "internal-alb" }}', namespace: ingress}
        spec:
          scheme: "{{ scheme }}"
          defaultTargetGroupConfiguration: {name: alb}
          $if design.network.ip_family == "ipv6": {ipAddressType: dualstack}
          $if cluster.tls == "acm":
            listenerConfigurations:
              - {protocolPort: "HTTPS:443", defaultCertificate: "${CERTIFICATE_ARN}", sslPolicy: "{{ cluster.tls_policy }}"}
          $include alb-attributes:
          # The controller's documentation shows a name here, but its code takes only an ARN.
          $if cluster.protections.web_acl:
            wafV2: {webACL: "${WEB_ACL_ARN}"}
$for gateway_class in ["alb"]:
  $include gateways:
