"""Reads the instance settings of kops manifests."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from advisor.formats.import_result import Place, ValueOrigin
from advisor.formats.kops.import_context import KopsImportContext, KopsInstanceGroup
from advisor.formats.reader_context import DocumentView, SourcedValue
from advisor.model.vocabulary import Architecture, ContainerRuntime, ImageFamily

# Import

# Substrings of AMI names and their families, most specific first.
_FAMILIES: Final = (
    ("bottlerocket", ImageFamily.BOTTLEROCKET),
    ("flatcar", ImageFamily.FLATCAR),
    ("coreos", ImageFamily.COREOS),
    ("al2023", ImageFamily.AL2023),
    ("amzn2", ImageFamily.AL2),
    ("amazon-linux-2", ImageFamily.AL2),
    ("windows", ImageFamily.WINDOWS),
    ("debian", ImageFamily.DEBIAN),
    ("stretch", ImageFamily.DEBIAN),
    ("jessie", ImageFamily.DEBIAN),
    ("ubuntu", ImageFamily.UBUNTU),
)


def read_or_default(view: DocumentView, value: Any, absent: Any, reason: str) -> SourcedValue:
    """Return ``value`` as read from the file, or the kops default ``absent`` if it is None."""
    if value is not None:
        return SourcedValue(value, ValueOrigin.READ, view.place)
    return SourcedValue(absent, ValueOrigin.DEFAULTED, view.place, reason)


def read_instance_types(group: KopsInstanceGroup, usual: str) -> SourcedValue:
    """Import a group's instance types, with the launch template's type first."""
    machine = group.spec.get("machineType")
    policy = group.spec.get("mixedInstancesPolicy")
    listed = policy.get("instances")
    names = list(dict.fromkeys(listed.texts()))
    first = machine.word()
    if names:
        ordered = [first, *(n for n in names if n != first)] if first in names else names
        return SourcedValue(ordered, ValueOrigin.READ, listed.place)
    needs = policy.get("instanceRequirements")
    if needs:
        assumed = [first or usual]
        reason = (
            f"the instance group uses any type that meets instanceRequirements; {assumed[0]} is "
            f"assumed"
        )
        return SourcedValue(assumed, ValueOrigin.INFERRED, needs.place, reason)
    if first is not None:
        return SourcedValue([first], ValueOrigin.READ, machine.place)
    return SourcedValue(
        [usual], ValueOrigin.DEFAULTED, group.spec.place, f"kops defaults to {usual}"
    )


def infer_architecture(
    case: KopsImportContext, first_type: str, image: str, place: Place | None
) -> SourcedValue:
    """Infer the CPU architecture from the first instance type, or else from the AMI name."""
    known = case.catalog.instance_type(first_type)
    arm = known.arch == "arm64" if known else "arm64" in image or "aarch64" in image
    kind = Architecture.ARM64 if arm else Architecture.AMD64
    return SourcedValue(kind.value, ValueOrigin.INFERRED, place, f"from instance type {first_type}")


def read_root_volume(
    case: KopsImportContext, spec: DocumentView, role: str
) -> Mapping[str, SourcedValue]:
    """Import the root volume, keyed by design field name."""
    kind, size = spec.get("rootVolumeType"), spec.get("rootVolumeSize")
    usual_type = case.fact("kops.default_root_type")
    usual_gib = case.fact(f"kops.default_root_gib.{role}")
    found = {
        "type": read_or_default(kind, kind.word(), usual_type, f"kops defaults to {usual_type}"),
        "size_gib": read_or_default(
            size, size.whole() or None, usual_gib, f"kops defaults to {usual_gib} GiB"
        ),
        "encrypted": read_or_default(
            spec.get("rootVolumeEncryption"),
            spec.get("rootVolumeEncryption").flag(),
            True,
            "kops encrypts root volumes by default",
        ),
    }
    for key, name in (("rootVolumeIops", "iops"), ("rootVolumeThroughput", "throughput_mibps")):
        view = spec.get(key)
        if view.whole() is not None:
            found[name] = SourcedValue(view.whole(), ValueOrigin.READ, view.place)
    return found


def read_ami(
    case: KopsImportContext, group: KopsInstanceGroup, kind: str
) -> Mapping[str, SourcedValue]:
    """Import the AMI as a family if it is a kops or exporter default, else as a custom AMI."""
    view = group.spec.get("image")
    name = view.word()
    if name is None:
        reason = "kops defaults to the Ubuntu AMI from its release channel"
        family = ImageFamily.UBUNTU.value
        return {"image_family": SourcedValue(family, ValueOrigin.DEFAULTED, view.place, reason)}
    for each in ImageFamily:
        fact = case.catalog.limits.find(f"kops.image.{each.value}.{kind}")
        if fact is not None and fact.text == name:
            return {"image_family": SourcedValue(each.value, ValueOrigin.READ, view.place)}
    guessed = next((family for word, family in _FAMILIES if word in name.lower()), None)
    found = {"custom_image": SourcedValue(name, ValueOrigin.READ, view.place)}
    if guessed is not None:
        reason = f"from the AMI name {name}"
        found["image_family"] = SourcedValue(
            guessed.value, ValueOrigin.INFERRED, view.place, reason
        )
    return found


def read_imds_settings(spec: DocumentView) -> Mapping[str, SourcedValue]:
    """Import the IMDS settings. kops defaults to IMDSv2 with a hop limit of 1."""
    tokens = spec.get("instanceMetadata", "httpTokens")
    hops = spec.get("instanceMetadata", "httpPutResponseHopLimit")
    word = tokens.text() if tokens.text() in ("required", "optional") else None
    return {
        "tokens": read_or_default(tokens, word, "required", "kops requires IMDSv2 by default"),
        "hops": read_or_default(hops, hops.whole(), 1, "kops defaults to a hop limit of 1"),
    }


def read_container_runtime(
    case: KopsImportContext, group: KopsInstanceGroup
) -> Mapping[str, SourcedValue]:
    """Import the container runtime and the version that the group or the cluster pins."""
    kind = case.spec.get("containerRuntime")
    docker = kind.text() == "docker" or (not kind and bool(case.spec.get("docker")))
    if docker:
        place = kind.place if kind else case.spec.get("docker").place
        return {"runtime": SourcedValue(ContainerRuntime.DOCKER.value, ValueOrigin.READ, place)}
    own = group.spec.get("containerd", "version")
    common = case.spec.get("containerd", "version")
    case.spec.get("containerd", "runc", "version")
    group.spec.get("containerd", "runc", "version")
    if own.word():
        return {"runtime_version": SourcedValue(own.word(), ValueOrigin.READ, own.place)}
    if common.word():
        return {"runtime_version": SourcedValue(common.word(), ValueOrigin.READ, common.place)}
    return {}
