"""Keeps a search from offering nodes on which pods stay Pending that run today."""

from __future__ import annotations

from collections import Counter
from functools import cached_property

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.vocabulary import NodeAutoscaler
from advisor.plan.capacity.node_templates import build_node_templates
from advisor.plan.placement.simulation import Size, build_scheduling_model, simulate_model
from advisor.scheduling import NodeTemplate
from advisor.scheduling.eligibility import iter_label_requirements


class SchedulingCheck:
    """Compares the nodes of candidate designs with those of an original design."""

    def __init__(self, original: Design, catalog: Catalog) -> None:
        self._original, self._catalog = original, catalog

    def accepts(self, design: Design) -> bool:
        """Return whether no workload has more Pending pods than in the original design.

        Without pod shapes there is nothing to simulate, and the guards say what may not fit.
        """
        if not self._original.workload.shapes or self.has_equivalent_nodes(design):
            return True
        pairs = zip(self._original_pending, self._count_pending(design), strict=True)
        return all(
            before is None or (after is not None and after <= before) for before, after in pairs
        )

    def has_equivalent_nodes(self, design: Design) -> bool:
        """Return whether only the nodes differ, and each still takes the pods that it takes now."""
        original = self._original
        ignored = {name: getattr(original, name) for name in ("nodes", "origin", "kubernetes")}
        if design.model_copy(update=ignored) != original:
            return False
        sizes = [
            [(p.name, p.min, p.desired, p.max) for p in d.nodes.pools] for d in (original, design)
        ]
        if sizes[0] != sizes[1]:
            return False
        before, after = self._original_templates, build_node_templates(design, self._catalog)
        if not before or not after or len(before) != len(after):
            return False
        return all(map(self._can_stand_in, before, after))

    def _can_stand_in(self, old: NodeTemplate, new: NodeTemplate) -> bool:
        return (
            (old.zones, old.taints, old.host_ports) == (new.zones, new.taints, new.host_ports)
            and all(has >= had for had, has in zip(old.free, new.free, strict=True))
            and all(old.labels.get(key) == new.labels.get(key) for key in self._selected_labels)
        )

    @cached_property
    def _original_templates(self) -> tuple[NodeTemplate, ...] | None:
        return build_node_templates(self._original, self._catalog)

    @cached_property
    def _selected_labels(self) -> frozenset[str]:
        shapes = self._original.workload.shapes
        return frozenset(rule.key for shape in shapes for rule in iter_label_requirements(shape))

    def read_inputs(self, design: Design) -> object:
        """Read every field that `accepts` depends on, so that a tracer can record them."""
        sizes = [(pool.min, pool.desired, pool.max) for pool in design.nodes.pools]
        return sizes, build_scheduling_model(design, self._catalog, peak=True)

    @cached_property
    def _original_pending(self) -> list[Counter[str] | None]:
        return self._count_pending(self._original)

    def _count_pending(self, design: Design) -> list[Counter[str] | None]:
        """Return the Pending pods by workload in each scenario; None if it cannot be simulated."""
        scaled = self._original.autoscaling.engine != NodeAutoscaler.NONE
        scenarios: list[tuple[Size, bool, bool]] = [
            ("desired", False, False),
            ("max" if scaled else "desired", True, False),
        ]
        if self._original.goals.survive_zone_loss:
            scenarios += [("desired", False, True), ("min", True, True)]
        models = {
            peak: build_scheduling_model(design, self._catalog, peak=peak) for peak in (False, True)
        }
        counts: list[Counter[str] | None] = []
        for size, peak, lose_zone in scenarios:
            model = models[peak]
            sizes = tuple((pool.name, getattr(pool, size)) for pool in design.nodes.pools)
            verdict = None if isinstance(model, str) else simulate_model(model, sizes, lose_zone)
            if verdict is None or verdict.fits is None:
                counts.append(None)
            else:
                counts.append(Counter({pods.name: pods.pending for pods in verdict.failures}))
        return counts
