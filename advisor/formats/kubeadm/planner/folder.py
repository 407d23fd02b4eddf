"""Read the state of an exported folder, which also has the files of any etcd nodes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Final

from advisor.formats.aws.writing.network.api_access import describe_api_host
from advisor.formats.exporting.change_plan import ChangePlan, parse_file
from advisor.formats.exporting.history import History
from advisor.formats.exporting.node_replacement import track_pod_addresses
from advisor.formats.kubeadm.draft import (
    KubeadmDraft,
    has_dedicated_etcd,
    list_etcd_nodes,
    list_joinable_node_groups,
)
from advisor.formats.kubeadm.planner import node_files
from advisor.formats.kubeadm.planner.steps import ClusterState, plan_steps, run_init_phase
from advisor.formats.steps.calls import (
    Expansion,
    call_program,
)
from advisor.formats.steps.step import Consent, Mode, Notice, Prose, Step

USE_ADMIN_KUBECONFIG: Final = call_program("export", Expansion('KUBECONFIG="$PWD/admin.conf"'))
_COPY_FILES: Final = (
    "Copy the YAML files of this folder to the nodes, and run the commands there as root."
)


def plan_change(draft: KubeadmDraft, files: Mapping[str, str], history: History) -> ChangePlan:
    """Return the steps that apply ``files`` to a running cluster."""
    design = draft.design
    preparation, config = node_files.prepare_main_config(draft)
    registrations = {
        pool.name: [
            parse_file(files, draft.file(f"{part}-{pool.name}")) for part in ("join", "kubelet")
        ]
        for pool in list_joinable_node_groups(design)
    }
    state = ClusterState(
        design,
        parse_file(files, draft.file()),
        config,
        registrations,
        preparation=[*node_files.install_audit_policy(draft), *preparation],
        key_creation=node_files.create_encryption_key(draft),
        how_to_join="as in step 2 of the README",
        changes_pod_addresses=track_pod_addresses(design, history),
    )
    plan = plan_steps(state, history)
    notes = (_COPY_FILES, *describe_api_host(design))
    return replace(
        plan,
        apply=[
            Step("", [USE_ADMIN_KUBECONFIG]),
            *_reconfigure_etcd(draft, files, history),
            *plan.apply,
        ],
        notes=[Notice(Prose(text, Consent.PERSON)) for text in notes],
        variables={"KUBE": ("--kubeconfig", "admin.conf")},
    )


def _reconfigure_etcd(
    draft: KubeadmDraft, files: Mapping[str, str], history: History
) -> Iterator[Step]:
    if not has_dedicated_etcd(draft.design):
        return
    members = [parse_file(files, draft.file(node.name)) for node in list_etcd_nodes(draft.design)]
    if history.track("setting", "etcd", members):
        introduction = (
            "Add or remove etcd members with etcdctl member first. Then, on one etcd node at a "
            "time, replacing MEMBER with the node's name:"
        )
        yield Step(
            "Reconfigure etcd",
            [
                Prose(introduction),
                node_files.install_etcd_config(draft),
                run_init_phase(node_files.NODE_CONFIG, "etcd", "local"),
            ],
            "kubeadm init phase etcd local",
            mode=Mode.MANUAL,
        )
