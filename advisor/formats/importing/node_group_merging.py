"""Merge imported node groups that form one pool: per-AZ groups and On-Demand/Spot pairs.

Groups are merged only if exporting the pool would reproduce their names and sizes.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import product
from typing import Final

from advisor.formats.import_result import ValueOrigin
from advisor.formats.importing.node_groups import ImportedNodeGroup
from advisor.formats.reader_context import SourcedValue
from advisor.model.vocabulary import PoolKind
from advisor.plan.layout import count_per_zone
from advisor.plan.nodes.node_groups import count_spot_instances

_SPOT: Final = "-spot"
_MAX_ON_DEMAND_BASE: Final = 20
Sizes = tuple[int, int, int]


def merge_node_groups(pools: Sequence[ImportedNodeGroup]) -> list[ImportedNodeGroup]:
    """Merge related groups into pools, ordered by each pool's first group."""
    return [whole for whole, _ in merge_node_groups_with_members(pools)]


def merge_node_groups_with_members(
    pools: Sequence[ImportedNodeGroup],
) -> Iterator[tuple[ImportedNodeGroup, Sequence[ImportedNodeGroup]]]:
    """Yield each merged pool with the groups that it was built from."""
    for members in _group_by_base_name(pools):
        whole = _try_merge(members)
        yield from [(whole, members)] if whole else [(each, [each]) for each in members]


def _group_by_base_name(pools: Sequence[ImportedNodeGroup]) -> Iterator[list[ImportedNodeGroup]]:
    """Group pools by kind and by their name without the AZ and ``-spot`` suffixes."""
    by_stem: dict[tuple[str, PoolKind], list[ImportedNodeGroup]] = {}
    for pool in pools:
        by_stem.setdefault((_base_name(pool), pool.kind), []).append(pool)
    yield from by_stem.values()


def _name_without_spot_suffix(pool: ImportedNodeGroup) -> str:
    return pool.name.removesuffix(_SPOT) if pool.spot else pool.name


def _base_name(pool: ImportedNodeGroup) -> str:
    name = _name_without_spot_suffix(pool)
    return name.removesuffix(f"-{pool.zones[0]}") if len(pool.zones) == 1 else name


def _try_merge(members: list[ImportedNodeGroup]) -> ImportedNodeGroup | None:
    """Merge ``members`` into one pool, or return None if they are incompatible."""
    if any(each.shared_settings != members[0].shared_settings for each in members):
        return None
    per_zone = all(
        len(each.zones) == 1
        and _name_without_spot_suffix(each) == f"{_base_name(each)}-{each.zones[0]}"
        for each in members
    )
    if not per_zone and (
        len({_name_without_spot_suffix(each) for each in members}) > 1
        or not _have_same_zones(members)
    ):
        return None
    halves = _pair_on_demand_with_spot(members)
    if len(members) == 1:
        return _merge_per_zone_groups(members) if per_zone else members[0]
    if halves is None:
        return _merge_per_zone_groups(members) if per_zone else None
    return _merge_spot_pairs(members, halves, per_zone=per_zone)


def _have_same_zones(members: Iterable[ImportedNodeGroup]) -> bool:
    return len({tuple(each.zones) for each in members}) == 1


def _pair_on_demand_with_spot(
    members: Sequence[ImportedNodeGroup],
) -> list[tuple[ImportedNodeGroup | None, ImportedNodeGroup | None]] | None:
    """Pair each On-Demand group with its Spot group. Return None if all have one capacity type."""
    if len({each.spot for each in members}) == 1:
        return None
    by_name: dict[str, list[ImportedNodeGroup | None]] = {}
    for each in members:
        by_name.setdefault(_name_without_spot_suffix(each), [None, None])[int(each.spot)] = each
    return [(pair[0], pair[1]) for pair in by_name.values()]


def _merge_per_zone_groups(members: Sequence[ImportedNodeGroup]) -> ImportedNodeGroup | None:
    """Merge per-AZ groups of one capacity type if their sizes are evenly distributed.

    The larger groups are sorted first, because an export gives the remainder to the first AZs.
    """
    members = sorted(members, key=lambda each: [-size for size in each.sizes])
    zones = [each.zones[0] for each in members]
    if len(set(zones)) != len(zones):
        return None
    totals = [sum(each.sizes[i] for each in members) for i in range(3)]
    if not _is_evenly_split(members, zones, totals):
        return None
    base = sum(_get_on_demand_base(each) for each in members)
    for each, share in zip(members, _split_across_zones(base, zones), strict=True):
        if _get_on_demand_base(each) != min(share, each.sizes[2]):
            return None
    return _build_merged_pool(members, zones, (totals[0], totals[1], totals[2]), base=base)


def _get_on_demand_base(pool: ImportedNodeGroup) -> int:
    found = pool.fields.get("on_demand_base")
    return found.value if found else 0


def _split_across_zones(total: int, zones: Sequence[str]) -> list[int]:
    shares = count_per_zone(total, zones)
    return [shares[zone] for zone in zones]


def _is_evenly_split(
    members: Sequence[ImportedNodeGroup], zones: Sequence[str], totals: Sequence[int]
) -> bool:
    return all(
        [each.sizes[i] for each in members] == _split_across_zones(totals[i], zones)
        for i in range(3)
    )


def _merge_spot_pairs(
    members: Sequence[ImportedNodeGroup],
    pairs: Sequence[tuple[ImportedNodeGroup | None, ImportedNodeGroup | None]],
    *,
    per_zone: bool,
) -> ImportedNodeGroup | None:
    """Merge On-Demand/Spot pairs by finding the base and Spot percentage that give their sizes."""
    sums: list[Sizes] = [_sum_pair_sizes(pair) for pair in pairs]
    zones = [_first_group_of_pair(pair).zones[0] for pair in pairs] if per_zone else [""]
    totals = (
        sum(each[0] for each in sums),
        sum(each[1] for each in sums),
        sum(each[2] for each in sums),
    )
    if len(set(zones)) != len(zones) or any(
        [each[i] for each in sums] != _split_across_zones(totals[i], zones) for i in range(3)
    ):
        return None
    spots = [pair[1].sizes if pair[1] else (0, 0, 0) for pair in pairs]
    guess = 100 * sum(each[2] for each in spots) // max(1, totals[2])
    shares = sorted(range(1, 101), key=lambda share: abs(share - guess))
    for base, share in product(range(min(totals[2], _MAX_ON_DEMAND_BASE) + 1), shares):
        bases = [
            min(of, total[2])
            for of, total in zip(_split_across_zones(base, zones), sums, strict=True)
        ]
        if spots == [
            _compute_spot_sizes(total, of, share) for total, of in zip(sums, bases, strict=True)
        ]:
            where = zones if per_zone else _first_group_of_pair(pairs[0]).zones
            return _build_merged_pool(
                members, where, totals, base=base, spot=share, per_zone=per_zone
            )
    return None


def _compute_spot_sizes(sizes: Sizes, base: int, share: int) -> Sizes:
    low, middle, high = (count_spot_instances(size, base, share) for size in sizes)
    return low, middle, high


def _first_group_of_pair(
    pair: tuple[ImportedNodeGroup | None, ImportedNodeGroup | None],
) -> ImportedNodeGroup:
    found = pair[0] or pair[1]
    assert found is not None  # every pair has at least one group
    return found


def _sum_pair_sizes(pair: tuple[ImportedNodeGroup | None, ImportedNodeGroup | None]) -> Sizes:
    there = [each.sizes for each in pair if each]
    return sum(e[0] for e in there), sum(e[1] for e in there), sum(e[2] for e in there)


def _build_merged_pool(
    members: Sequence[ImportedNodeGroup],
    zones: list[str],
    totals: Sizes,
    *,
    base: int = 0,
    spot: int | None = None,
    per_zone: bool = True,
) -> ImportedNodeGroup:
    """Build the merged pool from ``members`` and their total sizes."""
    first = members[0]
    reason = (
        f"merged from {len(members)} node groups with matching names and sizes"
        if len(members) > 1
        else "inferred from the node group's name"
    )
    fields = dict(first.fields)
    for key, total in zip(("min", "desired", "max"), totals, strict=True):
        if len(members) > 1:
            fields[key] = SourcedValue(total, ValueOrigin.INFERRED, fields[key].place, reason)
    if (warm := fields.get("warm_pool")) and len(members) > 1:
        # An export splits the warm pool by group size and rounds up. Use the largest total that
        # fits.
        whole = min(
            each.fields["warm_pool"].value * totals[2] // max(1, each.sizes[2]) for each in members
        )
        fields["warm_pool"] = SourcedValue(whole, ValueOrigin.INFERRED, warm.place, reason)
    if zones:
        fields["zones"] = SourcedValue(zones, ValueOrigin.INFERRED, first.place, reason)
    if per_zone:
        fields["group_per_zone"] = SourcedValue(
            True, ValueOrigin.INFERRED, first.place, "one node group per AZ"
        )
    if base:
        fields["on_demand_base"] = SourcedValue(base, ValueOrigin.INFERRED, first.place, reason)
    if spot is not None:
        fields["spot_percent"] = SourcedValue(spot, ValueOrigin.INFERRED, first.place, reason)
    return replace(
        first,
        name=_base_name(first) if per_zone else _name_without_spot_suffix(first),
        zones=zones,
        sizes=totals,
        fields=fields,
    )
