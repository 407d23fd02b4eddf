"""Checks NodePools against their node classes, the installed controller and the instance types."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from pydantic import ValidationError

from advisor.catalog.limits import InstanceType
from advisor.errors import DocumentError
from advisor.formats.objects.fields import (
    as_mapping,
    as_text,
    get_list,
    get_mappings,
    has_unknown,
    is_unknown,
)
from advisor.formats.objects.inventory import KubernetesObject
from advisor.formats.objects.kept_fields import AUTO_MODE_GROUP
from advisor.formats.workloads.node_pools import CAPACITY_TYPE_LABEL, NodePoolSpec, read_node_pool
from advisor.in_cluster.checks.facts import load_object_facts
from advisor.in_cluster.checks.karpenter_schema import (
    MAYBE_NEWER_FIELD,
    POOL_SPEC,
    iter_schema_faults,
)
from advisor.in_cluster.checks.node_classes import (
    check_node_class,
    get_ami_family,
    list_ami_architectures,
)
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.problems import Problem, quote, report
from advisor.in_cluster.software import KARPENTER
from advisor.plan.nodes.device_plugins import (
    PLUGINS_BY_ACCELERATOR,
    DevicePlugin,
    identify_plugins,
    is_plugin_declared,
)
from advisor.versions import parse_version

_REQUIREMENTS: Final = (*POOL_SPEC, "requirements")
_REFERENCE: Final = (*POOL_SPEC, "nodeClassRef")
_SERVED_RELEASES: Final = {
    "v1alpha1": ((0, 0), (0, 32)),
    "v1alpha5": ((0, 0), (0, 32)),
    "v1beta1": ((0, 32), (1, 0)),
    "v1": ((1, 0), (99, 0)),
}
"""The first and last Karpenter release whose controller uses each API version."""
_VALUES: Final = {
    CAPACITY_TYPE_LABEL: ("spot", "on-demand", "reserved"),
    "kubernetes.io/arch": ("amd64", "arm64"),
    "kubernetes.io/os": ("linux", "windows"),
}
_BUILT_IN_CLASS: Final = "default"
_MAX_AUTO_MODE_HOURS: Final = 21 * 24


def check_node_pools(cluster: JoinedCluster) -> Iterator[Problem]:
    """Yield the reasons for which Karpenter or Auto Mode launches no usable node."""
    kinds = ("NodePool", "EC2NodeClass", "Provisioner", "AWSNodeTemplate")
    for one in cluster.list_exact(*kinds):
        yield from _check_api_version(cluster, one)
        if one.api_version.endswith("/v1") and one.kind in kinds[:2]:
            for field, fault, remedy in iter_schema_faults(one):
                is_proven = remedy != MAYBE_NEWER_FIELD
                yield report("K8S-040", one, field, f"{fault}.", remedy, is_proven=is_proven)
    for pool in cluster.list_exact("NodePool"):
        yield from _check_node_class_reference(cluster, pool)
        label_problems = list(_check_labels(pool))
        yield from label_problems
        if not any(each.check == "K8S-043" for each in label_problems):
            yield from _check_offers(cluster, pool)
        yield from _check_disruption(pool)
    for node_class in cluster.list_exact("EC2NodeClass", "NodeClass"):
        yield from check_node_class(cluster, node_class)


def _is_auto_mode(pool: KubernetesObject) -> bool:
    return bool(pool.get(*_REFERENCE, "group") == AUTO_MODE_GROUP)


def _check_api_version(cluster: JoinedCluster, one: KubernetesObject) -> Iterator[Problem]:
    version = one.api_version.rpartition("/")[2]
    installed = cluster.design.autoscaling.karpenter.version
    if version not in _SERVED_RELEASES or _is_auto_mode(one):
        return
    first, last = _SERVED_RELEASES[version]
    release = parse_version(installed)[:2] if installed else None
    # No release with the old APIs supports these Kubernetes versions.
    needs_v1 = (cluster.version or (0, 0)) >= (1, 32) and version != "v1"
    if release is not None and not first <= release <= last:
        fault = f"which Karpenter {installed} does not serve"
    elif release is None and needs_v1:
        fault = "which no Karpenter release for this Kubernetes version serves"
    else:
        return
    remedy = (
        "Upgrade Karpenter and its CRDs."
        if version == "v1"
        else "Convert it to a v1 NodePool or EC2NodeClass."
    )
    is_proven = release is not None and one.is_applied
    yield report(
        "K8S-041",
        one,
        ("apiVersion",),
        f"uses {one.api_version}, {fault}.",
        remedy,
        is_proven=is_proven,
    )


def _read_reference(pool: KubernetesObject) -> tuple[str, str, str]:
    """Return the group, kind and name of a NodePool's node class."""
    group, kind, name = (pool.get_text(*_REFERENCE, key) for key in ("group", "kind", "name"))
    is_v1 = pool.api_version.endswith("/v1")  # older versions need only the name
    return (group, kind, name) if is_v1 else ("karpenter.k8s.aws", "EC2NodeClass", name)


def _check_node_class_reference(
    cluster: JoinedCluster, pool: KubernetesObject
) -> Iterator[Problem]:
    group, kind, name = _read_reference(pool)
    expected = {AUTO_MODE_GROUP: "NodeClass", "karpenter.k8s.aws": "EC2NodeClass"}
    if not (group and kind and name) or has_unknown([group, kind]) or "/" in group:
        return
    is_proven = False
    if expected.get(group) != kind:
        fault, is_proven = (
            f"refers to the kind {quote(kind)} in the group {quote(group)}, which does not exist",
            True,
        )
        remedy = (
            "Use EC2NodeClass in karpenter.k8s.aws, or for Auto Mode NodeClass in "
            f"{AUTO_MODE_GROUP}."
        )
        if not {kind, group} & {*expected, *expected.values()}:  # another cloud provider
            return
    elif group == AUTO_MODE_GROUP and cluster.has_auto_mode() is False:
        fault, is_proven = (
            "refers to a NodeClass of EKS Auto Mode, which the cluster does not have",
            pool.is_applied,
        )
        remedy = "Enable Auto Mode, or refer to an EC2NodeClass in the group karpenter.k8s.aws."
    elif group != AUTO_MODE_GROUP and cluster.has_auto_mode() and cluster.seems_to_lack(KARPENTER):
        fault = "refers to an EC2NodeClass, which Auto Mode does not read"
        remedy = f"Refer to a NodeClass in the group {AUTO_MODE_GROUP}."
    elif is_unknown(name) or cluster.may_have(kind, name) or not cluster.seems_complete:
        return
    elif group == AUTO_MODE_GROUP and name == _BUILT_IN_CLASS:
        if cluster.declared.auto_mode_node_pools != ():
            return
        fault = 'refers to the NodeClass "default", which EKS creates only with a built-in NodePool'
        remedy = (
            "Enable the built-in NodePool `system`, or create a NodeClass and its access entry."
        )
    elif others := cluster.list_all(kind):
        fault = f"refers to {kind} {quote(name)}, but the input has only {quote(others[0].name)}"
        remedy = f"Correct `nodeClassRef.name`, or create the {kind}."
    else:
        return
    yield report("K8S-044", pool, _REFERENCE, f"{fault}.", remedy, is_proven=is_proven)


def _check_labels(pool: KubernetesObject) -> Iterator[Problem]:
    if is_unknown(pool.get(*_REFERENCE, "group")):
        return
    is_auto_mode = _is_auto_mode(pool)
    domain = AUTO_MODE_GROUP if is_auto_mode else "karpenter.k8s.aws"
    attributes = {each.rpartition("/")[2] for each in load_object_facts()["karpenter"]["labels"]}
    for i, requirement in enumerate(get_mappings(as_mapping(pool.get(*POOL_SPEC)), "requirements")):
        field, key = (*_REQUIREMENTS, i), as_text(requirement.get("key"))
        own_domain, _, attribute = key.rpartition("/")
        correct = {
            "capacity-type": CAPACITY_TYPE_LABEL,
            "capacityType": CAPACITY_TYPE_LABEL,
            "instance-type": "node.kubernetes.io/instance-type",
        }.get(attribute) or (f"{domain}/{attribute}" if attribute in attributes else key)
        is_reserved = own_domain.endswith(("kubernetes.io", "k8s.io", "k8s.aws", "amazonaws.com"))
        is_rejected = not is_auto_mode and own_domain == domain  # the schema reports it
        if (
            key not in (correct, "beta.kubernetes.io/instance-type")
            and is_reserved
            and not is_rejected
        ):
            fault = (
                f"requires {quote(key)}, which is not a label of "
                f"{'Auto Mode' if is_auto_mode else 'Karpenter'}, so it does not limit "
                "the instances."
            )
            yield report("K8S-042", pool, field, fault, f"Use `{correct}`.")
        values = get_list(requirement, "values")
        allowed = ("linux",) if is_auto_mode and key == "kubernetes.io/os" else _VALUES.get(key)
        if (
            allowed
            and values
            and requirement.get("operator") == "In"
            and not has_unknown(values)
            and not any(each in allowed for each in values)
        ):
            fault = f"requires {key} to be {quote(values[0])}, which no node has."
            yield report("K8S-043", pool, field, fault, f"Use {' or '.join(allowed)}.")


def _check_offers(cluster: JoinedCluster, pool: KubernetesObject) -> Iterator[Problem]:
    if has_unknown(pool.get(*_REQUIREMENTS)):
        return
    try:
        spec = read_node_pool(pool, None)
    except (DocumentError, ValidationError):
        return  # the schema check names the field
    region, zones = cluster.get_known("placement.region"), cluster.get_known("placement.zones")
    if region and zones and not any(map(spec.allows_zone, zones)):
        in_region = any(spec.allows_zone(region + letter) for letter in "abcdef")
        fault = f"allows none of the cluster's Availability Zones ({', '.join(zones)})."
        remedy = "List these AZs in `topology.kubernetes.io/zone`, or remove the requirement."
        yield report(
            "K8S-043",
            pool,
            _REQUIREMENTS,
            fault,
            remedy,
            is_proven=not in_region and pool.is_applied,
        )
    names = cluster.catalog.book(cluster.design.placement.region).priced_instance_types()
    known = [kind for name in names if (kind := cluster.catalog.instance_type(name))]
    offers = list(filter(spec.allows_type, known))
    if not offers:
        yield from _explain_no_offers(pool, spec, known)
        return
    offered = {"arm64" if kind.arch == "arm64" else "amd64" for kind in offers}
    node_class = cluster.find("EC2NodeClass", pool.get_text(*_REFERENCE, "name"))
    architectures = list_ami_architectures(node_class) if node_class else set()
    if node_class and architectures and architectures.isdisjoint(offered):
        fault = (
            f"allows only {min(offered)} instances, but {node_class.label} selects only "
            f"{min(architectures)} AMIs."
        )
        yield report(
            "K8S-043",
            pool,
            _REQUIREMENTS,
            fault,
            "Select an AMI for this architecture, or use an alias.",
        )
    if node_class:
        yield from _check_device_plugin(cluster, pool, node_class, offers)
    try:
        is_blocked = all(spec.count_max_nodes(kind) == 0 for kind in offers)
    except DocumentError:
        return
    if is_blocked and all(as_text(each) != "0" for each in spec.limits.values()):  # 0 disables it
        fault = "has limits that are below its smallest instance type, so it launches no node."
        remedy = "Raise `limits`. Memory needs a unit, such as `1000Gi`."
        yield report("K8S-043", pool, ("spec", "limits"), fault, remedy)


def _check_device_plugin(
    cluster: JoinedCluster,
    pool: KubernetesObject,
    node_class: KubernetesObject,
    offers: list[InstanceType],
) -> Iterator[Problem]:
    plugins = {PLUGINS_BY_ACCELERATOR.get(k.accelerator_kind) for k in offers}
    plugin = plugins.pop()
    if plugins or plugin is None or not cluster.seems_complete:
        return
    families = ("AL2", "AL2023") + (("Bottlerocket",) if plugin is DevicePlugin.NEURON else ())
    is_installed = plugin in identify_plugins(cluster.installations) or is_plugin_declared(
        plugin, cluster.design
    )
    if get_ami_family(node_class) in families and not is_installed:
        is_gpu = plugin is DevicePlugin.NVIDIA
        fault = (
            f"launches {'GPU' if is_gpu else 'Neuron'} nodes, but the input does not install a "
            f"device plugin. Karpenter waits for their {'GPUs' if is_gpu else 'devices'} to appear."
        )
        chart = plugin.value if is_gpu else "neuron-helm-chart"
        remedy = f"Install the {chart} chart, unless it is installed elsewhere."
        yield report("K8S-086", pool, _REQUIREMENTS, fault, remedy)


def _explain_no_offers(
    pool: KubernetesObject, spec: NodePoolSpec, known: list[InstanceType]
) -> Iterator[Problem]:
    """The catalog lacks some types, so only requirements that each match one prove a conflict."""
    matching = {
        each.key: any(map(spec._replace(requirements=(each,)).allows_type, known))
        for each in spec.requirements
    }
    unmatched = [key for key, matches in matching.items() if not matches]
    if unmatched:
        fault = f"requires values of {unmatched[0]} that no known instance type in the Region has."
        remedy = (
            "Check the values. A category is like `m`, a family like `m7i`, and a type like "
            "`m7i.large`."
        )
    else:
        needed = [
            each.key
            for each in spec.requirements
            if any(
                map(
                    spec._replace(
                        requirements=tuple(e for e in spec.requirements if e is not each)
                    ).allows_type,
                    known,
                )
            )
        ]
        subject = " and ".join(needed) if len(needed) > 1 else "its requirements"
        fault = f"allows no instance type, because none meets {subject} together."
        remedy = (
            "Relax one of the requirements. Graviton families need `kubernetes.io/arch: arm64`."
        )
    named = [
        e
        for e in spec.requirements
        if e.key.endswith(("-family", "-type")) and e.operator == "In" and "instance" in e.key
    ]
    names = {text for kind in known for text in (kind.name, kind.family)}
    is_proven = (
        not unmatched and bool(named) and all(value in names for e in named for value in e.values)
    )
    yield report("K8S-043", pool, _REQUIREMENTS, fault, remedy, is_proven=is_proven)


def _check_disruption(pool: KubernetesObject) -> Iterator[Problem]:
    for i, budget in enumerate(get_mappings(as_mapping(pool.get("spec", "disruption")), "budgets")):
        reasons = get_list(budget, "reasons")
        if (
            budget.get("nodes") in ("0", "0%")
            and not budget.get("schedule")
            and (not reasons or "Drifted" in reasons)
        ):
            fault = (
                "has a budget that always allows no disruption, so its nodes are not "
                "replaced after an upgrade or an AMI change."
            )
            remedy = (
                "Limit the budget with `schedule` and `duration`, or with `reasons: "
                "[Underutilized]`."
            )
            yield report("K8S-050", pool, ("spec", "disruption", "budgets", i), fault, remedy)
    expiry = pool.get_text(*POOL_SPEC, "expireAfter")
    hours = re.fullmatch(r"([0-9]{1,9})h", expiry)
    if _is_auto_mode(pool) and (
        expiry == "Never" or (hours and int(hours[1]) > _MAX_AUTO_MODE_HOURS)
    ):
        fault = f"sets expireAfter to {expiry}, but Auto Mode nodes live for at most 21 days."
        remedy = "Keep the sum of `expireAfter` and `terminationGracePeriod` at or below 504h."
        yield report("K8S-040", pool, (*POOL_SPEC, "expireAfter"), fault, remedy, is_proven=False)
