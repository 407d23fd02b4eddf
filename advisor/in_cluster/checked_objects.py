"""The one verdict on a cluster's objects, for a proposal, a design, an export or foreign files."""

from __future__ import annotations

from collections.abc import Mapping

from advisor.evaluate import Evaluation
from advisor.in_cluster.checks.pod_admission import POD_SECURITY_RULE, list_unchecked_workloads
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.exported_objects import IN_EXPORT, join_export
from advisor.in_cluster.findings import add_object_findings, find_problems
from advisor.model.values.position import Position
from advisor.rules import RuleBook


class CheckedObjects:
    """What the checks find in the objects of a cluster, together with those of its export."""

    def __init__(self, cluster: JoinedCluster, *, has_workload: bool) -> None:
        """``has_workload`` is whether the pods of the design were read from these objects."""
        joined = join_export(cluster)
        # The rules check the design itself, and name the field to change.
        self.problems = [each for each in find_problems(joined) if each.position != IN_EXPORT]
        self.unchecked_workloads = list_unchecked_workloads(joined) if has_workload else []
        """The workloads of which it is unknown whether Pod Security admits them."""
        self._decided = [POD_SECURITY_RULE] if has_workload and not self.unchecked_workloads else []

    @property
    def rejected_workloads(self) -> tuple[str, ...]:
        """The workloads whose pods Pod Security does not admit."""
        return tuple(each.name for each in self.problems if each.check == POD_SECURITY_RULE)

    def add_findings(
        self, evaluation: Evaluation, field_positions: Mapping[str, Position], rules: RuleBook
    ) -> Evaluation:
        """Return ``evaluation`` with the findings about the objects."""
        return add_object_findings(evaluation, self.problems, field_positions, rules, self._decided)
