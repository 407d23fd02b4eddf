id: NET-023
title: VPC has no S3 gateway endpoint, so image pulls go through NAT
severity: advice
area: net
applies_to: [any]
since: 0.1.0
when: >-
  design.network.node_subnets == "private"
  && plan.worker_subnets.exists(s, s.egress == "nat-gateway")
  && !("s3" in design.network.endpoints)
message: >-
  The VPC has no S3 gateway endpoint, so container image pulls{has(bill.nat_usd) ? " (" +
  string(design.workload.image_pull_gb_month) + " GB/month)" : ""} go through NAT.{has(bill.nat_usd)
  ? " NAT costs " + dollars(bill.nat_usd) + "/month in total." : ""}
why: >-
  ECR stores image layers in S3. An S3 gateway endpoint is free, while NAT costs $0.045/GB and adds
  a dependency to node startup. ECR interface endpoints cost $7.30/month per AZ and carry only
  manifests, so they improve privacy but do not save money.
remedy:
  kops: >-
    Add an S3 gateway endpoint to the route tables of the VPC. You can do this outside kops, which
    leaves routes that it did not create in place.
  eksctl: >-
    Create an S3 gateway endpoint on the private route tables with `aws ec2 create-vpc-endpoint`. It
    is free. eksctl creates one only for a fully private cluster. Delete it before the cluster.
  cloudformation: >-
    Add an `AWS::EC2::VPCEndpoint` for S3 with `VpcEndpointType: Gateway` on the private route
    tables. It is free.
  terraform: >-
    Add an `aws_vpc_endpoint` for S3 with `vpc_endpoint_type = "Gateway"` on the private route
    tables. It is free.
  any: >-
    Add an S3 gateway endpoint, which is free (design: add `s3` to `network.endpoints`). With
    `network.endpoints_exist: true`, first create it where the VPC is defined.
decision: network.endpoints
fix:
  network.endpoints: '{= design.network.endpoints + ["s3"]}'
sources:
  - ref: "aws/aws-eks-best-practices cost/cost_opt_networking"
    url: https://docs.aws.amazon.com/eks/latest/best-practices/cost-opt-networking.html
    seen: 2026-05
  - ref: "Amazon EKS user guide, clusters/private-clusters"
    url: https://docs.aws.amazon.com/eks/latest/userguide/private-clusters.html
    seen: 2026-12-18
examples:
  fires:
    - {preset: eks-standard, set: {network.endpoints: []}}
  quiet:
    - {preset: eks-standard}
    - {preset: eks-private}
