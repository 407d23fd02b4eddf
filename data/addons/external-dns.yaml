title: external-dns
source: https://github.com/kubernetes-sigs/external-dns#kubernetes-version-compatibility
as_of: "2026-12-25"
when: design.load_balancing.dns == "external-dns"
stage: ingress
depends_on: [gateway-api-crds, pod-identity-webhook]
namespace: '{{ addon.native && !cluster.eks ? "kube-system" : "external-dns" }}'
service_account: external-dns
chart: {repository: "https://kubernetes-sigs.github.io/external-dns", name: external-dns}
releases:
  - {kubernetes: ["1.30", "1.37"], version: 1.21.1}
values:
  provider: {name: aws}
  # It deletes only the records that carry this owner ID.
  policy: sync
  txtOwnerId: "{{ design.name }}"
  # This puts the ownership record of a zone's apex inside the zone.
  $if design.load_balancing.dns_txt_prefix: {txtPrefix: "%{record_type}."}
  domainFilters: ["{{ cluster.domain }}"]
  extraArgs: [--aws-zone-match-parent]
  sources:
    - service
    - ingress
    # It exits at startup if the CRDs of a source are missing.
    - $if cluster.uses_gateway_api: [gateway-httproute]
    - $if cluster.uses_gateway_api && "grpc" in design.workload.protocols: [gateway-grpcroute]
  env:
    - {name: AWS_DEFAULT_REGION, value: "{{ design.placement.region }}"}
  serviceAccount:
    name: external-dns
    annotations: "{{ addon.role_annotations }}"
  nodeSelector: "{{ cluster.controller_node_selector }}"
  tolerations: "{{ cluster.controller_tolerations }}"
  $if design.security.image_mirror:
    image: {repository: "{{ cluster.mirror }}registry.k8s.io/external-dns/external-dns"}
eks_configuration:
  policy: sync
  txtOwnerId: "{{ design.name }}"
  $if design.load_balancing.dns_txt_prefix: {txtPrefix: "%{record_type}."}
  tolerations: "{{ cluster.tolerations }}"
ready:
  - [rollout, status, deployment/external-dns]
pods:
  - {name: external-dns, on_control_plane: "{{ cluster.controllers_on_control_plane }}"}
delivers:
  - load_balancing.dns
  # The add-on of kops has no setting for it.
  - $if design.load_balancing.dns_txt_prefix && (cluster.eks || !addon.native): [load_balancing.dns_txt_prefix]
manual_steps:
  - field: load_balancing.domain
    text: >-
      Make sure that a Route 53 hosted zone for {{ cluster.domain }} or a parent domain exists in
      this account{{ addon.native && !cluster.eks ? " and is the hosted zone of the cluster" : "" }}.
iam:
  statements:
    - Action:
        - route53:ChangeResourceRecordSets
      Resource:
        - arn:${AWS::Partition}:route53:::hostedzone/*
    - Action:
        - route53:ListHostedZones
        - route53:ListResourceRecordSets
        - route53:ListTagsForResources
        - route53:ListTagsForResource
      Resource: "*"
