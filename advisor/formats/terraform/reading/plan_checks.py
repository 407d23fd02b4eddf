"""Check what applying a Terraform plan does to a running cluster.

Only plans have this information. Other inputs describe the end state but not the transition.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, Final

from advisor.formats.import_result import Diagnostic, Place
from advisor.formats.terraform.references import Tree, strip_instance_key
from advisor.rules import Severity
from advisor.text import join_first, join_words, pluralize

_CLUSTER: Final = "aws_eks_cluster"
_GROUP: Final = "aws_eks_node_group"
_SUBNET: Final = "aws_subnet"
_COMPARED_ARGUMENTS: Final = {
    _CLUSTER: ("name", "version", "vpc_config", "upgrade_policy", "deletion_protection"),
    _GROUP: (
        "version",
        "release_version",
        "ami_type",
        "instance_types",
        "capacity_type",
        "launch_template",
        "scaling_config",
    ),
    _SUBNET: (),
}
"""The arguments that are compared for each resource type. Other values are discarded."""
_ROLLING_UPDATE_ARGUMENTS: Final = ("version", "release_version", "launch_template")
"""Node group arguments whose change triggers a rolling update."""


PLAN_COMMAND: Final = "terraform plan -out=plan && terraform show -json plan > plan.json"
"""The command that writes a plan as JSON. ``tofu`` accepts the same arguments."""


def report_unplanned(unread_modules: list[str], program: str) -> Diagnostic:
    """Build the finding that .tf files were read without a plan, naming the missing modules."""
    message = "These files were read without a plan, so values that come from AWS are unknown."
    command = PLAN_COMMAND.replace("terraform", program)
    remedy = f"For complete results, run {command}, then check plan.json."
    if unread_modules:
        message += (
            f" Modules that are not downloaded cannot be checked or priced: "
            f"{', '.join(unread_modules)}."
        )
        remedy = f"Run {program} init to download the modules. {remedy}"
    title = "Terraform files were checked without a plan"
    return Diagnostic("TF-008", Severity.ADVICE, (0,), message, remedy, title=title)


SYNTAX: Final = "syntax"
"""The location key of the first HCL syntax error."""
SYNTAX_ERROR_FINDING: Final = Diagnostic(
    "TF-010",
    Severity.WARNING,
    (0, SYNTAX),
    "This line is not valid HCL, so the configuration after it may be missing from the results.",
    "Run terraform validate and correct the syntax error.",
    title="Terraform file has a syntax error",
)
PARTIAL_PLAN_FINDING: Final = Diagnostic(
    "TF-011",
    Severity.WARNING,
    (0,),
    "The plan covers only some resources, for example because of -target. Existing resources "
    "outside it are checked as they are now. Resources that it does not create yet are missing.",
    f"Plan without -target or -exclude: {PLAN_COMMAND}",
    title="Terraform plan is partial",
)


@dataclass(frozen=True, slots=True)
class PlannedResourceChange:
    """The planned change to one resource."""

    address: str
    kind: str
    actions: tuple[str, ...]
    because: tuple[str, ...]
    """The arguments that force a replacement."""
    before: Tree
    after: Tree

    @property
    def place(self) -> Place:
        return (0, self.address)

    @property
    def replaced(self) -> bool:
        """Whether the resource is deleted and recreated."""
        return len(self.actions) > 1

    @property
    def destroyed(self) -> bool:
        """Whether the resource is deleted without a replacement."""
        return self.actions == ("delete",)

    def differs(self, *names: str) -> bool:
        """Return whether any of these arguments is known to change."""
        return any(
            name in self.before and self.before[name] != self.after.get(name) for name in names
        )


def list_resource_changes(tree: Tree, kept: set[str]) -> list[PlannedResourceChange]:
    """Return the changes to existing clusters and node groups that are in ``kept`` or deleted.

    The result also has the subnets of these clusters that the plan deletes or replaces.
    """
    found = []
    subnets = _list_cluster_subnets(tree, kept)
    for each in tree.get("resource_changes") or ():
        change, kind, address = each.get("change") or {}, each.get("type"), each.get("address")
        actions = tuple(change.get("actions") or ())
        if kind not in _COMPARED_ARGUMENTS or actions in ((), ("no-op",), ("create",), ("read",)):
            continue
        if address not in kept and "delete" not in actions:
            continue
        before, after = change.get("before") or {}, change.get("after") or {}
        if kind == _SUBNET and not ("delete" in actions and before.get("id") in subnets):
            continue
        unknown = change.get("after_unknown")
        unknown = unknown if isinstance(unknown, dict) else {}
        names = [name for name in _COMPARED_ARGUMENTS[kind] if name in before]
        found.append(
            PlannedResourceChange(
                address,
                kind,
                actions,
                tuple(_format_replace_paths(change.get("replace_paths"))),
                {name: before[name] for name in names},
                {
                    name: before[name] if unknown.get(name) is True else after.get(name)
                    for name in names
                },
            )
        )
    return found


def _list_cluster_subnets(tree: Tree, kept: set[str]) -> list[str]:
    """Return the current subnet IDs of the clusters in ``kept`` that survive the apply."""
    found: list[str] = []
    for each in tree.get("resource_changes") or ():
        change = each.get("change") or {}
        is_kept = each.get("type") == _CLUSTER and each.get("address") in kept
        if is_kept and "delete" not in (change.get("actions") or ()):
            config = _unwrap_block(_unwrap_block(change.get("before")).get("vpc_config"))
            if isinstance(listed := config.get("subnet_ids"), list):
                found += [subnet for subnet in listed if isinstance(subnet, str)]
    return found


def _format_replace_paths(paths: Any) -> Iterator[str]:
    if not isinstance(paths, list):
        return
    for path in paths:
        yield ".".join(str(part) for part in path if isinstance(part, str))


def check_planned_changes(changes: Sequence[PlannedResourceChange]) -> Iterator[Diagnostic]:
    """Yield findings about disruptive or invalid changes."""
    groups: dict[tuple[Any, ...], list[PlannedResourceChange]] = {}
    for each in changes:
        if each.kind == _GROUP and (each.replaced or each.destroyed):
            alike = (strip_instance_key(each.address), each.actions, each.because)
            groups.setdefault(alike, []).append(each)
        elif each.kind == _SUBNET:
            yield _report_subnet_deletion(each)
        elif each.replaced or each.destroyed:
            yield _report_cluster_deletion(each)
        elif each.kind == _CLUSTER:
            yield from _check_version_change(each)
            yield from _check_endpoint_change(each)
    yield from map(_report_node_group_deletion, groups.values())
    yield from _check_concurrent_rolling_updates([each for each in changes if each.kind == _GROUP])


def _describe_replacement_cause(change: PlannedResourceChange) -> str:
    # Terraform lists a block as well as the arguments in it.
    causes = [each for each in change.because if each.rpartition(".")[0] not in change.because]
    if not causes:
        return ""
    return f", because {join_words(causes)} {pluralize('changes', len(causes), 'change')}"


def _report_subnet_deletion(change: PlannedResourceChange) -> Diagnostic:
    verb = "replaces" if change.replaced else "deletes"
    return Diagnostic(
        "TF-021",
        Severity.WARNING,
        change.place,
        f"Terraform {verb} a subnet of the running cluster{_describe_replacement_cause(change)}. "
        "While the control plane, a node or a load balancer has a network interface in it, the "
        "apply fails partway through with DependencyViolation.",
        "Keep the subnet. Add a new one in the same AZ, and move the cluster, its node groups and "
        "its load balancers there. Delete the old subnet in a later apply.",
        title=f"Plan {verb} a cluster subnet",
    )


def _report_cluster_deletion(change: PlannedResourceChange) -> Diagnostic:
    if change.destroyed:
        what = "Applying this plan deletes the cluster and everything in it."
        remedy = (
            "Do not apply the plan unless you intend to delete the cluster. Set "
            "deletion_protection and lifecycle.prevent_destroy to true to block accidental "
            "deletion."
        )
    else:
        what = (
            f"Applying this plan deletes the cluster and creates an empty "
            f"one{_describe_replacement_cause(change)}."
        )
        remedy = (
            "Restore the previous value. If the argument is used only at cluster creation, add "
            "it to lifecycle.ignore_changes instead."
        )
    return Diagnostic(
        "TF-001",
        Severity.ERROR,
        change.place,
        what,
        remedy,
        title=f"Plan {'replaces' if change.replaced else 'deletes'} the EKS cluster",
    )


def _report_node_group_deletion(alike: Sequence[PlannedResourceChange]) -> Diagnostic:
    """Report the node groups of one resource that are deleted or replaced in the same way."""
    change, number = alike[0], len(alike)
    what = "a node group" if number == 1 else f"{number} node groups"
    which = "" if number == 1 else f" Affected node groups: {_format_addresses(alike)}."
    if change.destroyed:
        return Diagnostic(
            "TF-002",
            Severity.WARNING,
            change.place,
            f"Applying this plan deletes {what}; the evicted pods need capacity on other node "
            f"groups.{which}",
            "Confirm that the remaining node groups have enough spare capacity, and drain the "
            "nodes before you apply.",
            title=f"Plan deletes {what}",
        )
    if change.actions[0] == "delete":
        return Diagnostic(
            "TF-003",
            Severity.ERROR,
            change.place,
            f"Terraform replaces the node group{_describe_replacement_cause(change)}. All old "
            f"nodes are deleted "
            f"before any new node is created.{which}",
            "Set lifecycle.create_before_destroy to true, and use node_group_name_prefix instead "
            "of a fixed name.",
            title=f"Plan deletes {what} before creating the replacement",
        )
    return Diagnostic(
        "TF-004",
        Severity.WARNING,
        change.place,
        f"Terraform replaces the node group{_describe_replacement_cause(change)}. It creates the "
        f"new group, then "
        f"removes all old nodes at once.{which}",
        "Apply the plan when all pods in the node group can be rescheduled. PodDisruptionBudgets "
        "slow down the eviction.",
        title=f"Plan replaces {what}",
    )


def _format_addresses(changes: Sequence[PlannedResourceChange]) -> str:
    return join_first([each.address for each in changes], 5)


def _parse_minor_version(version: Any) -> int | None:
    parts = str(version).removeprefix("v").split(".")
    return int(parts[1]) if len(parts) > 1 and parts[0] == "1" and parts[1].isdecimal() else None


def _check_version_change(change: PlannedResourceChange) -> Iterator[Diagnostic]:
    before, after = (
        _parse_minor_version(change.before.get("version")),
        _parse_minor_version(change.after.get("version")),
    )
    if before is None or after is None or before <= after <= before + 1:
        return
    names = f"from {change.before['version']} to {change.after['version']}"
    what = (
        "upgrades only one minor version at a time"
        if after > before
        else "does not support downgrades"
    )
    remedy = (
        f"Upgrade to 1.{before + 1} first, then apply each later minor version separately."
        if after > before
        else f"Set version to {change.before['version']}, which the cluster currently runs."
    )
    yield Diagnostic(
        "TF-005",
        Severity.ERROR,
        (*change.place, "version"),
        f"The plan changes the cluster version {names}, but EKS {what}. The apply will fail "
        f"partway through.",
        remedy,
        title="EKS rejects the planned version change",
    )


def _check_endpoint_change(change: PlannedResourceChange) -> Iterator[Diagnostic]:
    before, after = (
        _unwrap_block(tree.get("vpc_config")) for tree in (change.before, change.after)
    )
    public, private = "endpoint_public_access", "endpoint_private_access"
    if before.get(public) is not True or after.get(public) is not False:
        return
    place = (*change.place, "vpc_config", public)
    if after.get(private) is True:
        yield Diagnostic(
            "TF-006",
            Severity.WARNING,
            place,
            "The plan disables the public API endpoint. Clients outside the VPC lose access, "
            "including kubectl, CI pipelines and any Terraform providers that call the "
            "Kubernetes API.",
            "Set up and test private access to the VPC before you apply the plan.",
            title="Plan disables the public API endpoint",
        )
        return
    yield Diagnostic(
        "TF-006",
        Severity.ERROR,
        place,
        "The plan disables the public API endpoint without enabling the private one, which EKS "
        "rejects.",
        f"Set {private} to true, and set up private access to the VPC.",
        title="Plan disables both API endpoints",
    )


def _unwrap_block(value: Any) -> Tree:
    found = value[0] if isinstance(value, list) and value else value
    return found if isinstance(found, dict) else {}


def _check_concurrent_rolling_updates(
    groups: Iterable[PlannedResourceChange],
) -> Iterator[Diagnostic]:
    rolling = [each for each in groups if each.replaced or each.differs(*_ROLLING_UPDATE_ARGUMENTS)]
    if len(rolling) < 2:
        return
    yield Diagnostic(
        "TF-007",
        Severity.WARNING,
        rolling[0].place,
        f"{len(rolling)} node groups replace their nodes at the same time: "
        f"{_format_addresses(rolling)}.",
        "Apply with -parallelism=1 to update one node group at a time.",
        title="Several node groups are updated at the same time",
    )
