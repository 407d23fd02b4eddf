id: ONE-006
title: Changing the service account issuer invalidates the tokens of running pods
severity: warning
area: one
applies_to: [kops]
since: 0.1.0
when: >-
  !before.control_plane.managed && !design.control_plane.managed
  && (before.identity.irsa != design.identity.irsa
      || design.identity.irsa && has(before.identity.discovery_store)
      && has(design.identity.discovery_store)
      && before.identity.discovery_store != design.identity.discovery_store)
message: >-
  The change {before.identity.irsa == design.identity.irsa ? "moves the OIDC discovery store" :
  design.identity.irsa ? "enables IRSA" : "disables IRSA"}, which gives service account tokens
  another issuer. Running pods then fail to authenticate to the Kubernetes API.
why: >-
  kops uses the OIDC discovery store as the token issuer. The API server rejects tokens of the
  previous issuer, including those of the CNI and of other system pods, until they are renewed.
remedy: >-
  Follow the kops issuer migration, which lists both issuers in
  `kubeAPIServer.additionalServiceAccountIssuers` during the change. Otherwise, restart all pods
  after the control plane is updated.
decision: identity.irsa
sources:
  - ref: "kops v1.36.2, docs/cluster_spec.md and docs/operations/service_account_issuer_migration.md"
    url: https://github.com/kubernetes/kops/blob/v1.36.2/docs/operations/service_account_issuer_migration.md
    seen: 2026-12-26
examples:
  fires:
    - {preset: ha-kops, set: {identity.irsa: false}}
    - preset: ha-kops
      before: {identity.discovery_store: "s3://acme-oidc"}
      set: {identity.discovery_store: "s3://acme-issuer"}
  quiet:
    - {preset: ha-kops}
