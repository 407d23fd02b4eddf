"""Read each MachineDeployment and MachinePool as a worker group."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, Final

from advisor.formats.capa.reading.context import CapaImportContext, get_object_spec
from advisor.formats.capa.reading.instances import (
    assume_if_template_missing,
    find_spot_request,
    infer_architecture,
    read_instance_settings,
    read_launch_template,
    read_managed_group_instances,
)
from advisor.formats.import_result import Place, ValueOrigin
from advisor.formats.importing.node_groups import (
    ImportedNodeGroup,
)
from advisor.formats.kubeadm.registration import read_node_group_fields
from advisor.formats.kubeadm.settings import get_component_flag, parse_kubernetes_version
from advisor.formats.reader_context import DocumentView, SourcedValue
from advisor.model.vocabulary import (
    ContainerRuntime,
    PoolKind,
    TaintEffect,
)
from advisor.versions import minor_version


def read_bootstrap_config(bootstrap: DocumentView) -> dict[str, SourcedValue]:
    """Read node settings from a bootstrap config.

    kubeadm uses ``nodeRegistration``, EKSConfig a mapping of kubelet flags, and nodeadm a list of
    flags.
    """
    spec = bootstrap.get("spec")
    if (bootstrap.get("kind").text() or "").endswith("Template"):
        spec = spec.get("template", "spec")
    registration, kubelet = spec.get("joinConfiguration", "nodeRegistration"), spec.get("kubelet")
    registration.get("name")
    get_component_flag(registration, "cloud-provider", "kubeletExtraArgs")
    stated = next(
        (
            each
            for each in (registration, _convert_flags_to_registration(kubelet.get("flags")))
            if each.mapping()
        ),
        spec,
    )
    found = read_node_group_fields(stated, kubelet.get("config"))
    runtime = spec.get("containerRuntime")
    if runtime.word() in ("dockerd", "docker"):
        found["runtime"] = SourcedValue(
            ContainerRuntime.DOCKER.value, ValueOrigin.READ, runtime.place
        )
    return found


def _convert_flags_to_registration(listed: DocumentView) -> DocumentView:
    """Convert a list of flags to ``nodeRegistration`` form, keeping the list's position."""
    pairs = [text.removeprefix("--").partition("=") for text in listed.texts()]
    flags = {"kubeletExtraArgs": {name: value for name, _, value in pairs}} if pairs else None
    return DocumentView(flags, listed.place, set())


_LIMIT: Final = "cluster.x-k8s.io/cluster-api-autoscaler-node-group-{}-size"
_EFFECTS: Final = {
    "no-schedule": TaintEffect.NO_SCHEDULE,
    "prefer-no-schedule": TaintEffect.PREFER_NO_SCHEDULE,
    "no-execute": TaintEffect.NO_EXECUTE,
}


@dataclass(frozen=True, slots=True)
class CapaWorkerGroup:
    """A MachineDeployment or MachinePool with the objects that it references."""

    object: DocumentView
    machines: DocumentView
    """The AWSMachineTemplate, AWSMachinePool or AWSManagedMachinePool."""
    bootstrap: DocumentView
    pool: ImportedNodeGroup

    @property
    def place(self) -> Place:
        """The object's position in the files."""
        return self.object.place


def read_worker_groups(case: CapaImportContext) -> list[CapaWorkerGroup]:
    """Read each MachineDeployment and MachinePool as a separate node group, in file order."""
    return [
        _read_worker_group(case, each)
        for each in case.objects.filter_by_kind("MachineDeployment", "MachinePool")
        if each.get("spec").mapping()
    ]


def _read_worker_group(case: CapaImportContext, view: DocumentView) -> CapaWorkerGroup:
    inner = view.get("spec", "template", "spec")
    machines = case.objects.resolve_reference(inner.get("infrastructureRef"))
    bootstrap = case.objects.resolve_reference(inner.get("bootstrap", "configRef"))
    inner.get("bootstrap", "dataSecretName")
    for key in ("clusterName", "selector", "failureDomains"):
        view.get("spec", key).mark_all_read()
    inner.get("clusterName")
    reference = inner.get("infrastructureRef")
    if (reference.get("kind").text() or "").startswith("AWSManaged"):
        pool = _read_managed_machine_pool(case, view, get_object_spec(machines))
    elif view.get("kind").text() == "MachinePool":
        pool = _read_aws_machine_pool(case, view, get_object_spec(machines))
    else:
        pool = _read_machine_deployment(case, view, machines.get("spec", "template", "spec"))
    own = {"kind", "desired"}
    if pool.kind is PoolKind.MACHINE_DEPLOYMENT:
        own |= {"min", "max"}
    told = {path: found for path, found in pool.fields.items() if path not in own}
    pool.fields |= assume_if_template_missing(reference, machines, told)
    pool.fields |= {
        key: found
        for key, found in read_bootstrap_config(bootstrap).items()
        if key not in pool.fields
    }
    _read_kubelet_version(case, pool, inner.get("version"))
    return CapaWorkerGroup(view, machines, bootstrap, pool)


def _create_pool(
    case: CapaImportContext,
    view: DocumentView,
    kind: PoolKind,
    zones: SourcedValue,
    sizes: dict[str, SourcedValue],
    *,
    spot: bool,
) -> ImportedNodeGroup:
    pool = ImportedNodeGroup(
        strip_cluster_prefix(case, view),
        kind,
        view.place,
        list(zones.value),
        (sizes["min"].value, sizes["desired"].value, sizes["max"].value),
        spot,
    )
    pool.fields["kind"] = SourcedValue(kind.value, ValueOrigin.READ, view.get("kind").place)
    pool.fields["zones"] = zones
    pool.fields |= sizes
    return pool


def strip_cluster_prefix(case: CapaImportContext, view: DocumentView) -> str:
    """Return an object's name without the cluster name prefix."""
    cluster = case.objects.cluster.get("metadata", "name").text() or ""
    name = view.get("metadata", "name").text() or ""
    return name.removeprefix(f"{cluster}-") or name


def _read_kubelet_version(
    case: CapaImportContext, pool: ImportedNodeGroup, view: DocumentView
) -> None:
    """Record the kubelet version if it differs from the cluster's."""
    stated = parse_kubernetes_version(view)
    if stated and case.managed:
        stated = minor_version(stated)
    if stated and stated != case.record.tree["kubernetes"]["version"]:
        pool.fields["kubernetes_version"] = SourcedValue(stated, ValueOrigin.READ, view.place)


# Sizes


def _read_group_sizes(
    case: CapaImportContext,
    view: DocumentView,
    least: DocumentView,
    most: DocumentView,
    bounds: tuple[int, int] | None,
) -> dict[str, SourcedValue]:
    """Read the min, desired and max sizes. ``bounds`` are the defaults; None means replicas."""
    replicas = view.get("spec", "replicas")
    wanted = case.resolve_value(replicas, replicas.whole(), 1, "the default is 1 replica")
    if least.value is None and most.value is None and bounds is None:
        reason = "no autoscaler annotations, so the size is fixed at spec.replicas"
        fixed = SourcedValue(wanted.value, ValueOrigin.INFERRED, replicas.place, reason)
        return {"min": fixed, "desired": wanted, "max": fixed}
    low, high = bounds or (wanted.value, wanted.value)
    found = {
        "min": _read_size_limit(case, least, low),
        "desired": wanted,
        "max": _read_size_limit(case, most, high),
    }
    if replicas.value is None and replicas.place not in case.blanks:
        reason = "replicas is not set, so the minimum size applies"
        found["desired"] = SourcedValue(
            found["min"].value, ValueOrigin.DEFAULTED, view.place, reason
        )
    return found


def _read_size_limit(case: CapaImportContext, view: DocumentView, absent: int) -> SourcedValue:
    text = view.text() or ""
    stated = int(text) if text.isdecimal() and len(text) < 9 else None
    return case.resolve_value(view, stated, absent, f"the default is {absent}")


def get_autoscaler_size_annotation(view: DocumentView, limit: str) -> DocumentView:
    """Return the Cluster Autoscaler annotation for the ``min`` or ``max`` size."""
    return view.get("metadata", "annotations", _LIMIT.format(limit))


# Availability Zones


def _read_group_zones(case: CapaImportContext, *views: DocumentView) -> SourcedValue | None:
    """Return the AZs from the first of ``views`` that lists AZ names or subnets."""
    for view in views:
        stated = [each.word() or each.get("id").word() for each in view.items()]
        found = [case.ground.subnets.get(text, text) for text in stated if text]
        listed = [zone for zone in dict.fromkeys(found) if zone[:-1] == case.ground.region]
        if listed:
            return SourcedValue(listed, ValueOrigin.READ, view.place)
        if blank := next(filter(None, (case.blanks.get(each.place) for each in view.items())), ""):
            first = case.ground.private[0]
            why = f"{blank}; assuming {first}"
            return SourcedValue([first], ValueOrigin.ASSUMED, view.place, why)
    return None


def _default_to_all_zones(case: CapaImportContext, view: DocumentView) -> SourcedValue:
    zones = list(dict.fromkeys(case.ground.private)) or list(case.ground.zones)
    reason = "no AZ is set, so the group spans all private subnets"
    return SourcedValue(zones, ValueOrigin.DEFAULTED, view.place, reason)


# The three kinds of groups


def _read_machine_deployment(
    case: CapaImportContext, view: DocumentView, machine: DocumentView
) -> ImportedNodeGroup:
    """Read a MachineDeployment, whose nodes all run in one AZ."""
    inner = view.get("spec", "template", "spec")
    domain, subnet = inner.get("failureDomain"), machine.get("subnet", "id")
    public = machine.get("publicIP")
    first = case.ground.private[0]
    reason = "failureDomain is not set, so CAPA places all nodes in the first private subnet"
    stated = domain.word() or case.ground.subnets.get(subnet.word() or "")
    zones = case.resolve_value(domain, [stated] if stated else None, [first], reason)
    if zones.how is ValueOrigin.DEFAULTED:
        # Report the implicit AZ as inferred, because all of the group's nodes depend on it.
        zones = SourcedValue(zones.value, ValueOrigin.INFERRED, inner.place, reason)
    spot = find_spot_request(machine)
    sizes = _read_group_sizes(
        case,
        view,
        get_autoscaler_size_annotation(view, "min"),
        get_autoscaler_size_annotation(view, "max"),
        None,
    )
    pool = _create_pool(
        case, view, PoolKind.MACHINE_DEPLOYMENT, zones, sizes, spot=spot is not None
    )
    pool.fields |= read_instance_settings(case, machine)
    pool.fields["public_ip"] = case.resolve_value(
        public, public.flag(), False, "no public IP address by default"
    )
    pool.fields["spot_percent"] = _read_spot_percent(spot, machine)
    pool.fields["az_rebalance"] = SourcedValue(
        False, ValueOrigin.INFERRED, view.place, "a MachineDeployment has no Auto Scaling group"
    )
    pool.fields |= _read_rolling_update(view)
    return pool


def _read_spot_percent(spot: DocumentView | None, machine: DocumentView) -> SourcedValue:
    if spot is not None:
        return SourcedValue(100, ValueOrigin.READ, spot.place)
    return SourcedValue(0, ValueOrigin.DEFAULTED, machine.place, "On-Demand by default")


def _read_rolling_update(view: DocumentView) -> dict[str, SourcedValue]:
    """Read a MachineDeployment's rolling update settings, which v1beta2 moved to ``rollout``."""
    spec = view.get("spec")
    strategy = spec.get("rollout", "strategy") if spec.has("rollout") else spec.get("strategy")
    strategy.get("type")
    update = strategy.get("rollingUpdate")
    most, missing = update.get("maxSurge"), update.get("maxUnavailable")
    found = {}
    if most.whole() is not None:
        found["rollout.max_surge"] = SourcedValue(most.whole(), ValueOrigin.READ, most.place)
    percent = (missing.text() or "").removesuffix("%")
    if missing.whole() is not None:
        found["rollout.max_unavailable"] = SourcedValue(
            missing.whole(), ValueOrigin.READ, missing.place
        )
    elif percent.isdecimal() and len(percent) < 4:
        found["rollout.max_unavailable_percent"] = SourcedValue(
            int(percent), ValueOrigin.READ, missing.place
        )
    return found


def _read_aws_machine_pool(
    case: CapaImportContext, view: DocumentView, spec: DocumentView
) -> ImportedNodeGroup:
    """Read a self-managed Auto Scaling group (AWSMachinePool)."""
    template = spec.get("awsLaunchTemplate")
    zones = _read_group_zones(
        case, spec.get("subnets"), spec.get("availabilityZones"), view.get("spec", "failureDomains")
    )
    sizes = _read_group_sizes(case, view, spec.get("minSize"), spec.get("maxSize"), (1, 1))
    pool = _create_pool(
        case,
        view,
        PoolKind.MACHINE_POOL,
        zones or _default_to_all_zones(case, view),
        sizes,
        spot=False,
    )
    pool.fields |= read_launch_template(case, template)
    pool.fields["public_ip"] = _read_subnet_type(spec)
    pool.fields |= _read_mixed_instances_policy(case, spec, template)
    spec.get("capacityRebalance")
    stopped = spec.get("suspendProcesses", "processes", "azRebalance")
    if spec.get("suspendProcesses", "all").flag() is True:
        stopped = spec.get("suspendProcesses", "all")
    reason = "Auto Scaling rebalances across AZs by default"
    word = None if stopped.flag() is None else not stopped.flag()
    pool.fields["az_rebalance"] = case.resolve_value(stopped, word, True, reason)
    healthy = spec.get("refreshPreferences", "minHealthyPercentage")
    if healthy.whole() is not None:
        missing = max(0, 100 - (healthy.whole() or 0))
        reason = "100% minus minHealthyPercentage"
        pool.fields["rollout.max_unavailable_percent"] = SourcedValue(
            missing, ValueOrigin.INFERRED, healthy.place, reason
        )
    return pool


def _read_subnet_type(spec: DocumentView) -> SourcedValue:
    side = spec.get("availabilityZoneSubnetType")
    reason = "private subnets by default"
    if side.word() in ("public", "private"):
        return SourcedValue(side.word() == "public", ValueOrigin.READ, side.place)
    return SourcedValue(False, ValueOrigin.DEFAULTED, side.place, reason)


def _read_mixed_instances_policy(
    case: CapaImportContext, spec: DocumentView, template: DocumentView
) -> dict[str, SourcedValue]:
    """Read the instance types and the Spot share of an Auto Scaling group."""
    policy = spec.get("mixedInstancesPolicy")
    overrides, stated = policy.get("overrides"), policy.get("instancesDistribution")
    names = [text for each in overrides.items() if (text := each.get("instanceType").word())]
    found = {}
    if names:
        found["instance_types"] = SourcedValue(
            list(dict.fromkeys(names)), ValueOrigin.READ, overrides.place
        )
        found |= infer_architecture(case, found["instance_types"])
    share, base = (
        stated.get(key) for key in ("onDemandPercentageAboveBaseCapacity", "onDemandBaseCapacity")
    )
    spot = find_spot_request(template)
    if spot is not None:
        found["spot_percent"] = SourcedValue(100, ValueOrigin.READ, spot.place)
    else:
        percent = share.whole()
        word = None if percent is None else 100 - min(max(percent, 0), 100)
        found["spot_percent"] = case.resolve_value(share, word, 0, "On-Demand by default")
    if base.whole():
        found["on_demand_base"] = SourcedValue(base.whole(), ValueOrigin.READ, base.place)
    for key in ("onDemandAllocationStrategy", "spotAllocationStrategy"):
        stated.get(key)
    return found


def _read_managed_machine_pool(
    case: CapaImportContext, view: DocumentView, spec: DocumentView
) -> ImportedNodeGroup:
    """Read an EKS managed node group (AWSManagedMachinePool)."""
    zones = _read_group_zones(
        case,
        spec.get("subnetIDs"),
        spec.get("availabilityZones"),
        view.get("spec", "failureDomains"),
    )
    scaling = spec.get("scaling")
    limits = case.catalog.limit
    bounds = limits("eks.nodegroup_min").integer, limits("eks.nodegroup_max").integer
    sizes = _read_group_sizes(case, view, scaling.get("minSize"), scaling.get("maxSize"), bounds)
    if sizes["max"].how is ValueOrigin.DEFAULTED:
        most = max(sizes["max"].value, sizes["desired"].value)
        sizes["max"] = SourcedValue(
            most,
            ValueOrigin.DEFAULTED,
            sizes["max"].place,
            "the EKS default maximum, or replicas if higher",
        )
    capacity = spec.get("capacityType")
    spot = capacity.word() == "spot"
    pool = _create_pool(
        case,
        view,
        PoolKind.MANAGED_NODE_GROUP,
        zones or _default_to_all_zones(case, view),
        sizes,
        spot=spot,
    )
    pool.fields |= read_managed_group_instances(case, spec)
    pool.fields["public_ip"] = _read_subnet_type(spec)
    word = None
    if capacity.word():
        word = 100 if spot else 0
    pool.fields["spot_percent"] = case.resolve_value(capacity, word, 0, "On-Demand by default")
    labels = spec.get("labels")
    if kept := labels.text_entries():
        pool.fields["labels"] = SourcedValue(kept, ValueOrigin.READ, labels.place)
    if taints := [*_read_taints(spec.get("taints"))]:
        pool.fields["taints"] = SourcedValue(taints, ValueOrigin.READ, spec.get("taints").place)
    for path, key in (
        ("rollout.max_unavailable", "maxUnavailable"),
        ("rollout.max_unavailable_percent", "maxUnavailablePercentage"),
    ):
        part = spec.get("updateConfig", key)
        if part.whole() is not None:
            pool.fields[path] = SourcedValue(part.whole(), ValueOrigin.READ, part.place)
    spec.get("eksNodegroupName")
    return pool


def _read_taints(listed: DocumentView) -> Iterator[dict[str, Any]]:
    for each in listed.items():
        key, effect = each.get("key").word(), _EFFECTS.get(each.get("effect").word() or "")
        if key and effect:
            if value := each.get("value").word():
                yield {"key": key, "value": value, "effect": effect.value}
            else:
                yield {"key": key, "effect": effect.value}
