"""The keys that kops needs in its state store before an update (cloudup/apply_cluster.go)."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from advisor.formats.exporting.history import History
from advisor.formats.kops.planner.state import ClusterState
from advisor.formats.kops.pod_network import needs_cilium_ipsec_secret
from advisor.formats.kops.specs import find_cluster_spec
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.step import Once, Phase, Step

SECRETS_TEMPLATE: Final = (
    r"apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\n"
    r"resources: [{resources: [secrets], providers: "
    r"[{secretbox: {keys: [{name: key1, secret: %s}]}}, {identity: {}}]}]\n"
)
"""For printf. The last provider keeps the existing Secrets readable."""
IPSEC_TEMPLATE: Final = r"keys: 3 rfc4106(gcm(aes)) %s 128\n"


def store_missing_keys(state: ClusterState, history: History) -> list[Step]:
    """Return the steps for a creation, and those for the keys that an edit adds.

    Any other key that a running cluster has lost must be restored, and not generated again.
    """
    steps = dict(_list_key_steps(state))
    added = [name for name in steps if history.track("secret", name)]
    return [
        *(replace(step, phase=Phase.CREATION) for step in steps.values()),
        *(replace(steps[name], phase=Phase.CHANGE, once=Once("key", name)) for name in added),
    ]


def _list_key_steps(state: ClusterState) -> Iterator[tuple[str, Step]]:
    cluster, security = state.cluster, state.draft.design.security

    def generate(purpose: str, function: str, template: str, name: str) -> tuple[str, Step]:
        return f"secrets {name}", Step(
            f"Create the key for {purpose}",
            [cluster.call_function(function, template, name)],
            f"kops create secret {name}",
            check=cluster.call_function("has_kops_secret", name),
        )

    if security.secrets_encryption:
        yield generate("Secrets", "create_secrets_key", SECRETS_TEMPLATE, "encryptionconfig")
    if needs_cilium_ipsec_secret(state.draft):
        yield generate("IPsec", "create_ipsec_key", IPSEC_TEMPLATE, "ciliumpassword")
    # sshKeyName names an existing EC2 key pair. An empty one means no key.
    if security.ssh_cidrs and get_nested(find_cluster_spec(state.documents), "sshKeyName") is None:
        step = Step(
            "Store the SSH key in the file that SSH_PUBLIC_KEY names",
            [cluster.call_function("store_ssh_key")],
            "kops create sshpublickey",
            check=cluster.call_function("has_ssh_key"),
        )
        yield "sshpublickeys", step
