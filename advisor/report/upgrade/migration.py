"""The phases of a migration to a new cluster, as an alternative to upgrading in place."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.actions.upgrade.plan import UpgradeResult
from advisor.formats.exporting.shell import format_option
from advisor.model.shell import quote_shell_word
from advisor.model.vocabulary import Tool
from advisor.text import format_count
from advisor.upgrade import UpgradePlan
from advisor.versions import parse_major_minor

_MINUTES_PER_VOLUME = (15, 30)
_FIRST_WITH_BACKUPS = "1.12"
_SNAPSHOT_ETCD_VOLUMES = (
    (
        "found=$(aws ec2 describe-volumes --query 'Volumes[].VolumeId' --output text "
        "--filters Name=tag-key,Values=k8s.io/etcd/main,k8s.io/etcd/events)"
    ),
    # zsh does not split $found. In parentheses, exit ends only the loop.
    (
        '(for volume in $(echo "$found"); do '
        'aws ec2 create-snapshot --volume-id "$volume" || exit; done)'
    ),
)
_DELETION_NOTES = {
    Tool.TERRAFORM: "Run this in the old root module, with its variables. Then apply it.",
    Tool.KUBEADM: "Run this on each node. Then delete the instances, volumes and load balancers.",
    Tool.CAPA: "Run this in the management cluster.",
}


def list_migration_phases(result: UpgradeResult) -> list[tuple[str, list[str], list[str]]]:
    """Return the phases of ``build_migration_phases`` for a planned upgrade."""
    arguments = result.arguments or (result.plan.design.name,)
    return list(
        build_migration_phases(result.plan, result.cluster_name, *arguments, start=result.start)
    )


def build_migration_phases(
    plan: UpgradePlan, cluster: str, *arguments: str, start: str | None = None
) -> Iterator[tuple[str, list[str], list[str]]]:
    """Yield the title, text and commands of each phase of a migration to a new cluster.

    ``cluster`` is the name that the provisioning tool uses. ``arguments`` select the cluster in
    k8s-advisor commands, and ``start`` is the value of ``--from``.
    """
    yield from _build_risk_and_backup_phases(plan, cluster)
    name = " ".join(map(quote_shell_word, arguments))
    running = format_option("from", start or "")
    compare = [f"k8s-advisor compare {name} next"]
    if arguments[0] == "--live":
        compare = [f"k8s-advisor import {name} --name current", "k8s-advisor compare current next"]
    target = plan.design.provisioner.tool.value
    save = f"k8s-advisor upgrade {name}{running} --to {plan.end} --new-cluster --name next"
    start_from = (
        f"Start from this cluster's design at Kubernetes {plan.end}, with its errors fixed."
    )
    yield "1  Design the new cluster", [start_from], [save, *compare]
    yield (
        "2  Create the new cluster",
        [
            "If the new cluster gets a new VPC, change its CIDR so that the two can be peered.",
            "Export it, and then follow next/README.md.",
        ],
        [f"k8s-advisor export {target} next -o next/"],
    )
    yield (
        "3  Update the manifests",
        [
            (
                "Test the updated manifests on the new cluster, where they cannot affect running "
                "workloads."
            ),
            (
                "Use IAM roles for service accounts instead of the node role. Remove docker.sock "
                "mounts and PodSecurityPolicies."
            ),
        ],
        [
            f"k8s-advisor upgrade {name}{running} --load manifests/",
            "kubectl --context next apply --dry-run=server -f manifests/",
        ],
    )
    yield (
        "4  Migrate stateless applications",
        ["Deploy and test them, then shift traffic with weighted DNS records: 5%, 50%, 100%."],
        [],
    )
    volumes = plan.design.workload.stateful_volumes or 0
    low, high = (each * volumes for each in _MINUTES_PER_VOLUME)
    outage = (
        f" Migrating the volumes one at a time causes {low} to {high} minutes of downtime in total."
        if volumes
        else ""
    )
    each = (
        f"For each volume, stop the application and take a snapshot. Restore the snapshot in the "
        f"new node's AZ, create a PersistentVolume for ebs.csi.aws.com, and start the "
        f"application. Allow 15 to 30 minutes per volume.{outage}"
    )
    replica = (
        "For a database that supports replication, run a replica in the new cluster instead. "
        "Failing over to the replica takes under a minute."
    )
    title = f"5  Migrate {format_count(volumes, 'volume') if volumes else 'persistent volumes'}"
    yield title, [each, replica], []
    yield (
        "6  Monitor for a week",
        ["Keep the old cluster running. To roll back, shift traffic back to the old cluster."],
        [],
    )
    note = _DELETION_NOTES.get(plan.design.provisioner.tool, "")
    yield (
        "7  Delete the old cluster",
        [f"Take a final snapshot of each volume first. {note}".rstrip()],
        [_delete_cluster_command(plan, quote_shell_word(cluster))],
    )


def _delete_cluster_command(plan: UpgradePlan, cluster: str) -> str:
    """Return the command that deletes the old cluster."""
    design = plan.design
    if design.provisioner.tool == Tool.TERRAFORM:
        return "terraform plan -destroy"
    if design.control_plane.managed and design.provisioner.tool not in (
        Tool.CLOUDFORMATION,
        Tool.CAPA,
    ):
        return f"eksctl delete cluster --name {cluster} --region {design.placement.region}"
    if design.provisioner.tool == Tool.KUBEADM:
        return "kubeadm reset"
    if design.provisioner.tool == Tool.CLOUDFORMATION:
        return 'aws cloudformation delete-stack --stack-name "${STACK:?set STACK to the old stack}"'
    if design.provisioner.tool == Tool.CAPA:
        return f"kubectl delete cluster {cluster}"
    return f"kops delete cluster {cluster} --yes"


def list_in_place_risks(plan: UpgradePlan) -> list[str]:
    """Return the reasons not to upgrade in place."""
    why = []
    if plan.kops and parse_major_minor(plan.start) < parse_major_minor(_FIRST_WITH_BACKUPS):
        why.append(
            "Replacement instances would install old software, some of which can no longer be "
            "downloaded. If a replaced control plane node fails to start, one more failure loses "
            "the cluster. Do not run a rolling update to test this."
        )
        why.append(
            "The upgrade to 1.12 migrates etcd 2 to etcd 3 on all control plane nodes at once "
            "and cannot be rolled back."
        )
    refused = [each for each in plan.met if each.blocks]
    return why + [f"{each.what.what} (from version {each.what.to})." for each in refused]


def _build_risk_and_backup_phases(
    plan: UpgradePlan, cluster: str
) -> Iterator[tuple[str, list[str], list[str]]]:
    """Yield the risks of an in-place upgrade, then the backup instructions."""
    if why := list_in_place_risks(plan):
        known = format_count(len(plan.met), "known breaking change")
        yield (f"Risks of an in-place upgrade ({known} for this cluster)", why, [])
    saved = ["kubectl get all,cm,secret,pvc,pv,ing,sa -A -o yaml > before.yaml"]
    if plan.kops:
        saved = [
            *_SNAPSHOT_ETCD_VOLUMES,
            *saved,
            f"kops get --name {quote_shell_word(cluster)} -o yaml > cluster-before.yaml",
        ]
    yield (
        "Back up first",
        ["Take a full backup today, whichever approach you choose. before.yaml contains Secrets."],
        saved,
    )
