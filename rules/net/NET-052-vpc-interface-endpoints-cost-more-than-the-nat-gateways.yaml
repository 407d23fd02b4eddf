id: NET-052
title: VPC interface endpoints cost more than the NAT gateways
severity: advice
area: net
applies_to: [any]
since: 0.1.0
when: >-
  design.network.node_subnets == "private"
  && plan.worker_subnets.exists(s, s.egress == "nat-gateway")
  && (!plan.egress_is_fixed || design.provisioner.tool == "kubeadm" && !has(design.network.vpc_id))
  && bill.endpoints_usd > bill.nat_usd
message: >-
  VPC interface endpoints cost {dollars(bill.endpoints_usd)}/month, while the NAT gateways that
  could carry the same traffic cost {dollars(bill.nat_usd)}/month.
why: >-
  An interface endpoint costs about $7.30/month per AZ and saves $0.035/GB compared with NAT, so it
  breaks even at about 200 GB/month per AZ. Below that, it only adds cost. Keeping traffic off the
  internet can still be a good reason to use one.
remedy: >-
  Keep the S3 gateway endpoint and remove low-traffic interface endpoints (design:
  `network.endpoints`). Alternatively, remove NAT and use only endpoints.
fix:
  network.endpoints: '{= ["s3"] + design.network.endpoints.filter(e, e == "dynamodb")}'
sources:
  - ref: "aws/aws-eks-best-practices cost/cost_opt_networking"
    url: https://docs.aws.amazon.com/eks/latest/best-practices/cost-opt-networking.html
    seen: 2026-05
examples:
  fires:
    - preset: eks-standard
      set:
        network.endpoints:
          [s3, ecr.api, ecr.dkr, ec2, sts, elasticloadbalancing, autoscaling, logs, eks, eks-auth]
  quiet:
    - {preset: eks-standard}
    - {preset: eks-private}
