"""The calls of the AWS CLI and kubectl that other steps start from."""

from __future__ import annotations

from typing import Final

from advisor.formats.steps.calls import Call, Word, call_program
from advisor.formats.steps.library import BASICS, Library

PACKAGE: Final = "advisor.formats.exporting.cluster_steps"
COMMON: Final = Library(PACKAGE, "common.sh")
RUN_KUBECTL: Final = Call(("run_kubectl",), BASICS)
"""Reaches the cluster that ``KUBE`` selects, whatever the current context."""


def call_aws(command: str, region: str, *options: Word, into: str = "") -> Call:
    """Return an AWS CLI command, such as ``eks wait cluster-active``. ``region`` can be empty."""
    place = ("--region", region) if region else ()
    return call_program("aws", *command.split(), *place, *options, into=into)
