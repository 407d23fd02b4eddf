id: OBS-009
title: Logging is more than 10% of the monthly cost
severity: advice
area: obs
applies_to: [any]
since: 0.1.0
when: >-
  bill.logs_usd > 0.1 * bill.monthly_usd
message: >-
  Logs ({design.workload.log_gb_month} GB/month) cost {dollars(bill.logs_usd)} of the
  {dollars(bill.monthly_usd)}/month total.
why: >-
  CloudWatch Logs charges mainly for ingestion, about $0.50/GB, whether or not the logs are read.
  Access logs and debug output usually make up most of the volume.
remedy: >-
  Drop unneeded logs at the source, send access logs to S3, and keep only the logs that drive alerts
  in CloudWatch. For high volumes, consider Loki on S3 (design: `observability.logging: loki`).
decision: workload.log_gb_month
sources:
  - ref: "aws/aws-eks-best-practices, cost optimization of observability"
    url: https://docs.aws.amazon.com/eks/latest/best-practices/cost-opt-observability.html
    seen: 2026-05
  - ref: "aws/containers-roadmap#566, #1141: cost of control-plane logs"
    url: https://github.com/aws/containers-roadmap/issues/566
    seen: 2026-08
examples:
  fires:
    - {preset: eks-standard, set: {workload.log_gb_month: 2000}}
  quiet:
    - {preset: eks-standard}
