id: SEC-012
title: Runtime threat detection is disabled
severity: advice
area: sec
applies_to: [eks]
since: 0.1.0
when: >-
  design.goals.environment == "production" && !design.security.runtime_monitoring
  && !plan.work_on_fargate && plan.regulated
message: >-
  Runtime threat detection is disabled, so a reverse shell, crypto miner or suspicious connection in
  a pod would go unnoticed.
why: >-
  Image scanning and admission policies apply only before a container starts. Detecting an attack on
  a running container requires an agent on the node. That has a price, so this rule applies only
  under a compliance framework.
remedy:
  any: >-
    Run Falco, or enable GuardDuty Runtime Monitoring with automated agent configuration in the AWS
    account (design: `security.runtime_monitoring: true`). GuardDuty costs $1.50/month per vCPU in
    us-east-1.
fix:
  security.runtime_monitoring: true
sources:
  - ref: "aws/aws-eks-best-practices, runtime security"
    url: https://docs.aws.amazon.com/eks/latest/best-practices/runtime-security.html
    seen: 2026-12-23
  - ref: "Amazon GuardDuty user guide, Runtime Monitoring"
    url: https://docs.aws.amazon.com/guardduty/latest/ug/runtime-monitoring.html
    seen: 2026-12-23
examples:
  fires:
    - {preset: eks-standard, set: {security.runtime_monitoring: false, goals.compliance: [pci]}}
  quiet:
    - {preset: eks-standard, set: {goals.compliance: [pci]}}
    - {preset: eks-standard, set: {security.runtime_monitoring: false}}
    - {preset: ha-kops}
