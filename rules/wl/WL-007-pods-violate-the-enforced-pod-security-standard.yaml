id: WL-007
title: Pods violate the enforced Pod Security Standard
severity: warning
area: wl
applies_to: [any]
refused_by:
  - {tool: kube-apiserver, note: in namespaces that enforce the standard}
since: 0.1.0
when: >-
  design.security.pod_security != "none"
  && design.workload.applications.exists(a, a.privileged || a.host_network)
message: >-
  {named("Application", design.workload.applications.filter(a, has(a.privileged) && a.privileged ||
  has(a.host_network) && a.host_network).map(a, a.name))}
  {plural(design.workload.applications.filter(a, has(a.privileged) && a.privileged ||
  has(a.host_network) && a.host_network).map(a, a.name), "uses", "use")}
  {[design.workload.applications.exists(a, has(a.privileged) && a.privileged) ? "privileged
  containers" : "", design.workload.applications.exists(a, has(a.host_network) && a.host_network) ?
  "host networking" : ""].filter(t, t != "")}, which the "{design.security.pod_security}" Pod
  Security Standard rejects.
why: >-
  The API server accepts the workload, but rejects its pods. The baseline standard forbids access to
  the node, such as privileged containers, host namespaces, host ports and hostPath volumes. The
  restricted standard also requires a non-root user, a seccomp profile and no capabilities. Loaded
  objects are checked against the whole standard in the label of their namespace.
remedy:
  any: >-
    Run the privileged pods in a dedicated namespace labeled `pod-security.kubernetes.io/enforce:
    privileged`.
decision: workload.applications[].privileged
sources:
  - ref: "Kubernetes, pod security standards"
    url: https://kubernetes.io/docs/concepts/security/pod-security-standards/
    seen: 2026-08
examples:
  fires:
    - {preset: ha-kops, set: {"workload.applications[web].host_network": true}}
  quiet:
    - {preset: ha-kops}
