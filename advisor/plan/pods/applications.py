"""The one model of an application, for failure scenarios, dependency analysis and downtime.

It merges ``workload.applications`` with the pod shapes that ``--load`` reads.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import lru_cache
from typing import Final, NamedTuple

from advisor.model.design import Application, Design
from advisor.model.sections.shapes import JOB_KINDS, STATED_PODS, PodShape
from advisor.model.values.quorum import quorum
from advisor.model.vocabulary import ApplicationVolume, NodeAutoscaler

INGRESS_BACKENDS: Final = "behind-the-balancer"
"""Stands for the pods that receive ingress traffic, if no application is critical."""
CLUSTER_DNS: Final = "cluster-dns"

_LABELS: Final = {INGRESS_BACKENDS: "the application", CLUSTER_DNS: "CoreDNS"}


class ApplicationModel(NamedTuple):
    """What decides whether an application outlasts a failure."""

    name: str
    replicas: int
    critical: bool = True
    """Whether its outage is an outage of the workloads. Otherwise they are only degraded."""
    zonal_volume: bool = False
    """Whether each pod has a volume that binds it to one AZ."""
    quorum: int = 1
    """The number of pods that must run."""
    zone_spread: bool = False
    has_budget: bool = False
    """Whether a PodDisruptionBudget covers the pods."""
    autoscaled: bool = False
    calls_aws: bool | None = False
    """None if the design does not say."""
    registries: tuple[str, ...] = ()
    """Empty if the design does not say."""
    runs_on: str | None = None
    shape: PodShape | None = None

    @property
    def label(self) -> str:
        """The name to use in a sentence."""
        return _LABELS.get(self.name, self.name)

    @property
    def is_batch(self) -> bool:
        """Whether its pods run to completion, so that a restart only delays the work."""
        return self.shape is not None and self.shape.kind in JOB_KINDS

    @property
    def loses_data_with_node(self) -> bool:
        """Whether the only copy of its data is on the disk of one node."""
        return self.replicas == 1 and self.shape is not None and bool(self.shape.data_on_node)

    @property
    def may_have_standby(self) -> bool:
        """Whether two loaded pods may be a primary and a standby. Manifests do not show that."""
        return self.shape is not None and self.zonal_volume and self.replicas == 2

    @property
    def certain_quorum(self) -> int:
        """The number of pods below which it is known to be down."""
        return 1 if self.may_have_standby else self.quorum

    @property
    def needs_egress(self) -> bool:
        """Whether it makes the design's outbound calls. A database is assumed only to serve."""
        return not self.zonal_volume and self.name != CLUSTER_DNS

    def count_pods_left(self, zones: int, lost: int) -> int:
        """Return the pods that remain if they span ``zones`` AZs and ``lost`` of these fail.

        A design does not say where each pod runs, so the failed AZs hold the most.
        """
        if lost >= zones:
            return 0
        each, rest = divmod(self.replicas, zones)
        return self.replicas - each * lost - min(rest, lost)


def list_applications(design: Design) -> tuple[ApplicationModel, ...]:
    """Return the design's applications, followed by cluster DNS if it runs as a Deployment."""
    workload = design.workload
    applications = _merge_applications(workload.applications, workload.shapes)
    if not any(application.critical for application in applications):
        backends = ApplicationModel(
            INGRESS_BACKENDS,
            max(1, design.load_balancing.backend_replicas),
            zone_spread=True,
            has_budget=True,
            calls_aws=False if applications else None,
        )
        applications += (backends,)
    if design.autoscaling.engine == NodeAutoscaler.AUTO_MODE:  # runs DNS on each node
        return applications
    replicas = max(1, design.network.dns.replicas)
    return (
        *applications,
        ApplicationModel(CLUSTER_DNS, replicas, zone_spread=True, has_budget=True),
    )


def derive_application_name(workload_name: str) -> str:
    """Return the name under which ``workload.applications`` lists a loaded workload."""
    return re.sub("[^a-z0-9-]+", "-", workload_name.lower())[:63].strip("-")


@lru_cache(maxsize=32)
def _merge_applications(
    listed: tuple[Application, ...], shapes: tuple[PodShape, ...]
) -> tuple[ApplicationModel, ...]:
    return tuple(_iter_applications(listed, shapes))


def _iter_applications(
    listed: tuple[Application, ...], shapes: tuple[PodShape, ...]
) -> Iterator[ApplicationModel]:
    by_name = {application.name: application for application in listed}
    loaded = set()
    for shape in shapes:
        name = derive_application_name(shape.name.rpartition("/")[2])
        loaded.add(name)
        # Stated pods say what a node must have, and nothing about their replicas.
        if shape.kind != "DaemonSet" and shape.replicas and shape.name not in STATED_PODS:
            yield _model_shape(shape, by_name.get(name))
    for application in listed:
        if not application.daemonset and application.name not in loaded:
            yield _model_application(application)


def _model_application(application: Application) -> ApplicationModel:
    replicas = max(1, application.replicas)
    zonal = application.volume == ApplicationVolume.EBS
    # Without replication, every volume holds data that no other pod can serve.
    needed = quorum(replicas) if application.replicated else replicas
    budget = application.pdb_min_available, application.pdb_max_unavailable
    return ApplicationModel(
        application.name,
        replicas,
        critical=application.critical,
        zonal_volume=zonal,
        quorum=needed if zonal else 1,
        zone_spread=application.zone_spread,
        has_budget=budget != (None, None),
        autoscaled=application.autoscaled,
        calls_aws=application.uses_aws_api,
        registries=application.registries,
        runs_on=application.runs_on,
    )


def _model_shape(shape: PodShape, listed: Application | None) -> ApplicationModel:
    """Manifests show neither replication nor AWS calls. Pods with volumes need a majority."""
    return ApplicationModel(
        shape.name,
        shape.replicas,
        critical=shape.kind not in JOB_KINDS,
        zonal_volume=bool(shape.volumes),
        quorum=quorum(shape.replicas) if shape.volumes else 1,
        zone_spread=bool(
            shape.zone_max_skew or shape.one_per_zone or (listed and listed.zone_spread)
        ),
        has_budget=bool(shape.budgets),
        autoscaled=(shape.peak_replicas or 0) > shape.replicas,
        calls_aws=_get_stated_aws_calls(listed),
        registries=shape.registries or (listed.registries if listed else ()),
        shape=shape,
    )


def _get_stated_aws_calls(listed: Application | None) -> bool | None:
    """``--load`` leaves ``uses_aws_api`` at its default, so only true is a statement."""
    return True if listed and listed.uses_aws_api else None
