"""The report of an export, held against what was written: every target, one field at a time."""

from __future__ import annotations

import re
import zlib
from collections.abc import Iterator
from enum import StrEnum
from functools import cache
from typing import Any

import pytest
from pydantic import ValidationError

from advisor.catalog import bundled
from advisor.errors import AdvisorError
from advisor.formats.coverage import Field, State, fields
from advisor.formats.writing import Export, coverage_of, export, targets
from advisor.model.design import Design
from advisor.model.paths import replace
from advisor.plan.nodes.zone_capacity import needs_spare_nodes
from tests.unit.formats.capa import test_export_coverage as capa
from tests.unit.formats.cloudformation import test_export_coverage as eks_stack
from tests.unit.formats.cloudformation import test_export_self_managed_coverage as own_stack
from tests.unit.formats.eksctl import test_export_coverage as eksctl
from tests.unit.formats.kops import test_export_coverage as kops
from tests.unit.formats.kubeadm import test_export_coverage as kubeadm

CATALOG = bundled()

DESIGNS = {
    "kops": kops.bases(),
    "eksctl": eksctl.bases(),
    "cloudformation": (*eks_stack.bases(), *own_stack.bases()),
    "terraform": eks_stack.bases(),
    "kubeadm": kubeadm.bases(),
    "capa": capa.bases(),
}
CASES = [(target, n) for target, designs in DESIGNS.items() for n in range(len(designs))]

ANSWERS: dict[str, Any] = {
    "additional_vpc_cidrs": ["10.7.0.0/16"],
    "api_client_cidrs": ["10.79.0.0/16"],
    "backup_store": "s3://other-backups/etcd",
    "cluster_autoscaler.version": "1.36.7",
    "custom_image": "ami-0123456789abcdef7",
    "default_class": "other",
    "discovery_store": "s3://other-keys",
    "dns_zone": "other.example.org",
    "endpoints": ["s3", "sqs"],
    "etcd.version": "3.5.21",
    "expander": "most-pods",
    "gateway_id": "nat-0777",
    "instance_type": "m5.4xlarge",
    "instance_types": ["m5.4xlarge"],
    "iops": 4700,
    "iops_per_volume": 4700,
    "karpenter.version": "1.8.7",
    "kms_key": "arn:aws:kms:eu-central-1:111122223333:key/77777777-12ab-34cd-56ef-1234567890ab",
    "kubernetes.version": "1.35",
    "kubernetes_version": "1.34",
    "labels": {"other": "label"},
    "logs": ["scheduler"],
    "max_pods": 47,
    "max_surge": 2,
    "max_unavailable": 2,
    "max_unavailable_percent": 47,
    "non_masquerade_cidr": "172.24.0.0/14",
    "peer_cidrs": ["10.77.0.0/16"],
    "pod_cidr": "100.112.0.0/12",
    "public_cidrs": ["198.51.100.64/27"],
    "remote_networks": ["10.78.0.0/16"],
    "runtime_version": "2.1.4",
    "service_cidr": "172.27.0.0/16",
    "ssh_cidrs": ["198.51.100.32/27"],
    "state_store": "s3://other-state",
    "taints[].key": "other",
    "taints[].value": "other",
    "termination_grace_period": "7h",
    "throughput_mibps": 270,
    "throughput_mibps_per_volume": 270,
    "vpc_cidr": "10.70.0.0/16",
    "vpc_id": "vpc-0777",
}
"""Another answer where the one at hand suggests none, by the end of the field's path."""

IMPLIED = (
    "autoscaling.engine",  # a pool of Auto Mode switches it on
    "autoscaling.interruption",  # EKS always drains the nodes that it manages
    "load_balancing.controller",  # Auto Mode brings it
    "load_balancing.tls",  # addons.cert_manager installs it
    "security.network_policy",  # Cilium and Calico enforce it unasked
    "network.nat.mode",  # several modes mean no gateway
    ".auto_repair",  # Cluster API always checks the health of machines
    ".os",  # the image family says Windows
)
"""Fields that an export may say before they are asked for."""

UNUSED_SIZES = [
    ("cloudformation", 14, "nodes.pools[empty].desired"),  # its maximum is 0
    ("capa", 2, "nodes.pools[spot].max"),  # there is no autoscaler
    ("capa", 2, "nodes.pools[half].max"),
]

BESIDE_THE_CLUSTER = (
    "profile", "origin.", "goals.", "workload.", "quotas.", "assumptions.", "regions.", "mesh.",
    "platform.", "upgrades.",
)  # fmt: skip
"""What no exporter treats by the kind of cluster: one design a target is enough to try it."""


def others(field: Field) -> list[Any]:
    value = field.value
    if isinstance(value, bool):
        return [not value]
    if isinstance(value, StrEnum):
        return [each for each in type(value) if each != value]
    if isinstance(value, int):
        return [value + 1]
    if isinstance(value, float):
        return [str(value + 0.5)]
    return [other for end, other in ANSWERS.items() if f".{field.pattern}".endswith(f".{end}")]


def list_fields_to_vary(target: str, number: int, *, exhaustive: bool) -> list[Field]:
    """Return the fields to test in one design.

    Unless ``exhaustive``, a field is left out if an earlier design of the target has the same
    verdict for it, and only a sample of the others is tested.
    """
    tested = {key for each in range(number) for key in index_verdicts(target, each).values()}
    found = []
    for field in fields(DESIGNS[target][number]):
        if field.path.startswith(BESIDE_THE_CLUSTER) and number > 0:
            continue
        key = index_verdicts(target, number)[field.path]
        if exhaustive or (key not in tested and is_sampled(target, field)):
            found.append(field)
        tested.add(key)
    return found


def is_sampled(target: str, field: Field) -> bool:
    """Deal the fields out, so that each has one target."""
    return targets()[zlib.crc32(field.pattern.encode()) % len(targets())] == target


@cache
def index_verdicts(target: str, number: int) -> dict[str, tuple[str, State, str]]:
    """Return the pattern, state and target path of each field of a design, by field path."""
    design = DESIGNS[target][number]
    patterns = {field.path: field.pattern for field in fields(design)}
    return {
        each.path: (patterns[each.path], each.state, each.target_path)
        for each in coverage_of(target, design, CATALOG)
    }


def variants(target: str, design: Design, varied: list[Field]) -> Iterator[tuple[str, Any, Export]]:
    """Exports of the design with one field changed, where that alone can be exported."""
    for field in varied:
        for other in others(field):
            try:
                variant = replace(design, {field.path: other})
                if variant != design and field.path != "control_plane.managed":
                    yield field.path, other, export(target, variant, CATALOG)
            except (ValidationError, AdvisorError):
                continue


def written(found: Export) -> str:
    """What acts: all files without their comments, and the commands."""
    files = [each for each in (*found.files, *found.deployment_files) if each.name != "smoke.sh"]
    text = "\n".join((found.text, *(f"{each.name}\n{each.text}" for each in files)))
    return "\n".join((re.sub(r"(?m)^ *#.*\n| +# .*", "", text), *found.commands))


def is_implied(path: str, target: str, design: Design) -> bool:
    """Return whether the export may have a field's effect before the field asks for it."""
    if path == "load_balancing.tls_policy":  # the ALB of a Gateway always names a policy
        return design.load_balancing.ingress == "gateway-api-alb"
    if path == "network.endpoints_exist":  # these add no gateway endpoint to an existing VPC
        return target in ("eksctl", "capa") and design.network.endpoints == ("s3",)
    if path.endswith(".placeholder_pods"):  # a goal that needs spare nodes brings them
        return any(needs_spare_nodes(pool, design) for pool in design.nodes.pools)
    return path.endswith(IMPLIED)


def untruths(target: str, design: Design, varied: list[Field]) -> Iterator[str]:
    before = export(target, design, CATALOG)
    verdicts, text = {each.path: each for each in before.coverage}, written(before)
    for path, value, after in variants(target, design, varied):
        old, new = verdicts[path], next(each for each in after.coverage if each.path == path)
        states, other = {old.state, new.state}, written(after)
        if other != text:
            if states == {State.INFORMS_ONLY}:
                yield f"{path} only informs, but {value} changes the export"
            for place in {old.target_path, new.target_path}:
                if missing := names_missing(place, text + other):
                    yield f"{path} is said to stand at {place}, but there is no {missing[0]}"
        elif after.header == before.header and after.commands == before.commands:
            newly = states == {State.EXPRESSED, State.INFORMS_ONLY}
            if (newly and not is_implied(path, target, design)) or states == {State.EXPRESSED}:
                yield f"{path} is expressed, but {value} changes nothing"


def names_missing(place: str, text: str) -> list[str]:
    """The names in a place such as ``Group[<pool>].spec.role`` that ``text`` does not hold."""
    paths = [part for part in re.sub(r"<.*?>", "", place).split(": ") if " " not in part]
    names = [name for path in paths for name in re.findall(r"[\w*]+", path) if name != "header"]
    return [name for name in names if not _has_word(text, name)]


def _has_word(text: str, name: str) -> bool:
    # A pattern that starts with \b is tried at every position, which is far slower.
    matches = re.finditer(name.replace("*", r"\w*") + r"\b", text)
    return any(re.compile(r"\b").match(text, match.start()) for match in matches)


def test_no_target_goes_unchecked() -> None:
    assert tuple(DESIGNS) == targets()


@pytest.mark.long
@pytest.mark.parametrize(("target", "number"), CASES)
def test_verdicts_are_true(target: str, number: int, pytestconfig: pytest.Config) -> None:
    """What is expressed changes the export, at a place that exists; what only informs does not."""
    varied = list_fields_to_vary(target, number, exhaustive=pytestconfig.getoption("exhaustive"))
    varied = [field for field in varied if (target, number, field.path) not in UNUSED_SIZES]
    assert list(untruths(target, DESIGNS[target][number], varied)) == []


@pytest.mark.long
@pytest.mark.xfail(
    reason="The quota check counts the sizes that an export does not use.",
    raises=AssertionError,
    strict=True,
)
@pytest.mark.parametrize(("target", "number", "path"), UNUSED_SIZES)
def test_an_unused_size_changes_nothing(target: str, number: int, path: str) -> None:
    design = DESIGNS[target][number]
    varied = [field for field in fields(design) if field.path == path]
    assert list(untruths(target, design, varied)) == []


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("target", DESIGNS)
def test_what_is_not_simply_expressed_says_why(target: str) -> None:
    for design in DESIGNS[target]:
        for each in coverage_of(target, design, CATALOG):
            if each.state == State.EXPRESSED:
                assert each.target_path, each
            elif each.state != State.INFORMS_ONLY:
                assert each.note, each
