"""What a running cluster goes through when EKS Auto Mode is enabled or disabled.

Amazon EKS User Guide, "Enable EKS Auto Mode on existing EKS clusters" and "Disable EKS Auto Mode".
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.formats.exporting.history import History
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode

_KIND, _NAME = "Auto Mode", "cluster"
_ENABLING: Final = (
    "If the cluster does not use Auto Mode yet, plan to migrate its volumes and load balancers. "
    "Auto Mode cannot mount the volumes of the EBS CSI driver, or take over the load balancers of "
    "the AWS Load Balancer Controller, and these steps can remove both controllers."
)
_DISABLING: Final = (
    "If the cluster still uses Auto Mode, plan to migrate its pods, volumes and load balancers. "
    "Disabling it terminates its nodes and deletes its load balancers. Its EBS volumes are kept, "
    "but the EBS CSI driver cannot mount their PersistentVolumes."
)


def track_auto_mode(design: Design, history: History) -> bool:
    """Return whether an earlier export differs from ``design`` in its use of Auto Mode."""
    if history.previous is not None and uses_auto_mode(history.previous):
        history.add_latest(_KIND, [_NAME])
    if uses_auto_mode(design):
        return history.track(_KIND, _NAME)
    return history.was_exported(_KIND, _NAME)


def describe_auto_mode_switch(design: Design | None, history: History) -> Iterator[str]:
    """Yield the warning that comes before the steps, whichever tool makes the switch."""
    if design is not None and track_auto_mode(design, history):
        yield _ENABLING if uses_auto_mode(design) else _DISABLING
