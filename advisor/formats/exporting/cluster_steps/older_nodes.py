"""The steps that replace the nodes which their tool leaves running with outdated settings.

``options`` are those of the AWS CLI, such as the Region.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from advisor.formats.steps.calls import Call, Expansion, Word, call_program, expand_variable
from advisor.formats.steps.step import Consent, Mode, Once, Prose, Step

NODE: Final = Expansion('"${NODE:?set NODE to the node name}"')
DRAIN_OPTIONS: Final = ("--ignore-daemonsets", "--delete-emptydir-data")
_KUBECTL: Final = call_program("kubectl")


def _build_replacement_calls(options: Sequence[Word], kubectl: Call) -> tuple[Call, Call, Call]:
    """Return the calls that look up the node ``$NODE``, drain it and replace its instance."""
    lookup = kubectl.extend("get", "node", NODE, "--output", "jsonpath={.spec.providerID}")
    terminate = call_program("aws", "autoscaling", "terminate-instance-in-auto-scaling-group")
    instance = ("--instance-id", Expansion('"${provider##*/}"'))
    return (
        Call(lookup.words, lookup.library, into="provider"),
        kubectl.extend("drain", expand_variable("NODE"), *DRAIN_OPTIONS),
        terminate.extend("--no-should-decrement-desired-capacity", *instance, *options),
    )


def replace_each_node(
    introduction: str,
    options: Sequence[Word],
    kubectl: Call = _KUBECTL,
    *,
    once: Once | None = None,
) -> Step:
    """Return the step that replaces the nodes which the user names, one at a time."""
    return Step(
        "Drain and replace the older nodes",
        [Prose(introduction, Consent.PERSON), *_build_replacement_calls(options, kubectl)],
        'kubectl drain "$NODE"',
        mode=Mode.FOR_EACH,
        variables=("NODE",),
        once=once,
    )


def replace_older_nodes(
    reason: str, options: Sequence[Word], kubectl: Call = _KUBECTL, *, once: Once | None = None
) -> Step:
    """Return the step that replaces each worker node that is older than the change."""
    introduction = (
        f"{reason} Run this for each worker node that is older than the change, one at a time, and "
        "wait until its replacement is Ready. For a node of Karpenter or EKS Auto Mode, run "
        "kubectl delete node instead:"
    )
    return replace_each_node(introduction, options, kubectl, once=once)
