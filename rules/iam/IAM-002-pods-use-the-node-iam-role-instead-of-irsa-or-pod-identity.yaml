id: IAM-002
title: Pods use the node IAM role instead of IRSA or Pod Identity
severity: warning
area: iam
applies_to: [any]
since: 0.1.0
when: >-
  !design.identity.irsa && !design.identity.pod_identity
  && design.workload.applications.exists(a, a.uses_aws_api)
message: >-
  {named("Application", design.workload.applications.filter(a, has(a.uses_aws_api) &&
  a.uses_aws_api).map(a, a.name))} {plural(design.workload.applications.filter(a,
  has(a.uses_aws_api) && a.uses_aws_api).map(a, a.name), "calls", "call")} AWS APIs with the node's
  IAM role, which every other pod on the node can also use.
why: >-
  The node role must then include every permission that any pod needs. The older workarounds,
  kube2iam and kiam, are unmaintained and increased latency tenfold in one published incident.
remedy:
  kops: >-
    Enable IRSA by setting `serviceAccountIssuerDiscovery.discoveryStore` to an S3 bucket, and grant
    permissions per service account in `iam.serviceAccountExternalPermissions`.
  eks: >-
    Use EKS Pod Identity (design: `identity.pod_identity: true`). For Fargate and Windows pods, use
    IRSA (`identity.irsa: true`).
  eksctl: >-
    Add the `eks-pod-identity-agent` add-on and define `iam.podIdentityAssociations`. For Fargate
    and Windows pods, set `iam.withOIDC: true` and define `iam.serviceAccounts`.
  cloudformation: >-
    Add an `AWS::EKS::Addon` for `eks-pod-identity-agent` and an `AWS::EKS::PodIdentityAssociation`
    for each service account. For Fargate and Windows pods, use IRSA.
  terraform: >-
    Add an `aws_eks_addon` for `eks-pod-identity-agent` and an `aws_eks_pod_identity_association`
    for each service account. For Fargate and Windows pods, use IRSA.
  eks-module: >-
    Add `eks-pod-identity-agent` to the module's `addons`, and an `aws_eks_pod_identity_association`
    for each service account. For Fargate and Windows pods, use IRSA.
  any: >-
    Enable IAM roles for service accounts (design: `identity.irsa: true`).
decision: identity.irsa
fix:
  identity.pod_identity: >-
    {= design.control_plane.managed
    && design.nodes.pools.all(p, p.kind != "fargate" && p.os == "linux")}
  identity.irsa: >-
    {= design.control_plane.managed
    ? design.nodes.pools.exists(p, p.kind == "fargate" || p.os != "linux")
    : plan.platform != "kops" || has(design.identity.discovery_store)}
sources:
  - ref: "aws/aws-eks-best-practices, identity and access"
    url: https://docs.aws.amazon.com/eks/latest/best-practices/identity-and-access-management.html
    seen: 2026-05
incident: >-
  Adevinta: Kubernetes made my latency 10x higher (blog post 2019); Datadog: 10 Ways to Shoot
  Yourself in the Foot with Kubernetes, #9 Will Surprise You (KubeCon Barcelona 2019); Zalando:
  Total DNS outage in Kubernetes cluster (postmortem 2019)
examples:
  fires:
    - {preset: 2018-eks}
  quiet:
    - {preset: eks-standard}
    - {preset: dev, set: {identity.irsa: false}}
