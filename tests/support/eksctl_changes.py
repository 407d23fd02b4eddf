"""States of a small eksctl cluster, and the steps that the planner finds between them."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any

from advisor.catalog import bundled
from advisor.formats.editing.node_group_replacement import select_eksctl_pod_network
from advisor.formats.eksctl import WRITTEN_FOR
from advisor.formats.eksctl.draft import EksctlExportContext
from advisor.formats.eksctl.planner import ChangeSteps, ClusterState, plan_steps
from advisor.formats.eksctl.planner.running_cluster import ConfigFile
from advisor.formats.exporting.history import History
from tests.support.tables import EKSCTL, build_design

REGION = "--region eu-central-1"
CLUSTER = f"--cluster shop {REGION}"
"""The options with which eksctl finds the cluster."""
EKS_CLUSTER = f"{REGION} --cluster-name shop"
"""The options with which ``aws eks`` finds a part of the cluster."""

AUTO_MODE = {"autoscaling.engine": "auto-mode"}
KARPENTER = {"autoscaling.engine": "karpenter"}
PREFIX_CNI = {"name": "vpc-cni", "configurationValues": "env: {ENABLE_PREFIX_DELEGATION: 'true'}"}

_CALL = re.compile(r"\b(?:eksctl|aws) [a-z0-9]+ (?!describe-|list-|get-|wait )[a-z][a-z-]+")


def build_draft(changes: Mapping[str, Any]) -> EksctlExportContext:
    """Return the draft of a default eksctl design after ``changes``."""
    return EksctlExportContext(build_design(EKSCTL | dict(changes)), bundled(), WRITTEN_FOR)


def state(changes: Mapping[str, Any] | None = None, **config: Any) -> ClusterState:
    """Return a cluster whose design has ``changes``, and whose config has only the given keys."""
    files = [ConfigFile("shop.yaml", config)]
    return ClusterState(build_draft(changes or {}), files, select_eksctl_pod_network([config]))


def group(name: str = "web", **settings: Any) -> dict[str, Any]:
    """Return a node group of a config, with 3 to 6 nodes. None removes a key."""
    sizes = {"minSize": 3, "desiredCapacity": 4, "maxSize": 6}
    found = {"name": name, "instanceType": "m6i.large", **sizes, **settings}
    return {key: value for key, value in found.items() if value is not None}


def plan(*states: ClusterState, history: History | None = None, **last: Any) -> ChangeSteps:
    """Return the steps that reach the last of ``states``. ``last`` has its other arguments."""
    history = history or History()
    for each in states[:-1]:
        plan_steps(each, history, {})
        history = History(history.entries)
    return plan_steps(states[-1], history, **{"renamed": {}} | last)


def list_calls(steps: Iterable[str]) -> list[str]:
    """Return the eksctl and AWS CLI commands that change something, without their options."""
    return [call for step in steps for call in _CALL.findall(step)]


def if_found(lookup: str, command: str, missing: str) -> str:
    """Return the step that skips ``command`` for the error ``missing``, and fails for any other."""
    return (
        f"if answer=$({lookup} 2>&1); then {command}; "
        f'elif [[ $answer != *{missing}* ]]; then echo "$answer" >&2; false; fi'
    )


def if_output(lookup: str, test: str, command: str) -> str:
    """Return the step that runs ``command`` if the output of ``lookup`` passes ``test``."""
    return f"found=$({lookup}) && if [ {test} ]; then {command}; fi"
