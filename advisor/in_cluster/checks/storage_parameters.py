"""Checks the parameters of StorageClasses as the EBS and EFS CSI drivers do."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from advisor.errors import did_you_mean
from advisor.formats.objects.fields import Object, as_mapping, as_text, is_unknown
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.problems import Problem, quote, report
from advisor.model.values.storage_classes import (
    AUTO_MODE_PROVISIONER,
    EBS_PROVISIONER,
    EFS_PROVISIONER,
)

_EBS_KEYS: Final = (
    "allowAutoIOPSIncreaseOnModify", "allowAutoIOPSPerGBIncrease", "blockAttachUntilInitialized",
    "blockExpress", "blockSize", "bytesPerInode", "encrypted", "ext4BigAlloc", "ext4ClusterSize",
    "ext4EncryptionSupport", "fsType", "inodeSize", "iops", "iopsPerGB", "kmsKeyId",
    "numberOfInodes", "throughput", "type", "volumeInitializationRate",
)  # fmt: skip
_EBS_TYPES: Final = ("gp2", "gp3", "io1", "io2", "sc1", "st1", "standard", "sbp1", "sbg1")
_GP3_BASELINE_IOPS: Final = 3_000
_MIN_THROUGHPUT: Final = 125
_IOPS_PER_MIBPS: Final = 4

Fault = tuple[str, str, str]
"""A parameter, what is wrong with it, and the remedy."""


def check_storage_parameters(cluster: JoinedCluster) -> Iterator[Problem]:
    """Yield the parameters with which no volume is created."""
    for storage_class in cluster.list_exact("StorageClass"):
        parameters = as_mapping(storage_class.get("parameters"))
        if any(map(is_unknown, parameters)):
            continue
        faults = [
            (
                key,
                f"sets {key} to a value that is not a string",
                f'Quote it: `{key}: "{as_text(value)}"`.',
            )
            for key, value in parameters.items()
            if isinstance(value, bool | int)
        ]
        if storage_class.get("provisioner") in (EBS_PROVISIONER, AUTO_MODE_PROVISIONER):
            faults += _iter_ebs_faults(parameters, cluster.get_known("placement.region"))
        elif storage_class.get("provisioner") == EFS_PROVISIONER and parameters:
            faults += _iter_efs_faults(parameters)
        for key, fault, remedy in faults:
            yield report("K8S-005", storage_class, ("parameters", key), f"{fault}.", remedy)


def _iter_ebs_faults(parameters: Object, region: str | None) -> Iterator[Fault]:
    keys = {key.lower(): key for key in parameters}
    values = {key.lower(): as_text(value) for key, value in parameters.items()}
    known = {key.lower() for key in _EBS_KEYS}
    for key in parameters:
        if key.lower() not in known and not key.startswith(
            ("csi.storage.k8s.io/", "tagSpecification")
        ):
            otherwise = (
                "Remove it. AZs belong in `allowedTopologies`, and tags in `tagSpecification_1`."
            )
            remedy = did_you_mean(key, _EBS_KEYS, otherwise=otherwise)
            yield key, f"has the parameter {quote(key)}, which the EBS CSI driver rejects", remedy
    for name in ("iops", "iopspergb", "throughput"):
        if name in values and not is_unknown(values[name]) and _parse_number(values[name]) is None:
            yield (
                keys[name],
                f"sets {keys[name]} to {quote(values[name])}",
                "Use a whole number without a unit.",
            )
    kind = values.get("type") or "gp3"
    if kind.lower() in _EBS_TYPES:
        yield from _iter_performance_faults(kind.lower(), values, keys)
    elif not is_unknown(kind):
        yield (
            keys["type"],
            f"has the unknown volume type {quote(kind)}",
            "Use gp3, gp2, io1, io2, st1 or sc1.",
        )
    if arn := values.get("kmskeyid"):
        if values.get("encrypted", "false") == "false":
            yield keys["kmskeyid"], "sets a KMS key without encryption", 'Add `encrypted: "true"`.'
        elif (own := re.match(r"arn:[\w-]+:kms:([a-z0-9-]+):", arn)) and region not in (
            None,
            own[1],
        ):
            yield keys["kmskeyid"], f"uses a KMS key in {own[1]}", f"Use a key in {region}."


def _iter_performance_faults(
    kind: str, values: dict[str, str], keys: dict[str, str]
) -> Iterator[Fault]:
    has_iops = "iops" in values or "iopspergb" in values
    if "iops" in values and "iopspergb" in values:
        yield keys["iops"], "sets both iops and iopsPerGB", "Remove one of them."
    if kind in ("io1", "io2") and not has_iops:
        yield keys["type"], f"uses {kind} without IOPS", "Set `iops` or `iopsPerGB`."
    throughput = _parse_number(values.get("throughput", ""))
    iops = _parse_number(values.get("iops", "")) if has_iops else _GP3_BASELINE_IOPS
    if throughput and kind != "gp3":
        yield keys["throughput"], f"sets a throughput for {kind}", "Remove it, or use `type: gp3`."
    elif throughput and throughput < _MIN_THROUGHPUT:
        yield keys["throughput"], f"sets {throughput} MiB/s", f"Use at least {_MIN_THROUGHPUT}."
    elif throughput and iops and throughput * _IOPS_PER_MIBPS > max(iops, _GP3_BASELINE_IOPS):
        fault = f"sets {throughput} MiB/s with {iops} IOPS, but gp3 allows 0.25 MiB/s per IOPS"
        yield keys["throughput"], fault, f"Set `iops` to at least {throughput * _IOPS_PER_MIBPS}."


def _iter_efs_faults(parameters: Object) -> Iterator[Fault]:
    mode, file_system = (as_text(parameters.get(k)) for k in ("provisioningMode", "fileSystemId"))
    if mode not in ("efs-ap", "s3files-ap") and not is_unknown(mode):
        fault = f"has the provisioningMode {quote(mode)}" if mode else "has no provisioningMode"
        yield "provisioningMode", fault, "Set `provisioningMode: efs-ap`."
    if not any(key.startswith("fileSystemId") for key in parameters):
        yield (
            "fileSystemId",
            "has no fileSystemId",
            "Set `fileSystemId` to the ID of the file system.",
        )
    elif file_system and not file_system.startswith("fs-") and not is_unknown(file_system):
        yield (
            "fileSystemId",
            f"has the fileSystemId {quote(file_system)}",
            "Use an ID that starts with fs-.",
        )
    start, end = (as_text(parameters.get(key)) for key in ("gidRangeStart", "gidRangeEnd"))
    first, last = _parse_number(start), _parse_number(end)
    if bool(start) != bool(end) or (
        first is not None and last is not None and not 0 < first < last
    ):
        remedy = "Set `gidRangeStart` above 0 and `gidRangeEnd` above that, or remove both."
        yield "gidRangeStart", "has an incomplete or empty GID range", remedy


def _parse_number(text: str) -> int | None:
    return int(text) if re.fullmatch("[0-9]{1,12}", text) else None
