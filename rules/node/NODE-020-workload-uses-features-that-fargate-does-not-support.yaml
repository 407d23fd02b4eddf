id: NODE-020
title: Workload uses features that Fargate does not support
severity: error
area: node
applies_to: [eks]
refused_by:
  - {tool: aws, note: pods stay Pending}
since: 0.1.0
when: >-
  design.workload.applications.exists(a,
  (a.daemonset || a.privileged || a.host_network || a.gpu || a.volume == "ebs")
  && design.nodes.pools.exists(p, p.kind == "fargate" && (!has(a.runs_on) || p.name == a.runs_on))
  && design.nodes.pools.all(p, p.kind == "fargate" || (has(a.runs_on) && p.name != a.runs_on)))
message: >-
  {named("Application", design.workload.applications.filter(a, (a.daemonset || has(a.privileged) &&
  a.privileged || has(a.host_network) && a.host_network || a.gpu || a.volume == "ebs") &&
  design.nodes.pools.exists(p, p.kind == "fargate" && (!has(a.runs_on) || p.name == a.runs_on)) &&
  design.nodes.pools.all(p, p.kind == "fargate" || (has(a.runs_on) && p.name != a.runs_on)) ).map(a,
  a.name))} would run on Fargate, which does not support {[design.workload.applications.filter(a,
  (a.daemonset || has(a.privileged) && a.privileged || has(a.host_network) && a.host_network ||
  a.gpu || a.volume == "ebs") && design.nodes.pools.exists(p, p.kind == "fargate" &&
  (!has(a.runs_on) || p.name == a.runs_on)) && design.nodes.pools.all(p, p.kind == "fargate" ||
  (has(a.runs_on) && p.name != a.runs_on)))].map(apps, [apps.exists(a, a.daemonset) ? "DaemonSets" :
  "", apps.exists(a, has(a.privileged) && a.privileged) ? "privileged pods" : "", apps.exists(a,
  has(a.host_network) && a.host_network) ? "host networking" : "", apps.exists(a, a.gpu) ? "GPUs" :
  "", apps.exists(a, a.volume == "ebs") ? "EBS volumes" : ""].filter(t, t != ""))[0]}.
why: >-
  Each Fargate pod runs in an isolated VM that AWS manages, with no access to the host. Fargate also
  supports only private subnets and IP targets.
remedy:
  any: >-
    Run the application on EC2 nodes (design: `workload.applications[].runs_on`), or replace
    DaemonSets with sidecars and EBS with EFS.
decision: workload.applications[].runs_on
sources:
  - ref: "Amazon EKS user guide, nodes/fargate"
    url: https://docs.aws.amazon.com/eks/latest/userguide/fargate.html
    seen: 2024-12
examples:
  fires:
    - preset: eks-standard
      set:
        nodes.pools[workers].kind: fargate
        workload.applications[database].runs_on: workers
    - {preset: eks-standard, set: {"nodes.pools[workers].kind": fargate}}  # no other pool
  quiet:
    - {preset: eks-standard, set: {"workload.applications[database].runs_on": workers}}
