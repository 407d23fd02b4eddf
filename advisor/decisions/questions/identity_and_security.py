"""Questions about authentication, pod IAM roles and cluster hardening."""

from __future__ import annotations

from typing import Final

from advisor.decisions.conditions import (
    has_private_nodes,
    is_eks,
    is_eks_with_vpc_cni,
    is_self_managed,
    uses_kops,
)
from advisor.decisions.decision import Decision, Input, Option, Step, Value
from advisor.decisions.patches.dependent_changes import Patch, build_irsa_patch, merge_unique
from advisor.decisions.questions import keywords
from advisor.decisions.questions.team_option import TEAM_OPTION
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import Cni, EksAuthMode, NatMode, Tool

_STEP: Final = Step.IDENTITY_AND_SECURITY
_NO_POLICIES: Final = frozenset({Cni.KUBENET, Cni.FLANNEL})


def _enable_irsa(design: Design) -> Patch:
    return build_irsa_patch(design, on_kops=uses_kops(design))


def _disable_irsa(design: Design) -> Patch:
    """On EKS, switch to Pod Identity, so that the add-on controllers keep their credentials."""
    patch: Patch = {"identity.discovery_store": None, "addons.pod_identity_webhook": False}
    return patch | {"identity.pod_identity": True} if is_eks(design) else patch


def _enable_network_policy_agent(design: Design) -> Patch:
    return {"network.network_policy_agent": True} if is_eks_with_vpc_cni(design) else {}


def _add_secrets_manager_endpoint(design: Design) -> Patch:
    """Add a Secrets Manager VPC endpoint if the nodes have no internet egress."""
    if not has_private_nodes(design) or design.network.nat.mode != NatMode.NONE:
        return {}
    return {"network.endpoints": merge_unique(design.network.endpoints, ("secretsmanager",))}


def _has_discovery_store(design: Design) -> bool:
    """Return whether IRSA needs a discovery bucket, or the design names one anyway."""
    needed = design.identity.irsa and design.provisioner.tool != Tool.KUBE_AWS
    return not is_eks(design) and (needed or design.identity.discovery_store is not None)


def _disable_irsa_without_bucket(design: Design, value: Value, _: NodePool | None) -> Patch:
    """Disable IRSA when the discovery bucket is cleared, because kops requires the bucket."""
    if value is not None or uses_karpenter(design) or not uses_kops(design):
        return {}
    return {"identity.irsa": False, "addons.pod_identity_webhook": False}


def _karpenter_can_use_pod_identity(design: Design) -> bool:
    """Return whether Karpenter can use EKS Pod Identity. With eksctl, it can only use IRSA."""
    return design.identity.pod_identity and design.provisioner.tool != Tool.EKSCTL


_IDENTITY_DECISIONS: Final = (
    Decision(
        id="authentication",
        path="identity.authentication",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="User authentication",
        why=(
            "How users sign in to the cluster. Client certificates cannot be revoked, so former "
            "employees keep access until theirs expire. IAM and OIDC access ends when the "
            "account is disabled."
        ),
        input=Input.CHOICE,
        source="2018 talk; EKS best practices security/iam",
        options=(
            Option("iam", "AWS IAM"),
            Option("oidc", "OIDC"),
            Option("certificates", "Client certificates", applies=is_self_managed),
        ),
    ),
    Decision(
        id="eks-access",
        path="identity.eks_auth_mode",
        step=_STEP,
        in_dialogue=True,
        title="EKS authentication mode",
        why=(
            "Where EKS stores who may access the cluster. The aws-auth ConfigMap is deprecated, "
            "and one bad edit can lock out all users. Access entries are AWS resources that an "
            "administrator can always repair."
        ),
        input=Input.CHOICE,
        applies=is_eks,
        one_way=(
            "The mode can only change from CONFIG_MAP toward API, never back (EKS user guide "
            "manage-access)."
        ),
        source="EKS user guide manage-access; aws/containers-roadmap#185",
        options=(
            Option(
                "API",
                "Access entries",
                "If you are locked out of the cluster, you can restore access through the AWS API.",
            ),
            Option(
                "API_AND_CONFIG_MAP",
                "Access entries and ConfigMap",
                "Intended for migration.",
                detail="Access is defined in two places.",
            ),
            Option("CONFIG_MAP", "aws-auth ConfigMap", "The original method, now deprecated."),
        ),
    ),
    Decision(
        id="creator-admin",
        path="identity.creator_admin",
        step=_STEP,
        in_dialogue=True,
        title="Cluster creator admin access",
        why=(
            "EKS grants permanent admin permissions to the IAM principal that creates the cluster. "
            "That principal is usually a person who will leave one day, or a pipeline whose "
            "credentials then control the whole cluster."
        ),
        input=Input.SWITCH,
        applies=lambda d: is_eks(d) and d.identity.eks_auth_mode != EksAuthMode.CONFIG_MAP,
        one_way="EKS gives the creator access only when it creates the cluster.",
        source="EKS best practices security/iam; CIS Amazon EKS 4.1",
        options=(
            Option(
                False,
                "Removed",
                "Give your admin role an access entry, then delete the creator's entry.",
            ),
            Option(
                True,
                "Kept",
                "You do not have to transfer admin access to another role, but the creator keeps "
                "full access.",
            ),
        ),
    ),
    Decision(
        id="irsa",
        path="identity.irsa",
        step=_STEP,
        in_dialogue=True,
        title="IAM roles for service accounts (IRSA)",
        why=(
            "Gives pods their own IAM roles. Otherwise, every pod on a node shares the node's "
            "role. The older alternatives, kube2iam and kiam, have caused tenfold latency "
            "increases and are unmaintained."
        ),
        input=Input.SWITCH,
        source="EKS best practices security/iam; k8s.af Adevinta",
        options=(
            Option(
                True,
                "Enabled",
                "Each application gets its own role. kops needs a public S3 bucket for the OIDC "
                "issuer's keys.",
                also=_enable_irsa,
            ),
            Option(
                False,
                "Disabled",
                "Suitable if you use EKS Pod Identity or no pod calls AWS.",
                also=_disable_irsa,
                applies=lambda d: not uses_karpenter(d) or _karpenter_can_use_pod_identity(d),
            ),
        ),
    ),
    Decision(
        id="pod-identity",
        path="identity.pod_identity",
        step=_STEP,
        in_dialogue=True,
        title="EKS Pod Identity",
        why=(
            "Gives pods their own IAM roles like IRSA, but without an OIDC issuer in each trust "
            "policy, so roles keep working on a new cluster. Fargate and Windows pods are not "
            "supported."
        ),
        input=Input.SWITCH,
        applies=is_eks,
        one_way=(
            "eksctl neither creates nor removes the default associations of an installed add-on."
        ),
        source="EKS user guide service-accounts",
        options=(
            Option(
                True, "Enabled", "The simplest option on EKS.", detail="Requires one agent add-on."
            ),
            Option(
                False,
                "Disabled",
                "Use IRSA to give pods IAM roles.",
                also={"identity.irsa": True},
                applies=lambda d: not uses_karpenter(d) or d.identity.irsa,
            ),
        ),
    ),
    Decision(
        id="discovery-store",
        path="identity.discovery_store",
        step=_STEP,
        in_dialogue=True,
        title="OIDC discovery bucket",
        why=(
            "The S3 bucket that publishes the keys AWS uses to verify service account tokens. "
            "The bucket must be public, and its name must not contain dots. Example: "
            "s3://example-oidc."
        ),
        input=Input.TEXT,
        optional=True,
        applies=_has_discovery_store,
        also=_disable_irsa_without_bucket,
        source="kops v1.36.2 validation legacy.go:263",
    ),
)

_SECURITY: Final = (
    Decision(
        id="network-policy",
        path="security.network_policy",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.COMPLIANCE,
        essential=True,
        title="Network policies",
        why=(
            "Without network policies, every pod can reach every other pod. If the IMDS hop "
            "limit is 2, pods can also get the node's IAM credentials. A common starting point "
            "is default-deny in each namespace, with an exception for DNS."
        ),
        input=Input.SWITCH,
        source="EKS best practices security/network",
        options=(
            Option(
                True,
                "Enabled",
                "You write and debug the policies.",
                detail="Requires a CNI that enforces them.",
                also=_enable_network_policy_agent,
                applies=lambda d: d.network.cni not in _NO_POLICIES,
            ),
            Option(
                False,
                "Disabled",
                "No policies to maintain, but one compromised pod can reach all others.",
            ),
        ),
    ),
    Decision(
        id="pod-security",
        path="security.pod_security",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.COMPLIANCE,
        essential=True,
        title="Pod Security Standard",
        why=(
            "Limits what pods may do on their node. A privileged pod controls the node and its "
            "IAM role. Namespace labels enforce the standard, with nothing to install."
        ),
        input=Input.CHOICE,
        source="EKS best practices security/pods; CIS eks-1.8.0",
        options=(
            Option(
                "baseline",
                "Baseline",
                "Blocks known container escapes.",
                detail="Almost all workloads still run.",
            ),
            Option(
                "restricted",
                "Restricted",
                "Forbids root and Linux capabilities.",
                detail="Container images must support this.",
            ),
            Option(
                "none",
                "None (privileged)",
                "Every Helm chart runs, but any pod can take over its node.",
            ),
        ),
    ),
    Decision(
        id="policy-engine",
        path="security.policy_engine",
        step=_STEP,
        in_dialogue=True,
        title="Admission policy engine",
        why=(
            "Enforces your own rules at admission, such as allowed registries, required labels "
            "and resource limits. A webhook that fails closed can block the whole cluster, as "
            "happened to Jetstack during an upgrade."
        ),
        input=Input.CHOICE,
        source="k8s.af Jetstack; EKS best practices reliability/controlplane",
        options=(
            Option("none", "None", "Nothing to operate, but no custom rules are enforced."),
            Option(
                "validating-admission-policy",
                "ValidatingAdmissionPolicy",
                "Built into the API server, so there is no webhook to fail.",
                detail="Validates resources but cannot mutate them.",
            ),
            Option(
                "kyverno",
                "Kyverno",
                "Policies are written in YAML and can mutate resources.",
                detail="Its webhooks must stay available.",
            ),
            Option(
                "gatekeeper",
                "Gatekeeper",
                "Policies are written in Rego.",
                detail="Its webhooks must stay available.",
            ),
        ),
    ),
    Decision(
        id="secrets-encryption",
        path="security.secrets_encryption",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.COMPLIANCE,
        essential=True,
        title="Secrets encryption with your own key",
        why=(
            "A self-managed cluster stores Secrets unencrypted by default, so one leaked backup "
            "exposes all of them. EKS 1.28 and later always encrypts Secrets with an AWS owned "
            "key. A customer managed key adds access control and an audit trail."
        ),
        input=Input.SWITCH,
        one_way=(
            "It cannot be turned off again, because the stored Secrets cannot be read without "
            "their key. On EKS, the key cannot be replaced (EKS user guide create-cluster)."
        ),
        source="checkov CKV_AWS_58; EKS best practices security/data",
        options=(
            Option(
                True,
                "Enabled",
                "On EKS, the KMS key costs {kms_key_month}/month.",
                detail="If you lose the key, you lose the Secrets.",
            ),
            Option(
                False,
                "Disabled",
                "EKS uses an AWS owned key.",
                detail="On self-managed clusters, backups contain every Secret in plaintext.",
                also={"security.kms_key": None},
            ),
        ),
    ),
    Decision(
        id="kms-key",
        path="security.kms_key",
        step=_STEP,
        in_dialogue=True,
        title="KMS key for Secrets",
        why=(
            "Leave this empty to create a key with the cluster. A key owned by your security "
            "team separates key management from cluster administration."
        ),
        input=Input.TEXT,
        optional=True,
        applies=lambda d: is_eks(d) and d.security.secrets_encryption,
        one_way="The key cannot be removed or replaced (EKS user guide create-cluster).",
        source="EKS user guide clusters/create-cluster",
    ),
    Decision(
        id="secrets-delivery",
        path="security.secrets_delivery",
        step=_STEP,
        in_dialogue=True,
        title="Application secrets source",
        why=(
            "Plain Kubernetes Secrets often end up stored in Git. An external secrets store adds "
            "versioning, rotation and an access log."
        ),
        input=Input.CHOICE,
        source="EKS best practices security/data; k8s-advisor recommendation",
        options=(
            Option(
                "kubernetes",
                "Kubernetes Secrets",
                "Nothing to operate, but no rotation or access log.",
            ),
            Option(
                "external-secrets",
                "External Secrets",
                "Syncs secrets from Secrets Manager or Vault.",
                detail="A copy is still stored in etcd.",
                also=_add_secrets_manager_endpoint,
            ),
            Option(
                "secrets-store-csi",
                "Secrets Store CSI",
                "Mounts secrets as files and never stores them in etcd.",
                detail="Pods cannot start without the driver.",
                also=_add_secrets_manager_endpoint,
            ),
            TEAM_OPTION,
        ),
    ),
    Decision(
        id="runtime-monitoring",
        path="security.runtime_monitoring",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.COMPLIANCE,
        title="Runtime threat detection",
        why=(
            "Admission policies and image scans do not see what a running container does. Only an "
            "agent on the node can detect a cryptominer, or a shell opened in a web server "
            "container."
        ),
        input=Input.SWITCH,
        applies=is_eks,
        source="EKS best practices security/runtime; GuardDuty user guide runtime-monitoring",
        options=(
            Option(
                True,
                "Enabled",
                "GuardDuty Runtime Monitoring costs {runtime_monitoring_vcpu_month} per vCPU per "
                "month.",
                detail="Falco is a self-managed alternative.",
            ),
            Option(
                False, "Disabled", "An intrusion goes unnoticed until costs rise or data leaks."
            ),
        ),
    ),
    Decision(
        id="audit-log",
        path="security.audit_log",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.COMPLIANCE,
        title="API server audit log",
        why=(
            "After an incident, the audit log is the only record of who did what. It grows "
            "quickly and must be shipped off the node to be useful."
        ),
        input=Input.SWITCH,
        applies=is_self_managed,
        source="kops v1.36.2 validation validateKubeAPIServer; CIS",
        options=(
            Option(
                True,
                "Enabled",
                "Adds disk usage and log volume.",
                detail="You must write an audit policy.",
            ),
            Option(False, "Disabled", "There is no record of API activity."),
        ),
    ),
    Decision(
        id="ssh-ranges",
        path="security.ssh_cidrs",
        step=_STEP,
        in_dialogue=True,
        title="SSH allowlist (CIDRs)",
        why=(
            "The CIDRs that may connect to nodes over SSH. kops defaults to 0.0.0.0/0. Session "
            "Manager provides a shell without an open port, so an empty list is a good choice."
        ),
        input=Input.RANGES,
        applies=is_self_managed,
        source="kops v1.36.2 defaults; EKS best practices security/hosts",
    ),
    Decision(
        id="bastion",
        path="security.bastion",
        step=_STEP,
        in_dialogue=True,
        title="Bastion host",
        why=(
            "A bastion host is a single hardened entry point to the nodes. Session Manager "
            "provides the same without an instance. On kops, a bastion adds a load balancer and "
            "an Auto Scaling group."
        ),
        input=Input.SWITCH,
        applies=is_self_managed,
        source="kops v1.36.2 code",
        options=(
            Option(
                True,
                "Enabled",
                "Adds an instance to patch, and the cost of that instance and a load balancer.",
            ),
            Option(False, "Disabled", "Use Session Manager or a VPN instead."),
        ),
    ),
)

DECISIONS: Final = _IDENTITY_DECISIONS + _SECURITY
