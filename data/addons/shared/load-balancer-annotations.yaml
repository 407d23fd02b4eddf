# The annotations with which a Service gets the design's NLB or Classic Load Balancer. A Gateway can
# pass on at most eight. The loop variable scheme must be set.
$if design.load_balancing.controller == "in-tree" || design.load_balancing.kind == "clb":
  $if design.load_balancing.kind == "nlb":
    service.beta.kubernetes.io/aws-load-balancer-type: nlb
  $if scheme == "internal":
    service.beta.kubernetes.io/aws-load-balancer-internal: "true"
  service.beta.kubernetes.io/aws-load-balancer-cross-zone-load-balancing-enabled: "{{ string(design.load_balancing.cross_zone) }}"
  $if cluster.protections.access_logs && cluster.ingress != "none":
    service.beta.kubernetes.io/aws-load-balancer-access-log-enabled: "true"
    service.beta.kubernetes.io/aws-load-balancer-access-log-s3-bucket-name: ${ACCESS_LOG_BUCKET}
$if design.load_balancing.controller != "in-tree" && design.load_balancing.kind != "clb":
  # The controller's webhook claims the Service anyway, and a Cilium Gateway needs the place.
  $if !cluster.auto_mode && (cluster.ingress != "gateway-api-cilium" || cluster.tls_policy == ""):
    service.beta.kubernetes.io/aws-load-balancer-type: external
  service.beta.kubernetes.io/aws-load-balancer-scheme: "{{ scheme }}"
  service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: "{{ cluster.target_type }}"
  service.beta.kubernetes.io/aws-load-balancer-attributes: "{{ cluster.nlb_attributes }}"
  $if design.network.ip_family == "ipv6":
    service.beta.kubernetes.io/aws-load-balancer-ip-address-type: dualstack
# Only the AWS Load Balancer Controller has default tags.
$if cluster.auto_mode || design.load_balancing.controller == "in-tree" || design.load_balancing.kind == "clb":
  service.beta.kubernetes.io/aws-load-balancer-additional-resource-tags: "{{ cluster.joined_tags }}"
$if cluster.tls == "acm":
  service.beta.kubernetes.io/aws-load-balancer-ssl-cert: ${CERTIFICATE_ARN}
  service.beta.kubernetes.io/aws-load-balancer-ssl-ports: "443"
# Envoy Gateway and Istio get these through their own configuration, to stay within the eight.
$if !(cluster.ingress in ["gateway-api-envoy", "istio"]):
  $for key in cluster.traffic_annotations:
    "{{ key }}": "{{ cluster.traffic_annotations[key] }}"
