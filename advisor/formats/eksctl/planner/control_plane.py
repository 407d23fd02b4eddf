"""The steps for the control plane logs and the KMS key for Secrets."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from advisor.formats.aws.writing.features import get_secrets_key_arn
from advisor.formats.eksctl.planner.running_cluster import CLUSTER_PARTS, RunningCluster
from advisor.formats.exporting.bundle_model.secrets_key import needs_prepared_key
from advisor.formats.exporting.history import History
from advisor.formats.steps.calls import call_function, expand_variable
from advisor.formats.steps.step import Once, Prose, Step
from advisor.model.design import Design
from advisor.model.vocabulary import ControlPlaneLog

_ENCRYPT: Final = "utils enable-secrets-encryption"
_UPDATE_LOGS: Final = "utils update-cluster-logging"


def update_log_types(design: Design, history: History) -> Iterator[Step]:
    """Yield the step that enables and disables the changed log types."""
    enabled = set(design.control_plane.logs)
    changed = {log for log in ControlPlaneLog if history.track("log type", log, log in enabled)}
    options = [
        f"--{verb}-types={','.join(sorted(types))}"
        for verb, types in (("enable", changed & enabled), ("disable", changed - enabled))
        if types
    ]
    # The records of earlier releases have only this entry.
    if history.track("setting", "control_plane.logs", ",".join(sorted(enabled))):
        update = RunningCluster.from_design(design).call_eksctl(_UPDATE_LOGS, *options, "--approve")
        title = "Update the control plane logs"
        yield Step(title, [update], f"eksctl {_UPDATE_LOGS}", once=Once("logs", options))


def get_secrets_key_alias(design: Design) -> str:
    """Return the alias of the key that the prepare script creates, if it creates one."""
    return f"alias/{design.name}-secrets" if needs_prepared_key(design) else ""


def encrypt_secrets(design: Design, *introduction: Prose) -> Step:
    """Return the step that attaches the design's key, unless the cluster has one."""
    cluster, arn = RunningCluster.from_design(design), get_secrets_key_arn(design)
    calls = [cluster.call_eksctl(_ENCRYPT, "--key-arn", arn or expand_variable("key"))]
    if not arn:
        alias = ("--key-id", get_secrets_key_alias(design))
        lookup = cluster.call_aws("kms describe-key", *alias, query="KeyMetadata.Arn", into="key")
        calls.insert(0, lookup)
    check = call_function(CLUSTER_PARTS, "has_secrets_key")
    return Step("Encrypt Secrets", [*introduction, *calls], f"eksctl {_ENCRYPT}", check=check)


def update_secrets_encryption(design: Design, history: History) -> Iterator[Step]:
    """Yield the step for a new key. EKS cannot remove one."""
    step, key = (
        encrypt_secrets(design),
        get_secrets_key_arn(design) or get_secrets_key_alias(design),
    )
    # The records of earlier releases have the digest of exactly this text.
    recorded = " && ".join(call.format() for call in step.calls) if key else ""
    if history.track("setting", "security.secrets_encryption", recorded) and key:
        yield replace(step, once=Once("key", key))
