"""The calls of the AWS CLI and kubectl that other steps start from."""

from __future__ import annotations

from typing import Final

from advisor.formats.steps.calls import Call, Word, call_function, call_program
from advisor.formats.steps.library import BASICS, Library

PACKAGE: Final = "advisor.formats.exporting.cluster_steps"
COMMON: Final = Library(PACKAGE, "common.sh")
RUN_KUBECTL: Final = Call(("run_kubectl",), BASICS)
"""Reaches the cluster that ``KUBE`` selects, whatever the current context."""


def call_aws(command: str, region: str, *options: Word, into: str = "") -> Call:
    """Return an AWS CLI command, such as ``eks describe-cluster``. ``region`` can be empty."""
    place = ("--region", region) if region else ()
    return call_program("aws", *command.split(), *place, *options, into=into)


def wait_for_success(query: str, describe: Call) -> Call:
    """Return the call that waits for an update, whose status ``describe`` has at ``query``."""
    return call_function(COMMON, "wait_for_success", query, *describe.words)
