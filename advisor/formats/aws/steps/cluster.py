"""Read an EKS cluster and connect to it."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from advisor.formats.exporting.cluster_steps.common import COMMON, call_aws, wait_for_success
from advisor.formats.steps.calls import Call, Word, call_function, expand_variable
from advisor.formats.steps.library import Library
from advisor.formats.steps.step import Step
from advisor.model.design import Design

PACKAGE: Final = "advisor.formats.aws.steps"
EKS: Final = Library(PACKAGE, "cluster.sh", (COMMON,))


def build_variables(design: Design) -> dict[str, Word | tuple[Word, ...]]:
    """Return what the libraries read. The connecting step sets ``KUBE``."""
    return {"CLUSTER": design.name, "REGION": design.placement.region}


def call_eks(design: Design, command: str, *options: Word) -> Call:
    """Return an ``aws eks`` command in the design's Region. ``command`` may have two words."""
    return call_aws(f"eks {command}", design.placement.region, *options)


def start_cluster_update(design: Design, *options: Word) -> Call:
    """Return the call that starts an update of the cluster, and keeps its ID in a variable."""
    output = ("--query", "update.id", "--output", "text")
    start = call_eks(design, "update-cluster-config", "--name", design.name, *options, *output)
    return replace(start, into="update")


def update_cluster_config(design: Design, *options: Word) -> list[Call]:
    """Return the calls with which a README updates the cluster, and waits for the result."""
    start = start_cluster_update(design, *options)
    update = ("--name", design.name, "--update-id", expand_variable(start.into))
    return [start, wait_for_success("update.status", call_eks(design, "describe-update", *update))]


def log_in(design: Design) -> Call:
    """Return the call that writes the cluster's kubeconfig entry. It replaces an existing one."""
    return call_eks(design, "update-kubeconfig", "--name", design.name)


def select_context(login: Call) -> Call:
    """Return the call that selects the cluster in the user's kubeconfig, and keeps its entry."""
    return call_function(EKS, "select_context", *login.words)


def connect_to_cluster(login: Call | None = None) -> Step:
    """Return the step after which ``run_kubectl`` works.

    A folder passes ``log_in``, which also connects its other scripts and the user's own kubectl.
    """
    if login is None:
        calls = [call_function(EKS, "use_own_kubeconfig")]
    else:
        calls = [select_context(login), call_function(EKS, "export_own_kubeconfig")]
    return Step("", calls, connects=True)
