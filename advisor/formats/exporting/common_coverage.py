"""Coverage entries shared by all targets, mostly for fields that need a manual step.

Each target's table starts from these entries and overrides those that it handles differently.
"""

from __future__ import annotations

from typing import Final

from advisor.formats.coverage import (
    INFORMS,
    CoverageTable,
    Field,
    Verdict,
    VerdictFunction,
    expressed,
    not_expressible,
    only_when,
    pool_of,
)
from advisor.formats.exporting.draft import can_join_self_managed_cluster, has_private_nodes
from advisor.formats.exporting.instance_store import assess_instance_store
from advisor.formats.exporting.mesh_coverage import assess_istio_setting, assess_mesh
from advisor.formats.exporting.storage_coverage import build_missing_storage_coverage
from advisor.formats.exporting.user_access import build_manual_access_coverage
from advisor.model.design import Design
from advisor.model.queries.protections import list_encrypted_log_groups
from advisor.model.sections.infrastructure import NodePool, Volume
from advisor.model.sections.ingress_defaults import NEW_INGRESS_DEFAULTS
from advisor.model.vocabulary import (
    ConsolidationPolicy,
    NodeAutoscaler,
    PodSecurity,
    PolicyEngine,
    PoolKind,
    RegionMode,
    SecretsDelivery,
    UpgradeStrategy,
    VolumeType,
    WafMode,
)
from advisor.plan.capacity.instance_ranges import uses_instance_categories
from advisor.plan.nodes.node_groups import follows_pods, has_placeholder_pods, launches_for_pods
from advisor.plan.provisioning import vpc_exists
from advisor.plan.resources import HOURS_PER_WEEK

NO_ADDON: Final = not_expressible("no add-on in the export provides this; set it up manually")
"""The verdict for a field that only an add-on can deliver. The add-on's verdict replaces it."""


def design_metadata_coverage(name: str) -> CoverageTable:
    """Return coverage for the design's name, title and notes. ``name`` is the name's location."""
    return {
        "name": expressed(name),
        "title": expressed("header"),
        "notes": expressed(
            "comments",
            "the export includes your design notes as comments, next to the related setting or in "
            "the file header",
        ),
    }


def multi_region_coverage() -> CoverageTable:
    """Return coverage for the Region and VPC fields that no target's own files express."""
    no_pod_subnets = not_expressible(
        "pod subnets are not exported; they need EKS with the Amazon VPC CNI and IPv4, and the "
        "eksctl, CloudFormation or Terraform export"
    )
    return {
        "network.pod_vpc_cidr": only_when(bool, no_pod_subnets),
        "network.pod_subnets[].cidr": no_pod_subnets,
        "network.pod_subnets[].zone": INFORMS,
        "network.pod_subnets[].id": INFORMS,
        "network.endpoints_exist": INFORMS,  # in an existing VPC, the bundle has the verdict
        "network.vpc_has_public_subnets": INFORMS,
        "network.nat.imported_gateways": _report_imported_gateways,
        "placement.outpost": only_when(
            bool,
            not_expressible(
                "local clusters on AWS Outposts are not exported; keep using the original file"
            ),
        ),
        "regions.mode": only_when(
            lambda mode: mode != RegionMode.SINGLE,
            not_expressible(
                "name the other Regions in regions.additional or regions.backup_regions"
            ),
        ),
    }


def api_client_coverage(design: Design, admitted: Verdict) -> CoverageTable:
    """Return coverage for the API's clients. Once set, connected networks are only avoided."""
    table: CoverageTable = {"network.api_client_cidrs": only_when(bool, admitted)}
    is_set = design.network.api_client_cidrs is not None
    return {**table, "network.peer_cidrs": INFORMS} if is_set else table


def assess_subnet_layout(design: Design, target: str) -> Verdict:
    """Return the verdict for the layout of the subnet CIDRs that are exported at ``target``."""
    return INFORMS if design.network.subnets else expressed(target)


def _report_imported_gateways(field: Field) -> Verdict:
    design = field.owners[0]
    assert isinstance(design, Design)
    if not field.value or vpc_exists(design) or has_private_nodes(design):
        return INFORMS
    return not_expressible(
        "nodes in public subnets do not need a NAT gateway, so the export creates none"
    )


def install_with_helm(component: str) -> Verdict:
    """Build the manual step that installs ``component``."""
    return not_expressible(f"install {component} with Helm or GitOps after the cluster is created")


def manual_install_verdict(what: str) -> VerdictFunction:
    """Report a manual step that sets up ``what``, unless the field's value is ``none``."""

    def verdict(field: Field) -> Verdict:
        if field.value == "none":
            return INFORMS
        return not_expressible(
            f"set up {what} ({field.value}) with Helm or GitOps after the cluster is created"
        )

    return verdict


def node_group_coverage() -> CoverageTable:
    """Return coverage for node group fields that the AMI or EKS controls."""
    facts: CoverageTable = {
        "auto_repair": only_when(
            bool,
            not_expressible(
                "node auto repair is a feature of EKS managed node groups; enable it on the node "
                "group"
            ),
        ),
        "consolidation_policy": only_when(
            lambda policy: policy == ConsolidationPolicy.WHEN_EMPTY,
            not_expressible(
                "the export has no NodePool manifest for this node group; set "
                "spec.disruption.consolidationPolicy to WhenEmpty on its NodePool"
            ),
        ),
        "termination_grace_period": only_when(
            bool,
            not_expressible(
                "the export has no NodePool manifest for this node group; set "
                "spec.template.spec.terminationGracePeriod on its NodePool"
            ),
        ),
        "instance_store": lambda field: assess_instance_store(pool_of(field)),
        "runtime_version": only_when(
            bool,
            not_expressible(
                "the export cannot set the containerd version; the node AMI determines it"
            ),
        ),
        "cgroup": only_when(
            lambda version: version == 1,
            not_expressible(
                "the export cannot set the cgroup version; the node AMI determines it, and "
                "current AMIs use cgroup v2"
            ),
        ),
    }
    return {f"nodes.pools[].{name}": verdict for name, verdict in facts.items()}


def _report_running_hours(field: Field) -> Verdict:
    """Report what must happen before nodes run as few hours as the cost estimate assumes."""
    design = field.owners[0]
    assert isinstance(design, Design)
    if field.value == HOURS_PER_WEEK:
        return INFORMS
    fixed = design.autoscaling.engine == NodeAutoscaler.NONE
    running = [
        pool.name
        for pool in design.nodes.pools
        if not (pool.always_on or pool.kind == PoolKind.FARGATE or follows_pods(pool, design))
        and (pool.min or fixed or has_placeholder_pods(pool, design))
    ]
    if running:
        return not_expressible(
            f"the estimate assumes {field.value} hours per week, but these node groups cannot "
            f"scale to zero: {', '.join(running)}; set their min to 0 and use a node autoscaler, "
            "or schedule their size"
        )
    return not_expressible(
        f"nodes scale to zero only when their pods are gone; to run {field.value} hours per week, "
        "use Jobs or scale the workloads to zero on a schedule"
    )


def _report_placeholder_pods(field: Field) -> Verdict:
    """Report what must be deployed before a NodePool keeps the nodes that the estimate assumes."""
    design, pool = field.owners[0], field.owners[-1]
    assert isinstance(design, Design)
    assert isinstance(pool, NodePool)
    if not (field.value and pool.min and launches_for_pods(pool, design)):
        return INFORMS
    return not_expressible(
        f"to keep the {pool.min} nodes in the estimate running, deploy {pool.min} pause pods that "
        f"select instance type {pool.instance_types[0]}, spread across the AZs, with a required "
        "anti-affinity on kubernetes.io/hostname"
    )


def _report_instance_categories(field: Field) -> Verdict:
    """Report categories that no NodePool uses. Otherwise they only widen ``instance_types``."""
    design, pool = field.owners[0], field.owners[-1]
    assert isinstance(design, Design)
    assert isinstance(pool, NodePool)
    if not field.value or uses_instance_categories(pool, design):
        return INFORMS
    return not_expressible(
        "the export lists the instance types; categories need a NodePool on EKS whose first "
        "instance type belongs to them"
    )


def pod_autoscaler_coverage() -> CoverageTable:
    """Return coverage for the pod autoscalers."""
    return {
        "autoscaling.vpa": only_when(bool, install_with_helm("the Vertical Pod Autoscaler")),
        "autoscaling.keda": only_when(bool, install_with_helm("KEDA")),
    }


def operations_coverage() -> CoverageTable:
    """Return coverage for the add-ons and operational settings applied after provisioning."""
    return {
        **build_manual_access_coverage(),
        **build_missing_storage_coverage(),
        "workload.hours_per_week": _report_running_hours,
        "nodes.pools[].instance_categories": _report_instance_categories,
        "nodes.pools[].placeholder_pods": _report_placeholder_pods,
        "security.pod_security": only_when(
            lambda level: level != PodSecurity.NONE,
            not_expressible(
                "set the label pod-security.kubernetes.io/enforce on each namespace to the "
                "design's Pod Security level"
            ),
        ),
        "security.policy_engine": only_when(
            lambda engine: engine != PolicyEngine.NONE,
            not_expressible(
                "set up the policy engine and apply its policies after the cluster is created"
            ),
        ),
        "security.secrets_delivery": _report_secrets_delivery,
        "security.image_scanning": only_when(
            bool,
            not_expressible(
                "enable container image scanning in the registry (ECR) or in your CI pipeline"
            ),
        ),
        "security.runtime_monitoring": only_when(
            bool,
            not_expressible(
                "enable GuardDuty Runtime Monitoring with automated agent configuration in the "
                "AWS account"
            ),
        ),
        "security.image_mirror": only_when(
            bool,
            not_expressible(
                "copy the container images to your mirror, with one path for each upstream "
                "registry; the Helm values already refer to it"
            ),
        ),
        **_protection_coverage(),
        "observability.metrics": manual_install_verdict("metrics collection"),
        "observability.logging": manual_install_verdict("log shipping"),
        "observability.tracing": manual_install_verdict("tracing"),
        "observability.alerting": manual_install_verdict("alerting"),
        "addons.installed[].name": lambda field: install_with_helm(f"the {field.value} add-on"),
        "addons.eks_capabilities": only_when(
            bool,
            not_expressible(
                "create each EKS capability and its IAM role with aws eks create-capability"
            ),
        ),
        "control_plane.root.unknown_type": _report_unknown_volume_type,
        "etcd.volume.unknown_type": _report_unknown_volume_type,
        "nodes.pools[].root.unknown_type": _report_unknown_volume_type,
        "storage.unknown_volume_type": _report_unknown_volume_type,
        "upgrades.strategy": only_when(
            lambda strategy: strategy != UpgradeStrategy.IN_PLACE,
            not_expressible(
                "to upgrade, export a second cluster with a different name, then shift traffic "
                "to it"
            ),
        ),
        "mesh.kind": assess_mesh,
        "mesh.mode": assess_istio_setting,
        "mesh.install": assess_istio_setting,
        "platform.gitops": lambda field: (
            INFORMS
            if field.value == "none"
            else not_expressible(
                f"install the GitOps controller ({field.value}) after the cluster is created"
            )
        ),
        "platform.serverless": manual_install_verdict("the serverless platform"),
        "platform.delivery": manual_install_verdict("progressive delivery"),
        "platform.backup_provider": INFORMS,
        "platform.backup_tool": only_when(
            bool, not_expressible("set up Velero or AWS Backup after the cluster is created")
        ),
    }


def _protection_coverage() -> CoverageTable:
    """Return the manual steps for the protections. The bundle reports those that it sets up."""
    return {
        "observability.log_encryption": _report_log_encryption,
        "load_balancing.access_logs": only_when(
            bool,
            not_expressible(
                "enable access logs on each load balancer, with an S3 bucket that uses SSE-S3; an "
                "NLB logs only its TLS listeners"
            ),
        ),
        "load_balancing.deletion_protection": only_when(
            bool,
            not_expressible(
                "enable deletion protection on each ALB and NLB, and disable it before the teardown"
            ),
        ),
        # They configure add-ons, which report them. Without those they have nothing to act on.
        **dict.fromkeys(NEW_INGRESS_DEFAULTS, INFORMS),
        "load_balancing.waf": only_when(
            lambda mode: mode != WafMode.NONE,
            not_expressible("create a regional AWS WAF web ACL, and attach it to an ALB"),
        ),
    }


def _report_log_encryption(field: Field) -> Verdict:
    design = field.owners[0]
    assert isinstance(design, Design)
    if not list_encrypted_log_groups(design):
        return INFORMS
    return not_expressible(
        "create a customer managed KMS key, and run aws logs associate-kms-key for each log group"
    )


def _report_secrets_delivery(field: Field) -> Verdict:
    if field.value == SecretsDelivery.KUBERNETES:
        return INFORMS
    return install_with_helm(f"the secrets integration ({field.value})")


def _report_unknown_volume_type(field: Field) -> Verdict:
    if field.value is None:
        return INFORMS
    return not_expressible(
        "the volume type could not be read from the imported file; set it in the exported files"
    )


def volume_throughput_verdict(field: Field, target: str) -> Verdict:
    """Return the verdict for a volume's throughput, which is exported only for gp3."""
    volume = field.owners[-1]
    assert isinstance(volume, Volume)
    if field.value is not None and volume.type == VolumeType.GP3A:
        return not_expressible(
            "the export omits this value, because it sets throughput for gp3 volumes only"
        )
    if field.value is None or volume.type != VolumeType.GP3:
        return INFORMS
    return expressed(target)


def only_for_exported_pools(entry: Verdict | VerdictFunction) -> VerdictFunction:
    """Apply ``entry`` only to exportable node groups. The ``kind`` field reports skipped ones."""

    def assessor(field: Field) -> Verdict:
        if not can_join_self_managed_cluster(pool_of(field)):
            return INFORMS
        return entry if isinstance(entry, Verdict) else entry(field)

    return assessor
