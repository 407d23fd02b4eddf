"""Describe a design that was derived for another environment, and what environments cost."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal

from advisor.compare import CombinedCost
from advisor.decisions import Decision
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.plan.provisioning import vpc_exists
from advisor.text import format_count, format_usd, join_words, lowercase_first


def describe_sibling(original: Design, sibling: Design) -> str:
    """Say what the sibling runs, and in which network."""
    network = sibling.network
    vpc = network.vpc_id if vpc_exists(sibling) else f"a new VPC, {network.vpc_cidr}"
    text = (
        f"{sibling.name} runs {sibling.workload.pods:,} of the "
        f"{format_count(original.workload.pods, 'pod')} of {original.name}, in {vpc}."
    )
    own = [f"{k}={v}" for k, v in sibling.account.tags.items() if original.account.tags.get(k) != v]
    tags = [f"It is tagged {join_words(own)}."] if own else []
    return " ".join((text, *tags, *_describe_shared_values(original, sibling)))


def _describe_shared_values(original: Design, sibling: Design) -> Iterator[str]:
    """Name what was copied because environments often share it, but ties the two together."""
    client, registry = sibling.identity.oidc.client_id, sibling.security.image_registry
    if client and sibling.identity.oidc == original.identity.oidc:
        yield f"It has the same OIDC client, so its tokens are also valid for {original.name}."
    account = original.account.id
    if account and account != sibling.account.id and account in (registry or ""):
        yield f"It pulls images from the account of {original.name}, which must allow that."


def describe_kept_account(before: Design, after: Design) -> str:
    """Warn if another environment has kept the account or the roles; empty if it has not."""
    old = before.goals.environment
    if old is after.goals.environment or is_stand_in(before, "goals.environment"):
        return ""
    values = {
        "account ID": (before.account.id, after.account.id),
        "IAM roles": (before.identity.roles, after.identity.roles),
    }
    kept = [name for name, (first, second) in values.items() if first and first == second]
    if not kept:
        return ""
    return (
        f"The design still has the {join_words(kept)} of {old}. To derive a separate cluster for "
        "staging or development, use --sibling."
    )


def describe_unanswered_questions(original: Design, questions: Sequence[Decision]) -> str:
    """Name the answers that were not copied; empty if there are none."""
    titles = [lowercase_first(question.title) for question in questions]
    return f"Not copied from {original.name}, and not set: {join_words(titles)}." if titles else ""


def describe_combined_cost(cost: CombinedCost) -> str:
    """Return the sentence with the sum of several environments."""

    def format_amount(usd: Decimal) -> str:
        return f"at least {format_usd(usd)}" if cost.is_lower_bound else format_usd(usd)

    text = f"Together, the environments cost {format_amount(cost.usd)}/month"
    if cost.without_commitments != cost.usd:
        text += f" ({format_amount(cost.without_commitments)} without commitments)"
    return f"{text}."
