"""The steps for Karpenter and EKS Auto Mode."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from advisor.formats.aws.partitions import get_aws_partition
from advisor.formats.eksctl.permissions import get_karpenter_node_role_name
from advisor.formats.eksctl.planner.running_cluster import (
    CLUSTER_PARTS,
    RunningCluster,
    pipe_config,
)
from advisor.formats.eksctl.planner.state import ClusterState
from advisor.formats.exporting.auto_mode_switch import track_auto_mode
from advisor.formats.exporting.cluster_steps.common import RUN_KUBECTL
from advisor.formats.exporting.history import History
from advisor.formats.exporting.shell import quote_shell_word
from advisor.formats.steps.calls import Expansion, call_function
from advisor.formats.steps.step import Consent, Notice, Once, Procedure, Prose, Step, compute_digest
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.vocabulary import EksAuthMode

POD_NETWORK: Final = ("setting", "pod network")
_UPDATE_AUTO_MODE: Final = "update auto-mode-config"
"""It also updates the IAM roles, and does nothing if the cluster matches (pkg/actions/automode)."""
_KARPENTER_NOTE: Final = (
    "A node keeps the pod subnet and the pod limit that it started with. A new annotation on each "
    "NodePool makes Karpenter replace its nodes. It starts each new node first, and follows the "
    "NodePool's budgets."
)


def admit_karpenter_nodes(design: Design) -> Iterator[Step]:
    """Yield the step that creates their access entry. eksctl adds them only to aws-auth."""
    if not uses_karpenter(design) or design.identity.eks_auth_mode != EksAuthMode.API:
        return
    cluster, role = RunningCluster.from_design(design), get_karpenter_node_role_name(design)
    partition = get_aws_partition(cluster.region)
    arn = Expansion(f'arn:{partition}:iam::"$account":role/{quote_shell_word(role)}')
    create = cluster.call_eks("create-access-entry", "--type", "EC2_LINUX", "--principal-arn", arn)
    if tags := design.account.tags:
        create = create.extend("--tags", json.dumps(tags))
    yield Step(
        "Let Karpenter's nodes join",
        [cluster.call_aws("sts get-caller-identity", query="Account", into="account"), create],
        "aws eks create-access-entry",
        check=call_function(CLUSTER_PARTS, "has_node_entry", partition, role),
    )


def enable_node_platform(state: ClusterState, history: History) -> Iterator[Step]:
    """Yield the steps for a cluster that starts to use Auto Mode or Karpenter."""
    if uses_auto_mode(state.design) and track_auto_mode(state.design, history):
        file = state.files[0]
        yield Step(
            "Enable Auto Mode",
            [file.call_eksctl(_UPDATE_AUTO_MODE)],
            f"eksctl {_UPDATE_AUTO_MODE}",
            once=Once("Auto Mode", file.config.get("autoModeConfig")),
        )
    for step in admit_karpenter_nodes(state.design):
        if history.track("access entry", "karpenter"):
            yield replace(step, once=Once("Karpenter", None))


def replace_karpenter_nodes(state: ClusterState, history: History) -> Procedure:
    """Return the step that makes the nodes drift if they have another pod network."""
    network = state.pod_network
    if not (history.track(*POD_NETWORK, network) and uses_karpenter(state.design)):
        return Procedure()
    metadata = {"annotations": {"k8s-advisor/pod-network": compute_digest(network)}}
    patch = json.dumps({"spec": {"template": {"metadata": metadata}}})
    step = Step(
        "Have Karpenter replace its nodes",
        [call_function(CLUSTER_PARTS, "patch_node_pools", patch)],
        "kubectl patch",
        once=Once("pod network", network),
    )
    return Procedure([step], [Notice(Prose(_KARPENTER_NOTE, Consent.REVIEW), network)])


def guard_move_to_auto_mode(last_groups: Sequence[str], *, loses_driver: bool) -> Iterator[Step]:
    """Yield the checks before the last node groups or the EBS CSI add-on are deleted."""
    losses = [sorted(last_groups), loses_driver]
    # A driver that Helm has installed is in no config.
    if last_groups or loses_driver:
        yield Step(
            "Check that the volumes are migrated",
            [call_function(CLUSTER_PARTS, "require_migrated_volumes")],
            "kubectl get persistentvolumes",
            once=Once("volumes", losses, lasts_whole_run=True),
        )
    if last_groups:  # this fails if there is no NodePool
        wait = ("wait", "--for=condition=Ready", "--timeout=5m", "nodepools.karpenter.sh", "--all")
        yield Step(
            "Wait for the NodePools",
            [RUN_KUBECTL.extend(*wait)],
            "kubectl wait --for=condition=Ready",
            once=Once("NodePools", losses, lasts_whole_run=True),
        )


def disable_auto_mode(state: ClusterState, history: History) -> Iterator[Step]:
    """eksctl needs a config that says so, which one without ``autoModeConfig`` does not."""
    if uses_auto_mode(state.design) or not track_auto_mode(state.design, history):
        return
    settings = {"autoModeConfig": {"enabled": False}}
    instruction = Prose(
        "Drain the nodes of Auto Mode, and move the traffic off its load balancers. Then "
        "disable it, which deletes both:",
        Consent.PERSON,
    )
    yield Step(
        "Disable Auto Mode",
        [instruction, pipe_config(state.format_config(settings), _UPDATE_AUTO_MODE)],
        f"eksctl {_UPDATE_AUTO_MODE}",
        once=Once("Auto Mode", settings),
    )
