"""Checks claims against their StorageClasses, and those against the drivers in the cluster."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from advisor.formats.objects.fields import (
    InvalidFieldError,
    as_known_text,
    as_mapping,
    as_text,
    get_list,
    get_mapping,
    get_mappings,
    has_unknown,
    is_unknown,
    parse_quantity,
)
from advisor.formats.objects.inventory import KubernetesObject
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.problems import Problem, quote, report
from advisor.in_cluster.software import EBS_DRIVER, EFS_DRIVER, get_pod_spec
from advisor.in_cluster.volumes import (
    Claim,
    get_parameters,
    iter_claims,
    list_default_classes,
    may_bind_existing_volume,
)
from advisor.model.values.storage_classes import (
    AUTO_MODE_PROVISIONER,
    DEFAULT_CLASS_ANNOTATIONS,
    EBS_PROVISIONER,
    EBS_PROVISIONERS,
    EFS_PROVISIONER,
    EKS_CLASS,
)

_FIRST_VERSION_WITHOUT_DEFAULT_CLASS: Final = (1, 30)
_CLASS_VALUES: Final = ("defaultStorageClass", "storageClasses")
_EFS_HANDLE: Final = re.compile(
    r"(?:(?:efs|s3files):)?fs-[0-9a-z]+(?::[^:]*(?::(?:fsap-[0-9a-z]+)?)?)?"
)
_USE_AUTO_MODE_CLASS: Final = (
    f"Create a StorageClass with `provisioner: {AUTO_MODE_PROVISIONER}` and use it for new claims."
)


def check_storage(cluster: JoinedCluster) -> Iterator[Problem]:
    """Yield the problems of claims, volumes and the use of StorageClasses."""
    claims = list(iter_claims(cluster))
    for claim in claims:
        yield from _check_class_exists(cluster, claim)
        yield from _check_access_modes(claim)
        yield from _check_selector(claim)
        yield from _check_compute(cluster, claim)
        yield from _check_bound_volume(cluster, claim)
    defaults = list_default_classes(cluster)
    used = {claim.storage_class for claim in claims if claim.provisioner}
    for storage_class in cluster.list_exact("StorageClass"):
        yield from _check_driver(cluster, storage_class, is_used=storage_class in used)
        yield from _check_zones(cluster, storage_class)
        if storage_class in used or storage_class in defaults:
            yield from _check_binding_mode(cluster, storage_class)
    if len(defaults) > 1 and all(each.is_exact and each.is_applied for each in defaults):
        yield report(
            "K8S-006",
            defaults[1],
            ("metadata", "annotations"),
            f"is marked as the default, and so is {defaults[0].label}.",
            f"Remove `{DEFAULT_CLASS_ANNOTATIONS[0]}` from all classes but one.",
        )
    yield from _check_shared_claims(cluster, claims)
    for volume in cluster.list_exact("PersistentVolume"):
        yield from _check_volume(cluster, volume)


def _may_have_other_classes(cluster: JoinedCluster) -> bool:
    """Return whether an add-on or an unknown value can create a StorageClass."""
    drivers = (EBS_DRIVER, EFS_DRIVER)
    values = [addon.values for addon in cluster.declared.addons if addon.name in drivers]
    return (
        not cluster.is_eks
        or not cluster.declared.imported
        or not cluster.seems_complete
        or any(keys is None or any(k.startswith(_CLASS_VALUES) for k in keys) for keys in values)
        or any(
            not each.is_exact or is_unknown(each.name) or has_unknown(each.annotations)
            for each in cluster.list_all("StorageClass")
        )
    )


def _check_class_exists(cluster: JoinedCluster, claim: Claim) -> Iterator[Problem]:
    name = claim.class_name
    if name == "" or is_unknown(name) or claim.spec.get("volumeName") or claim.storage_class:
        return
    if may_bind_existing_volume(cluster, name) or _may_have_other_classes(cluster):
        return
    if name is None:
        is_recent = (cluster.version or (0, 0)) >= _FIRST_VERSION_WITHOUT_DEFAULT_CLASS
        if is_recent and not list_default_classes(cluster):
            yield report(
                "STO-002",
                claim.owner,
                claim.path,
                "requests a volume without a storageClassName, but the input has no default "
                "StorageClass. EKS creates none since 1.30, so the claim stays Pending.",
                "Set `storageClassName`, or annotate a StorageClass with "
                f'`{DEFAULT_CLASS_ANNOTATIONS[0]}: "true"`. If one exists, add it with --load.',
                is_proven=False,
            )
    elif name != EKS_CLASS and not cluster.may_have("StorageClass", name):
        yield report(
            "K8S-002",
            claim.owner,
            (*claim.path, "storageClassName"),
            f"requests StorageClass {quote(name)}, which the input does not define. EKS creates "
            f'only "{EKS_CLASS}".',
            "Create the StorageClass or correct the name. If it exists, add it with --load.",
        )


def _check_access_modes(claim: Claim) -> Iterator[Problem]:
    if claim.provisioner not in EBS_PROVISIONERS:
        return
    modes, mode = get_list(claim.spec, "accessModes"), claim.spec.get("volumeMode")
    kind = get_parameters(claim.storage_class).get("type", "") if claim.storage_class else ""
    is_multi_attach = (mode == "Block" or is_unknown(mode)) and (kind == "io2" or is_unknown(kind))
    shared = [
        e for e in modes if e == "ReadOnlyMany" or (e == "ReadWriteMany" and not is_multi_attach)
    ]
    if shared:
        yield report(
            "K8S-004",
            claim.owner,
            (*claim.path, "accessModes"),
            f"requests {shared[0]} from an EBS StorageClass, so no volume is created.",
            "Use ReadWriteOnce, or a StorageClass of the EFS CSI driver for shared files.",
            is_proven=claim.storage_class is not None,
        )


def _check_selector(claim: Claim) -> Iterator[Problem]:
    is_dynamic = claim.provisioner in (*EBS_PROVISIONERS, EFS_PROVISIONER)
    if is_dynamic and isinstance(claim.spec.get("selector"), dict):
        yield report(
            "K8S-013",
            claim.owner,
            (*claim.path, "selector"),
            "has a selector, so no volume is created for it, and the input has no "
            "PersistentVolume of its class.",
            "Remove `selector`, unless a matching PersistentVolume is created elsewhere.",
        )


def _check_compute(cluster: JoinedCluster, claim: Claim) -> Iterator[Problem]:
    field = (*claim.path, "storageClassName")
    if claim.provisioner in (*EBS_PROVISIONERS, EFS_PROVISIONER) and cluster.runs_on_fargate(
        claim.owner
    ):
        is_efs = claim.provisioner == EFS_PROVISIONER
        if not is_efs or not cluster.has_software(EFS_DRIVER) or len(cluster.compute_kinds) == 1:
            yield report(
                "K8S-008",
                claim.owner,
                field,
                f"requests {'a dynamically provisioned EFS' if is_efs else 'an EBS'} volume, but "
                "the pods of its namespace run on Fargate.",
                (
                    "Create a static PersistentVolume for an EFS file system, or run the "
                    "pods on nodes."
                ),
                is_proven=not is_efs and claim.owner.is_applied,
            )
    elif claim.provisioner and claim.storage_class is None and cluster.has_only_auto_mode:
        yield report(
            "K8S-003",
            claim.owner,
            field,
            f'requests StorageClass "{EKS_CLASS}", whose volumes Auto Mode does not provision.',
            _USE_AUTO_MODE_CLASS,
            is_proven=False,
        )


def _check_driver(
    cluster: JoinedCluster, storage_class: KubernetesObject, *, is_used: bool
) -> Iterator[Problem]:
    provisioner, is_proven = storage_class.get_text("provisioner"), False
    if provisioner == AUTO_MODE_PROVISIONER and cluster.has_auto_mode() is False:
        fault, is_proven = "but the cluster does not have EKS Auto Mode", is_used
        remedy = f"Set `provisioner: {EBS_PROVISIONER}` and install the EBS CSI driver."
    elif provisioner == AUTO_MODE_PROVISIONER:
        has_other_nodes = cluster.compute_kinds - {"auto-mode", "fargate"}
        if not is_used or not has_other_nodes or storage_class.get("allowedTopologies"):
            return
        fault = "whose volumes do not attach to the cluster's other nodes"
        remedy = "Limit it to `eks.amazonaws.com/compute-type: auto` with `allowedTopologies`."
    elif provisioner in EBS_PROVISIONERS and cluster.has_only_auto_mode:
        is_unused = not is_used and storage_class not in list_default_classes(cluster)
        if is_unused and storage_class.name == EKS_CLASS:
            return
        fault = "whose volumes do not attach to Auto Mode nodes"
        remedy, is_proven = _USE_AUTO_MODE_CLASS, is_used and not cluster.has_software(EBS_DRIVER)
    elif provisioner == EFS_PROVISIONER and cluster.seems_to_lack(EFS_DRIVER):
        if not storage_class.get("parameters"):  # it only groups static volumes
            return
        fault = "but the input does not install the EFS CSI driver"
        remedy = f"Add the {EFS_DRIVER} add-on with an IAM role, unless it is installed elsewhere."
    elif provisioner not in (*EBS_PROVISIONERS, EFS_PROVISIONER) and re.fullmatch(
        r"(?:kubernetes\.io/)?(?:aws[-.])?e[bf]s[-.]csi[\w.-]*|(?:aws-ebs|kubernetes\.io/(?:aws-efs|ebs))",
        provisioner,
    ):
        fault = "which no AWS driver registers"
        remedy = (
            f"Use {EBS_PROVISIONER}, {EFS_PROVISIONER} or, for Auto Mode, {AUTO_MODE_PROVISIONER}."
        )
    else:
        return
    yield report(
        "K8S-003",
        storage_class,
        ("provisioner",),
        f"uses the provisioner {provisioner}, {fault}.",
        remedy,
        is_proven=is_proven and storage_class.is_applied,
    )


def _check_binding_mode(
    cluster: JoinedCluster, storage_class: KubernetesObject
) -> Iterator[Problem]:
    zones = cluster.get_known("placement.zones") or ()
    is_immediate = (storage_class.get("volumeBindingMode") or "Immediate") == "Immediate"
    is_ebs = storage_class.get("provisioner") in EBS_PROVISIONERS
    is_pinned = storage_class.get("allowedTopologies") or "zone" in get_parameters(storage_class)
    # EKS needs subnets in two AZs, even if their names are unknown.
    if (
        is_immediate
        and is_ebs
        and not is_pinned
        and (len(zones) > 1 or (cluster.is_eks and not zones))
    ):
        yield report(
            "STO-001",
            storage_class,
            ("volumeBindingMode",),
            "binds volumes immediately, so each is created in an Availability Zone before its pod "
            "is scheduled.",
            "Set `volumeBindingMode: WaitForFirstConsumer`. The field is immutable, so delete and "
            "recreate the StorageClass. Existing volumes are not affected.",
        )


def _check_zones(cluster: JoinedCluster, storage_class: KubernetesObject) -> Iterator[Problem]:
    region = cluster.get_known("placement.region")
    zones = cluster.get_known("placement.zones")
    terms = get_mappings(storage_class.body, "allowedTopologies")
    expressions = [e for term in terms for e in get_mappings(term, "matchLabelExpressions")]
    allowed = [
        as_text(value)
        for each in expressions
        if as_text(each.get("key")).endswith("/zone")
        for value in get_list(each, "values")
    ]
    if region and zones and allowed and not has_unknown(terms) and set(allowed).isdisjoint(zones):
        yield report(
            "K8S-007",
            storage_class,
            ("allowedTopologies",),
            (
                f"allows only {', '.join(map(quote, allowed[:5]))}, but the cluster is in "
                f"{', '.join(zones)}."
            ),
            "List the cluster's Availability Zones, or remove `allowedTopologies`.",
        )


def _check_shared_claims(cluster: JoinedCluster, claims: list[Claim]) -> Iterator[Problem]:
    single_node = {
        claim.owner
        for claim in claims
        if claim.provisioner in EBS_PROVISIONERS
        and claim.spec.get("accessModes") == ["ReadWriteOnce"]
    }
    for workload in cluster.list_exact("Deployment", "DaemonSet", "StatefulSet"):
        replicas = workload.get("spec", "replicas")
        if workload.kind != "DaemonSet" and not (type(replicas) is int and replicas > 1):
            continue
        for i, volume in enumerate(get_mappings(get_pod_spec(workload), "volumes")):
            name = as_text(get_mapping(volume, "persistentVolumeClaim").get("claimName"))
            if cluster.find("PersistentVolumeClaim", name, workload) in single_node:
                yield report(
                    "K8S-009",
                    workload,
                    ("spec", "template", "spec", "volumes", i),
                    f"mounts the EBS claim {quote(name)} in several pods. Those on other nodes "
                    "fail with a Multi-Attach error.",
                    "Use a StatefulSet with `volumeClaimTemplates`, or EFS for shared files.",
                )


def _check_bound_volume(cluster: JoinedCluster, claim: Claim) -> Iterator[Problem]:
    volume = cluster.find("PersistentVolume", as_text(claim.spec.get("volumeName")))
    if volume is None or has_unknown([claim.spec, {**volume.spec, "csi": None}]):
        return
    own_class = volume.get_text("spec", "storageClassName")
    default = claim.storage_class.name if claim.storage_class else None
    requested = default if claim.class_name is None else claim.class_name
    missing = [
        e
        for e in get_list(claim.spec, "accessModes")
        if e not in get_list(volume.spec, "accessModes")
    ]
    if requested is not None and requested != own_class:
        fault = f"has StorageClass {quote(own_class)} instead of {quote(requested)}"
    elif missing:
        fault = f"does not offer {quote(missing[0])}"
    elif _is_larger(
        get_mapping(claim.spec, "resources", "requests"), get_mapping(volume.spec, "capacity")
    ):
        fault = "is smaller than the request"
    else:
        return
    yield report(
        "K8S-010",
        claim.owner,
        (*claim.path, "volumeName"),
        f"names {volume.label}, which {fault}.",
        "Give both the same `storageClassName` and access modes, and request at most the capacity.",
        is_proven=claim.class_name is not None,
    )


def _is_larger(requests: dict[str, object], capacity: dict[str, object]) -> bool:
    try:
        return parse_quantity(requests.get("storage")) > parse_quantity(capacity.get("storage"))
    except InvalidFieldError:
        return False


def _check_volume(cluster: JoinedCluster, volume: KubernetesObject) -> Iterator[Problem]:
    source = as_mapping(volume.get("spec", "csi"))
    driver, handle = source.get("driver"), as_known_text(source.get("volumeHandle"))
    if driver == EFS_PROVISIONER and handle and not _EFS_HANDLE.fullmatch(handle):
        yield report(
            "K8S-011",
            volume,
            ("spec", "csi", "volumeHandle"),
            f"has the volumeHandle {quote(handle)}, which the EFS CSI driver rejects.",
            "Use `fs-ID`, `fs-ID:/path` or, with an access point, `fs-ID::fsap-ID`.",
        )
    elif driver == EFS_PROVISIONER:
        if cluster.seems_to_lack(EFS_DRIVER) and "fargate" not in cluster.compute_kinds:
            yield report(
                "K8S-003",
                volume,
                ("spec", "csi", "driver"),
                "needs the EFS CSI driver, which the input does not install.",
                f"Add the {EFS_DRIVER} add-on, unless it is installed elsewhere.",
                is_proven=False,
            )
    elif driver == EBS_PROVISIONER and cluster.has_only_auto_mode:
        yield report(
            "K8S-003",
            volume,
            ("spec", "csi", "driver"),
            f"uses the driver {EBS_PROVISIONER}, which does not run on Auto Mode nodes.",
            f"Recreate the PersistentVolume with `driver: {AUTO_MODE_PROVISIONER}`.",
            is_proven=volume.is_applied,
        )
    elif (
        driver in EBS_PROVISIONERS
        and not volume.get("spec", "nodeAffinity")
        and not handle.startswith("local-ebs:")
        and len(cluster.design.placement.zones) > 1
    ):
        yield report(
            "K8S-012",
            volume,
            ("spec", "csi"),
            "has no nodeAffinity, so its pod can be scheduled in another Availability Zone.",
            "Require `topology.kubernetes.io/zone` of the EBS volume in `spec.nodeAffinity`.",
        )
