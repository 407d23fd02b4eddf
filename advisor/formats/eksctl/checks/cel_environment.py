"""The variables and functions available to the CEL checks in ``data/checks/eksctl``."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from ipaddress import ip_network
from typing import Any, Final

from advisor.errors import did_you_mean
from advisor.formats.eksctl.checks import schema
from advisor.formats.eksctl.checks.config import (
    SEARCHES,
    DecodedClusterConfig,
    DecodedNodeGroup,
    describe_size_conflict,
    resolve_group_sizes,
)
from advisor.formats.eksctl.checks.schema import (
    EKSCTL,
    ENTRIES,
    build_diagnostic,
    get_enum_values,
    get_type_fields,
    is_arn,
    is_cidr,
    is_kubernetes_at_least,
    parse_version,
)
from advisor.formats.eksctl.draft import INTERRUPTION_QUEUE_FIXED_IN
from advisor.formats.import_result import Diagnostic
from advisor.formats.importing.file_checks import (
    STATED,
    CheckOutcome,
    FileCheckRunner,
    Tree,
    ZeroValueFiller,
    render_check_tables,
)
from advisor.model.values.labels import is_reserved_label, is_valid_label_key, is_valid_label_value
from advisor.rules import Severity
from advisor.rules.functions import version_at_least

_ADVISORY_CHECK_NUMBER: Final = 409
"""The check reported as advice: disablePodIMDS suits most clusters but breaks one controller."""


def _get_schema_fields(kind: str) -> Mapping[str, str] | None:
    try:
        return get_type_fields(kind) or None  # Flux flags can have any name
    except KeyError:
        return None


_WITH_ZERO_VALUES: Final = ZeroValueFiller(_get_schema_fields)

_FUNCTIONS: Final[Mapping[str, Callable[..., Any]]] = {
    "distinct": lambda values: len(set(values)),
    "full_name": schema.format_service_account_name,
    "given": schema.list_association_policy_fields,
    "has_host_bits": schema.has_host_bits,
    "is_arn": is_arn,
    "is_cidr": is_cidr,
    "is_count": schema.is_positive_integer,
    "is_from": is_kubernetes_at_least,
    "is_key": is_valid_label_key,
    "is_older": lambda text, other: (parse_version(text) or ()) < (parse_version(other) or ()),
    "is_outpost": schema.is_outpost_arn,
    "is_reserved": is_reserved_label,
    "is_value": is_valid_label_value,
    "is_values": schema.is_valid_configuration_values,
    "is_version": lambda text: parse_version(text) is not None,
    "is_yaml": schema.is_yaml_mapping,
    "meant_region": lambda name, known: did_you_mean(
        name, known, otherwise="Set metadata.region to a Region such as eu-central-1."
    ),
    "odd_letter": schema.find_invalid_stack_name_character,
    "on": schema.list_enabled_keys,
    "prefix": lambda text: int(text.rpartition("/")[2]),
    "range": lambda text: str(ip_network(text, strict=False)),
    "runs": schema.is_container_runtime_supported,
    "well_known": schema.has_well_known_policy,
}

DECLARED_CHECKS: Final = FileCheckRunner(
    ENTRIES,
    facts=(
        "config",
        "groups",
        "release",
        "version",
        "version_label",
        "auth_mode",
        "auto_mode",
        "ipv6",
        "oidc",
        "outposts",
        "private",
        "subnets",
        "named",
        "vpc_cidr",
        "balances",
        "hears",
        "families",
        "regions",
        "offered",
        "beyond_calendar",
        "limit",
    ),
    elements={
        "groups": "group",
        "addons": "addon",
        "fargateProfiles": "profile",
    },
    functions=_FUNCTIONS,
    searches=SEARCHES,
)


def run_declared_checks(config: DecodedClusterConfig) -> Iterator[Diagnostic]:
    """Run the checks in ``data/checks/eksctl`` against a config."""
    tree = _WITH_ZERO_VALUES(config.tree, "ClusterConfig")
    groups = list(config.groups)
    tree |= {
        "groups": [_build_node_group_variables(each) for each in groups],
        STATED: [*tree[STATED], "groups"],
    }
    for check, place, message, remedy in DECLARED_CHECKS.run_checks(
        config, tree, _build_check_variables(config, tree)
    ):
        if place[0] == "groups":
            place = (*groups[int(place[1])].place, *place[2:])
        found = build_diagnostic(check.number, place, message, remedy)
        yield (
            replace(found, severity=Severity.ADVICE)
            if check.number == _ADVISORY_CHECK_NUMBER
            else found
        )


def _build_check_variables(config: DecodedClusterConfig, tree: Tree) -> Tree:
    limit = config.catalog.limit

    def between(name: str, *words: str) -> Sequence[int]:
        return [limit(name.format(word)).integer for word in words or ("min", "max")]

    return {
        "config": tree,
        "groups": tree["groups"],
        "release": config.release,
        "version": config.version,
        "version_label": config.version_label,
        "auth_mode": config.auth_mode,
        "auto_mode": config.auto_mode,
        "ipv6": config.ipv6,
        "oidc": config.oidc,
        "outposts": config.outposts,
        "private": config.fully_private,
        "subnets": config.has_existing_subnets,
        "named": {side: _list_subnet_keys_and_ids(config, side) for side in ("private", "public")},
        "vpc_cidr": config.text("vpc", "cidr") or limit("eksctl.default_vpc_cidr").text,
        "balances": config.grants_well_known_policy("awsLoadBalancerController"),
        "hears": version_at_least(config.release, INTERRUPTION_QUEUE_FIXED_IN),
        "families": list(get_enum_values("NodeGroup", "amiFamily")),
        "regions": limit("eksctl.regions").text.split(),
        "offered": list(config.catalog.calendar.versions("eks")),
        "beyond_calendar": config.is_beyond_calendar,
        "limit": {
            "al2": limit("eksctl.al2_refused_from").text,
            "cni": limit("eksctl.ipv6_vpc_cni_min").text,
            "docker": limit("kubernetes.dockershim_removed_in").text,
            "gp3": between("eksctl.gp3_{}_iops"),
            "io1": between("eksctl.io1_{}_iops"),
            "io2": between("eksctl.io2_{}_iops"),
            "ipv6": limit("eksctl.ipv6_kubernetes_min").text,
            "karpenter": limit("eksctl.karpenter_min").text,
            "lifetime": limit("eksctl.min_instance_lifetime_seconds").integer,
            "queue": INTERRUPTION_QUEUE_FIXED_IN,
            "retention": [int(e) for e in limit("eksctl.log_retention_days").text.split()],
            "rollback": between("eksctl.rollback_timeout_{}_minutes"),
            "subnets": limit("eksctl.max_subnets").integer,
            "tags": limit("eksctl.max_group_tags").integer,
            "throughput": between("eksctl.gp3_{}_throughput_mibps"),
            "types": limit("eksctl.max_instance_types").integer,
            "vpc": between("eksctl.vpc_{}_prefix"),
            "zones": limit("eksctl.max_subnets").integer // 2,
        },
    }


def _list_subnet_keys_and_ids(config: DecodedClusterConfig, side: str) -> list[str]:
    """Return the keys and IDs of the private or public subnets."""
    found = config.section("vpc", "subnets", side)
    return [*found, *(subnet.get("id") or key for key, subnet in found.items())]


def _build_node_group_variables(group: DecodedNodeGroup) -> Tree:
    catalog, tree = group.config.catalog, group.tree
    known = {name: catalog.instance_type(name) for name in group.instance_types}
    machine = catalog.instance_type(group.ami_selecting_instance_type)
    kinds = ("NodeGroup", "ManagedNodeGroup")
    first_of = {facts.arch: name for name, facts in reversed(known.items()) if facts}
    return {
        **_WITH_ZERO_VALUES({}, kinds[not group.managed]),
        **_WITH_ZERO_VALUES(tree, kinds[group.managed]),
        "label": group.label,
        "name": group.name,
        "managed": group.managed,
        "stated_family": group.configured_ami_family,
        "checked_family": group.validated_ami_family,
        "family": group.effective_ami_family,
        "is_bottlerocket": group.bottlerocket,
        "is_windows": group.windows,
        "selects": group.uses_instance_selector,
        "lets_in": group.allows_ssh,
        "template": tree.get("launchTemplate") is not None,
        "volume": tree.get("volumeType") or "gp3",
        "types": group.instance_types,
        "architectures": list(reversed(first_of.values())),
        "machine": {
            "name": machine.name if machine else "",
            "arch": machine.arch if machine else "",
            "kind": machine.accelerator_kind if machine else "",
            "chips": machine.accelerator_name if machine else "",
            "gpu": bool(machine and machine.ami_accelerator == "gpu"),
        },
        "contradiction": describe_size_conflict(group),
        "most": resolve_group_sizes(group)[2],
    }


_OUTCOME_DESCRIPTIONS: Final = {
    CheckOutcome.REFUSED: (
        "`eksctl create cluster -f` rejects the file during loading or validation,\n"
        "before it calls AWS. These findings are errors."
    ),
    CheckOutcome.LATE: (
        "eksctl accepts the file, but eksctl or AWS fails later, after some resources\n"
        "have been created. These findings are errors."
    ),
    CheckOutcome.TRAP: (
        "The cluster is created, but it behaves differently than the file suggests.\n"
        "These findings are warnings."
    ),
}


def render_check_reference() -> str:
    """Return the Markdown reference of all eksctl checks, grouped by outcome."""
    return "\n".join(_render_reference_lines()) + "\n"


def _render_reference_lines() -> Iterator[str]:
    yield "# Checks of eksctl configs"
    yield ""
    yield "`check` runs these checks on a ClusterConfig. They are derived from the source of eksctl"
    yield f"{EKSCTL}.0 and were compared with eksctl's results on thousands of configs. The"
    yield "[design rules](rules/README.md) also apply to the cluster that the config describes."
    yield "They cover the limits of AWS, and list the `EKSCTL-` IDs that are their aliases."
    yield from render_check_tables("eksctl", ENTRIES.by_number.values(), _OUTCOME_DESCRIPTIONS)
