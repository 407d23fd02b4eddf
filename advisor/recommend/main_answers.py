"""The main answers of a design, in the route's order and in the words of their options.

The wizard, comparisons, the preview of a write and an export's README all show this list.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Final, NamedTuple

from advisor import decisions
from advisor.catalog import Catalog
from advisor.decisions.conditions import has_private_nodes
from advisor.decisions.lookup.question_names import get_question
from advisor.decisions.patches.placeholders import is_example_cidr
from advisor.decisions.route import POOLS, ROUTE, is_on_route
from advisor.model.derived_fields import NODE_GROUPS
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import (
    Certainty,
    combine_knowledge,
    is_stand_in,
    knowledge,
)
from advisor.model.imported.unknown_inputs import qualify_answer
from advisor.model.queries.api_access import has_public_api
from advisor.model.queries.node_zones import count_node_zones
from advisor.model.text import printable
from advisor.model.vocabulary import PoolKind, PrivatePath
from advisor.plan.provisioning import vpc_exists
from advisor.recommend.layouts import describe_nodes
from advisor.recommend.ranking.cost_change import is_sized_by_placeholder
from advisor.text import format_count, format_whole_dollars

UNKNOWN: Final = "unknown"
_MAX_TEXT_LENGTH: Final = 120
_MAX_LISTED_CIDRS: Final = 3
_ANY_ADDRESS: Final = frozenset({"0.0.0.0/0", "::/0"})
_NODE_FIELDS: Final = ("instance_types", "desired", "spot_percent")


class MainAnswer(NamedTuple):
    """One row of the list."""

    question: str
    """The ID of the first question that the row stands for."""
    title: str
    text: str
    """Marked as assumed, or replaced by "unknown", if a cluster's files do not say it."""
    paths: tuple[str, ...]
    """The fields whose values ``text`` states in full."""


class AnswerComparison(NamedTuple):
    """One row of the list, for several designs."""

    question: str
    title: str
    texts: tuple[str, ...]
    """Empty for a design that the row does not apply to."""
    paths: tuple[str, ...]
    """The fields whose values the texts state for every design that has the row."""

    @property
    def differs(self) -> bool:
        """Whether the designs have different answers."""
        return len(set(self.texts)) > 1


class _Statement(NamedTuple):
    """A part of a row's text, and the fields that it states."""

    text: str
    paths: tuple[str, ...] = ()


def _is_asked(question: str, design: Design) -> bool:
    if question == POOLS:
        return True
    decision = get_question(question)
    return is_on_route(decision, design) and decisions.is_offered(decision, design)


def _state(question: str, design: Design) -> _Statement:
    decision = get_question(question)
    text = decisions.label(decision.path, decisions.get_answer(decision, design))
    return _Statement(qualify_answer(design, decision.path, text), (decision.path,))


def _has_known_answer(question: str, design: Design) -> bool:
    decision = get_question(question)
    if not _is_asked(question, design) or is_stand_in(design, decision.path):
        return False
    return bool(decisions.get_answer(decision, design))


def _describe_goals(design: Design, _: Catalog) -> Iterator[_Statement]:
    survives = _has_known_answer("survive-zone-loss", design)
    budget = design.goals.monthly_budget_usd
    if survives:
        yield _Statement("Survive an AZ outage")
    if budget is not None:
        yield _Statement(f"{format_whole_dollars(budget)} a month")
    paths = ("goals.survive_zone_loss", "goals.monthly_budget_usd")
    has_goal = survives or budget is not None
    yield _Statement("" if has_goal else qualify_answer(design, paths[0], "None"), paths)


def _describe_size(design: Design, _: Catalog) -> Iterator[_Statement]:
    if _has_known_answer("pods", design):
        yield _state("pods", design)
    elif _has_known_answer("cpu-requests", design):
        yield _state("cpu-requests", design)
        yield _state("memory-requests", design)
    else:
        yield _state("pods", design)


def _describe_zones(design: Design, _: Catalog) -> Iterator[_Statement]:
    count = count_node_zones(design)
    text = format_count(count, "AZ")
    yield _Statement(qualify_answer(design, decisions.ZONE_COUNT.path, text))


def _describe_etcd(design: Design, _: Catalog) -> Iterator[_Statement]:
    yield _state("etcd-topology", design)
    if _has_known_answer("etcd-members", design):
        yield _state("etcd-members", design)


def _describe_vpc(design: Design, _: Catalog) -> Iterator[_Statement]:
    if _has_known_answer("vpc", design):
        yield _state("vpc", design)
    elif vpc_exists(design):
        yield _Statement("Existing")
    elif knowledge(design, "network.vpc_id").certainty is Certainty.UNKNOWN:
        yield _Statement(UNKNOWN)
    else:
        yield _state("vpc-range", design)
    if design.network.ip_family == "ipv6":
        yield _state("ip-family", design)


def _describe_api_access(design: Design, _: Catalog) -> Iterator[_Statement]:
    plane, path = design.control_plane, "control_plane.endpoint.public"
    deciding = (path,) if plane.managed else (path, "control_plane.api_scheme")
    known = combine_knowledge(design, *deciding)
    text = known.qualify("Public" if has_public_api(design) else "Private")
    yield _Statement(text, deciding if plane.managed else ())
    if known.is_stand_in:
        return
    if has_public_api(design):
        yield _describe_allowlist(design)
    elif plane.private_path is not PrivatePath.NONE and _has_known_answer("private-path", design):
        yield _state("private-path", design)


def _describe_allowlist(design: Design) -> _Statement:
    cidrs, path = design.control_plane.endpoint.public_cidrs, get_question("api-ranges").path
    if knowledge(design, path).certainty is Certainty.UNKNOWN:
        return _Statement(f"allowlist {UNKNOWN}")
    if not cidrs:
        return _Statement("")
    if _ANY_ADDRESS.intersection(cidrs):
        return _Statement(qualify_answer(design, path, "any IP"))
    if len(cidrs) > _MAX_LISTED_CIDRS:
        return _Statement(f"{len(cidrs)} CIDRs")
    listed = _state("api-ranges", design)
    is_example = any(is_example_cidr(cidr) for cidr in cidrs)
    return listed._replace(text=f"{listed.text} (example)") if is_example else listed


def _describe_egress(design: Design, _: Catalog) -> Iterator[_Statement]:
    if not has_private_nodes(design):
        yield _state("node-subnets", design)
    if _is_asked("nat", design):
        yield _state("nat", design)


def _describe_traffic(design: Design, _: Catalog) -> Iterator[_Statement]:
    protocols = _state("protocols", design)
    if design.workload.protocols:
        yield protocols
    else:
        (path,) = protocols.paths
        yield protocols._replace(text=qualify_answer(design, path, "HTTP"))
    if design.workload.clients and _has_known_answer("clients", design):
        clients = _state("clients", design)
        text = "Internet and internal" if design.workload.clients == "both" else clients.text
        yield clients._replace(text=text)


def _describe_nodes(design: Design, catalog: Catalog) -> Iterator[_Statement]:
    if not has_known_nodes(design):
        yield _Statement(_name_node_groups(design))
    else:
        yield _Statement(describe_nodes(design, catalog))


def _name_node_groups(design: Design) -> str:
    if is_stand_in(design, NODE_GROUPS):
        return UNKNOWN
    pools = design.nodes.pools
    return f'node group "{pools[0].name}"' if len(pools) == 1 else f"{len(pools)} node groups"


def has_known_nodes(design: Design) -> bool:
    """Return whether the type and the number of all worker nodes are known."""
    pools = design.nodes.pools
    paths = [f"{NODE_GROUPS}[{pool.name}].{field}" for pool in pools for field in _NODE_FIELDS]
    return not (
        is_sized_by_placeholder(design)
        or any(pool.kind == PoolKind.FARGATE for pool in pools)
        or is_stand_in(design, NODE_GROUPS, *paths)
    )


def _describe_access(design: Design, _: Catalog) -> Iterator[_Statement]:
    count = len(design.identity.roles)
    text = {0: "No IAM roles", 1: "1 IAM role"}.get(count, f"{count} IAM roles")
    yield _Statement(qualify_answer(design, "identity.roles", text))
    if design.identity.authentication == "oidc":
        yield _state("authentication", design)


_DESCRIPTIONS: Final[Mapping[str, Callable[[Design, Catalog], Iterator[_Statement]]]] = {
    "survive-zone-loss": _describe_goals,
    "pods": _describe_size,
    "zone-count": _describe_zones,
    "etcd-topology": _describe_etcd,
    "vpc-range": _describe_vpc,
    "endpoint-public": _describe_api_access,
    "node-subnets": _describe_egress,
    "protocols": _describe_traffic,
    POOLS: _describe_nodes,
    "roles": _describe_access,
}
"""By the first question of a screen. The other screens have only one question."""


def list_main_answers(design: Design, catalog: Catalog) -> tuple[MainAnswer, ...]:
    """Return a row for each screen of the route that applies to ``design``."""
    answers = []
    for title, questions in ROUTE:
        if not any(_is_asked(question, design) for question in questions):
            continue
        describe = _DESCRIPTIONS.get(questions[0])
        parts = list(describe(design, catalog)) if describe else [_state(questions[0], design)]
        text = printable(", ".join(part.text for part in parts if part.text), _MAX_TEXT_LENGTH)
        paths = tuple(path for part in parts for path in part.paths)
        answers.append(MainAnswer(questions[0], title, text, paths))
    return tuple(answers)


def compare_main_answers(
    designs: Sequence[Design], catalog: Catalog
) -> tuple[AnswerComparison, ...]:
    """Return the rows that apply to any of ``designs``."""
    lists = [
        {answer.question: answer for answer in list_main_answers(design, catalog)}
        for design in designs
    ]
    rows = []
    for title, (question, *_) in ROUTE:
        found = [answers[question] for answers in lists if question in answers]
        if not found:
            continue
        texts = tuple(answers[question].text if question in answers else "" for answers in lists)
        paths = tuple(path for path in found[0].paths if all(path in a.paths for a in found))
        rows.append(AnswerComparison(question, title, texts, paths))
    return tuple(rows)
