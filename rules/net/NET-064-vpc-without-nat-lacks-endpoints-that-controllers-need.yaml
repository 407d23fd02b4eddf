id: NET-064
title: VPC without NAT lacks endpoints that controllers need
severity: error
area: net
applies_to: [any]
since: 0.1.0
when: >-
  size(plan.missing_endpoints) > 0
  && !plan.missing_endpoints.exists(e, e in ["s3", "ecr.api", "ecr.dkr", "ec2", "sts"])
message: >-
  Controllers have no internet egress, and the VPC has no {plural(plan.missing_endpoints,
  "endpoint", "endpoints")} for {plan.missing_endpoints}.
why: >-
  The nodes join, but controllers time out when they call AWS APIs. Depending on the endpoint, load
  balancers are not created, node groups do not scale, logs and metrics are not delivered, or pods
  get no credentials or secrets. Karpenter needs ssm for AMIs and sqs for interruption notices. Each
  endpoint costs about $7.30/month per AZ.
remedy:
  terraform: >-
    Add an `aws_vpc_endpoint` for each AWS service named in the finding.
  eksctl: >-
    Create the endpoints with `aws ec2 create-vpc-endpoint --vpc-endpoint-type Interface`.
    `privateCluster.additionalEndpointServices` accepts only `autoscaling`, `cloudformation` and
    `logs`.
  any: >-
    Add a VPC endpoint for each AWS service named in the finding (design: `network.endpoints`). With
    `network.endpoints_exist: true`, first create them where the VPC is defined.
decision: network.endpoints
fix:
  network.endpoints: "{= design.network.endpoints + plan.missing_endpoints}"
sources:
  - ref: "Amazon EKS user guide, clusters/private-clusters"
    url: https://docs.aws.amazon.com/eks/latest/userguide/private-clusters.html
    seen: 2026-12-18
  - ref: "karpenter.sh, getting started, private clusters"
    url: https://karpenter.sh/docs/getting-started/getting-started-with-karpenter/
    seen: 2026-12-18
examples:
  fires:
    - {preset: eks-private, set: {network.endpoints: [s3, ecr.api, ecr.dkr, ec2, sts, logs]}}
    - preset: eks-private
      set: {observability.metrics: managed-prometheus, observability.tracing: x-ray}
  quiet:
    - {preset: eks-private}
    - {preset: eks-standard}
    - {preset: eks-private, set: {network.endpoints: [s3]}}  # NET-024 says it
