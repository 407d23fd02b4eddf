title: IngressClass with an Application Load Balancer
source: https://docs.aws.amazon.com/eks/latest/userguide/auto-configure-alb.html
as_of: "2026-12-25"
when: cluster.ingress == "alb"
stage: ingress
depends_on: [aws-load-balancer-controller, external-dns]
requires: [aws-load-balancer-controller]
namespace: ingress
$include ingress-path:
$for alb in [{"class":"shared-alb","group":"shared","ingress":"default","scheme":cluster.scheme}]:
  $include alb-ingress-class:
$if cluster.has_both_schemes:
  $for alb in [{"class":"internal-alb","group":"internal","ingress":"internal","scheme":"internal"}]:
    $include alb-ingress-class:
delivers: [load_balancing.public_by_default]
address: [get, ingress/default, "--output=jsonpath={.status.loadBalancer.ingress[0].hostname}"]
$for ingress_class in ["shared-alb"]:
  $include example-ingress:
