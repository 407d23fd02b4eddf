"""The options available for a question in a given design, including those from the catalog."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace
from decimal import Decimal
from functools import lru_cache
from typing import Final

from advisor.catalog import Catalog
from advisor.decisions.conditions import keeps_overlay
from advisor.decisions.decision import Decision, Input, Option, Value, get_platform_key
from advisor.decisions.registry import are_values_equal, find_node_group
from advisor.decisions.trade_offs import find_trade_off, list_platform_differences
from advisor.decisions.wording.figures import explain
from advisor.decisions.wording.labels import label
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.values.zone_names import ZONE_LETTERS, list_zone_names
from advisor.model.vocabulary import Tool
from advisor.versions import is_minor_in_range

_CATALOG_ARCHITECTURE: Final = {"amd64": "x86_64", "arm64": "arm64"}


def options(
    decision: Decision, design: Design, catalog: Catalog, pool: str | None = None
) -> tuple[Option, ...]:
    """Return the applicable options, always including the design's current value.

    ``pool`` names the node group for per-node-group questions. The result is empty for free-form
    inputs. Raises ``NotFoundError`` for an unknown node group or region.
    """
    listed = list_plain_options(decision, design, catalog, pool)
    return describe_options(decision, listed, design, catalog)


def list_plain_options(
    decision: Decision, design: Design, catalog: Catalog, pool: str | None = None
) -> list[Option]:
    """Return the same as ``options``, but without the texts that depend on the design."""
    held = _get_current_values(decision, design, pool)
    offered = [
        option
        for option in (*decision.options, *_list_catalog_options(decision, design, catalog, pool))
        if (not option.history and option.applies(design))
        or any(are_values_equal(option.value, value) for value in held)
    ]
    if decision.input in (Input.CHOICE, Input.MANY, Input.SWITCH):
        known = [option.value for option in offered]
        offered += [
            Option(value, label(decision.path, value), "The design's current value.")
            for value in held
            if value is not None and not any(are_values_equal(value, each) for each in known)
        ]
    return offered


def describe_options(
    decision: Decision, listed: Iterable[Option], design: Design, catalog: Catalog
) -> tuple[Option, ...]:
    """Return the options with their trade-offs, prices and prerequisites for this design."""
    # Imported lazily: most commands show no options.
    from advisor.decisions.prerequisites import find_prerequisite

    sections = [get_platform_key(design)]
    if keeps_overlay(design):
        sections.append("overlay")

    def describe(option: Option) -> Option:
        if written := find_trade_off(decision.id, option.value, *sections):
            written = written._replace(detail=explain(written.detail, design, catalog))
            needs = find_prerequisite(decision, option, design)
            return replace(option, tradeoff=written.text, written=written, needs=needs)
        if "{" in option.full_tradeoff:
            tradeoff = explain(option.tradeoff, design, catalog)
            detail = explain(option.detail, design, catalog)
            return replace(option, tradeoff=tradeoff, detail=detail)
        return option

    return tuple(map(describe, listed) if decision.options else listed)


def describe_on_all_platforms(decision: Decision, option: Option) -> str:
    """Return an option's trade-off for a reader who has no design, as in the reference."""
    return " ".join([option.full_tradeoff, *list_platform_differences(decision.id, option.value)])


def _get_current_values(decision: Decision, design: Design, pool: str | None) -> list[Value]:
    """Return the design's current values for the decision as a flat list."""
    if not decision.pool:
        return _as_list(paths.get(design, decision.path))
    pools = design.nodes.pools if pool is None else (find_node_group(design, pool),)
    values = [paths.get(design, _get_indexed_field_path(decision, design, each)) for each in pools]
    found: list[Value] = []
    for element in (element for value in values for element in _as_list(value)):
        if not any(are_values_equal(element, each) for each in found):
            found.append(element)
    return found


def _get_indexed_field_path(decision: Decision, design: Design, pool: NodePool) -> str:
    position = design.nodes.pools.index(pool)
    return decision.path.replace("nodes.pools[]", f"nodes.pools[{position}]")


def _as_list(value: Value) -> list[Value]:
    return list(value) if isinstance(value, tuple | list) else [value]


def _list_catalog_options(
    decision: Decision, design: Design, catalog: Catalog, pool: str | None
) -> list[Option]:
    if not decision.options_from:
        return []
    if decision.options_from == "instance-types":
        architecture = find_node_group(design, pool).architecture if pool else "amd64"
        region = design.placement.region
        return list(
            _list_instance_type_options(region, catalog, architecture, worker=decision.pool)
        )
    if decision.options_from == "zones" and decision.pool:
        return [o for o in _list_zone_options(design, catalog) if o.value in design.placement.zones]
    return _LISTS[decision.options_from](design, catalog)


def list_known_regions() -> list[Option]:
    """Return the Regions whose location is known, with or without prices."""
    return list(map(_build_region_option, _REGION_LOCATIONS))


def _list_region_options(_: Design, catalog: Catalog) -> list[Option]:
    return list(map(_build_region_option, catalog.region_names()))


def _build_region_option(name: str) -> Option:
    location = _REGION_LOCATIONS.get(name)
    return Option(name, f"{name} ({location})" if location else name, "")


def _list_zone_options(design: Design, catalog: Catalog) -> list[Option]:
    region = design.placement.region
    count = len(catalog.book(region).zone_ids) or 3
    # Older accounts can have the letters that newer ones lack.
    names = sorted(
        {*(region + letter for letter in ZONE_LETTERS[:count]), *list_zone_names(region, count)}
    )
    ids = design.placement.zone_ids
    return [
        Option(
            name,
            name,
            f"AZ ID: {ids[name]}."
            if name in ids
            else "AZ names can map to different AZ IDs in each account.",
        )
        for name in names
    ]


@lru_cache(maxsize=8)  # the wizard lists several hundred types on every redraw
def _list_instance_type_options(
    region: str, catalog: Catalog, architecture: str, *, worker: bool
) -> tuple[Option, ...]:
    """List the region's priced instance types by size and price, with accelerated types last."""
    book = catalog.book(region)
    found: list[tuple[bool, int, Decimal, Option]] = []
    for name in book.priced_instance_types():
        facts = catalog.instance_type(name)
        price = book.on_demand(name)
        if facts is None or price is None or facts.bare_metal or catalog.is_previous(name):
            continue
        if facts.arch != _CATALOG_ARCHITECTURE[architecture] and not (
            not worker and facts.arch in _CATALOG_ARCHITECTURE.values()
        ):
            continue
        if facts.accelerator_count and not worker:
            continue
        shape = f"{facts.vcpus} vCPUs, {facts.memory_gib.normalize():f} GiB"
        if facts.accelerator_count:
            shape += f", {facts.accelerator_count} x GPU or accelerator"
        tradeoff = f"{shape}, ${price.usd:f}/hour{' (burstable)' if facts.burstable else ''}."
        special = facts.accelerator_count > 0
        found.append((special, facts.vcpus, price.usd, Option(name, name, tradeoff)))
    return tuple(option for *_, option in sorted(found, key=lambda each: each[:3]))


def _list_kubernetes_version_options(design: Design, catalog: Catalog) -> list[Option]:
    """List the versions supported as of the catalog date, newest first."""
    component = "eks" if design.control_plane.managed else "kubernetes"
    found = []
    for version in reversed(catalog.calendar.versions(component)):
        release = catalog.calendar.release(component, version)
        assert release is not None
        end = release.extended_until or release.standard_until
        born = release.available_on_eks if component == "eks" else release.released
        if end is None or end <= catalog.as_of or (born and born > catalog.as_of):
            continue
        if not _tool_supports_version(version, design, catalog):
            continue
        paid = (
            f", paid extended support until {release.extended_until}"
            if release.extended_until
            else ""
        )
        tradeoff = f"Standard support until {release.standard_until}{paid}."
        found.append(Option(version, version, tradeoff))
    return found


def _tool_supports_version(version: str, design: Design, catalog: Catalog) -> bool:
    if design.provisioner.tool != Tool.KOPS:
        return True
    release = design.provisioner.version or catalog.limit("kops.default_release").text
    window = catalog.kops_window(release)
    return window is None or is_minor_in_range(version, window.minimum, window.maximum)


_LISTS: Final[dict[str, Callable[[Design, Catalog], list[Option]]]] = {
    "regions": _list_region_options,
    "zones": _list_zone_options,
    "kubernetes-versions": _list_kubernetes_version_options,
}

_REGION_LOCATIONS: Final = {
    "af-south-1": "Cape Town",
    "ap-east-1": "Hong Kong",
    "ap-east-2": "Taipei",
    "ap-northeast-1": "Tokyo",
    "ap-northeast-2": "Seoul",
    "ap-northeast-3": "Osaka",
    "ap-south-1": "Mumbai",
    "ap-south-2": "Hyderabad",
    "ap-southeast-1": "Singapore",
    "ap-southeast-2": "Sydney",
    "ap-southeast-3": "Jakarta",
    "ap-southeast-4": "Melbourne",
    "ap-southeast-5": "Malaysia",
    "ap-southeast-6": "New Zealand",
    "ap-southeast-7": "Thailand",
    "ca-central-1": "Montreal",
    "ca-west-1": "Calgary",
    "eu-central-1": "Frankfurt",
    "eu-central-2": "Zurich",
    "eu-north-1": "Stockholm",
    "eu-south-1": "Milan",
    "eu-south-2": "Spain",
    "eu-west-1": "Ireland",
    "eu-west-2": "London",
    "eu-west-3": "Paris",
    "il-central-1": "Tel Aviv",
    "me-central-1": "United Arab Emirates",
    "me-south-1": "Bahrain",
    "mx-central-1": "Mexico",
    "sa-east-1": "Sao Paulo",
    "us-east-1": "N. Virginia",
    "us-east-2": "Ohio",
    "us-west-1": "N. California",
    "us-west-2": "Oregon",
}
