"""A second export after a change gives commands that apply it, or warns of a new cluster."""

import random
import re
from enum import Enum
from functools import cache

import pytest
import yaml
from pydantic import ValidationError

from advisor.actions.export_history.changes import plan_export_update
from advisor.actions.export_history.record import parse_record, serialize_record
from advisor.catalog.snapshot import bundled
from advisor.errors import AdvisorError
from advisor.formats import writing
from advisor.formats.coverage import State
from advisor.formats.exporting.change_steps import get_own_files
from advisor.formats.steps.lines import Command
from advisor.model import paths
from tests.support.exported_folders import answer_preset

CLUSTERS = [
    ("eks-standard", "eksctl"), ("eks-standard", "cloudformation"), ("eks-standard", "terraform"),
    ("eks-standard", "capa"), ("ha-kops", "kops"), ("ha-kops", "cloudformation"),
    ("ha-kops", "capa"), ("ha-kops", "kubeadm"),
]  # fmt: skip
SAMPLE_SIZE = 3
NOTES = "upgrade --to|It holds|No command here"
KEPT_STACKS = ("-secrets-key", "-network")

FIXED_EVERYWHERE = {
    "name", "placement.region", "placement.zones", "network.vpc_cidr", "network.vpc_id",
    "network.pod_cidr", "network.service_cidr", "network.non_masquerade_cidr", "network.ip_family",
    "network.cni", "network.node_subnets", "network.subnets", "network.custom_networking",
    "network.subnet_layout", "etcd.topology", "security.secrets_encryption",
}  # fmt: skip
FIXED_ON_EKS = {"identity.eks_auth_mode", "security.kms_key"}
FIXED_WITHOUT_EKS = {
    "control_plane.api_load_balancer", "control_plane.api_scheme", "control_plane.dns",
    "control_plane.dns_zone", "control_plane.zones", "control_plane.count", "etcd.members",
    "etcd.zones", "etcd.volume.encrypted",
}  # fmt: skip
FIXED_BY_TARGET = {
    "eksctl": {
        "network.nat.mode", "autoscaling.engine", "autoscaling.interruption",
        "identity.pod_identity", "nodes.pools[workers].kind", "control_plane.endpoint.public",
    },
    "kops": {"provisioner.state_store"},
}  # fmt: skip
"""These fields need a new cluster, some of them only in one direction."""

OTHER_VALUES = {
    "name": "other",
    "kubernetes.version": "1.36",
    "network.vpc_cidr": "10.9.0.0/16",
    "network.service_cidr": "172.21.0.0/16",
    "network.peer_cidrs": ["192.168.8.0/22"],
    "network.endpoints": ["s3", "dynamodb", "sts"],
    "control_plane.endpoint.public_cidrs": ["192.88.98.0/24"],
    "control_plane.instance_type": "m7i.xlarge",
    "control_plane.logs": ["api"],
    "load_balancing.domain": "other.acme.test",
    "observability.log_retention_days": 14,
    "provisioner.state_store": "s3://other-state",
    "nodes.pools[workers].instance_types": ["m7i.2xlarge"],
    "nodes.pools[workers].labels": {"team": "a"},
}
APPLY_COMMANDS = {
    "cloudformation": ["aws cloudformation deploy .*{file}"],
    "terraform": ["tofu plan", "tofu apply"],
    "capa": ["kubectl apply -f", "{file}"],
    "kops": ["kops replace -f {file} --force", "kops rolling-update cluster .*--yes"],
    "kubeadm": ["kubeadm init phase control-plane all", "kubeadm init phase upload-config"],
}
EKSCTL_COMMANDS = {
    "metadata.version": "k8s-advisor upgrade --to",
    "autoModeConfig": "eksctl update auto-mode-config",
    "vpc.nat": "No command here updates the NAT gateways",
    "vpc.clusterEndpoints": "update-cluster-vpc-config",
    "vpc.publicAccessCIDRs": "update-cluster-vpc-config .*--public-access",
    "vpc.extraCIDRs": "(authorize|revoke)-security-group-ingress",
    "cloudWatch": "update-cluster-logging|retention-policy",
    "managedNodeGroups": "eksctl (create|scale|delete) nodegroup|update-nodegroup-config",
    "nodeGroups": "eksctl (create|scale|delete) nodegroup",
    "fargateProfiles": "eksctl (create|delete) fargateprofile",
    "addons": "eksctl (create|update|delete) addon",
    "addonsConfig": "eksctl (create|delete) addon",
    "iam.withOIDC": "associate-iam-oidc-provider|delete-open-id-connect-provider",
    "iam.podIdentityAssociations": "create_pod_identity|eksctl delete podidentityassociation",
    "iam.serviceAccounts": "eksctl (create|delete) iamserviceaccount",
    "accessConfig": "--access-config",
    "upgradePolicy": "--upgrade-policy",
    "zonalShiftConfig": "--zonal-shift-config",
    "controlPlaneScalingConfig": "--control-plane-scaling-config",
    "secretsEncryption": "enable-secrets-encryption",
    "remoteNetworkConfig": "--remote-network-config",
}
"""eksctl has a separate command for each part of its config."""


def list_edits(design):
    """Return other values for each field: all those of a choice, or a neighboring number."""
    edits = list(OTHER_VALUES.items())
    for field in writing.coverage_of(str(design.provisioner.tool), design, bundled()):
        path = field.path.replace("nodes.pools[]", "nodes.pools[workers]")
        if "[]" in path or path in OTHER_VALUES or path == "provisioner.tool":
            continue
        try:
            value = paths.get(design, path)
        except AdvisorError:
            continue
        if isinstance(value, bool):
            edits.append((path, not value))
        elif isinstance(value, Enum):
            edits += [(path, other.value) for other in type(value) if other is not value]
        elif isinstance(value, int) and field.state is not State.INFORMS_ONLY:
            edits.append((path, value + 1))
    return edits


@cache
def export_first(preset, target):
    tool = {"provisioner.tool": target, "provisioner.version": None}
    design = answer_preset(preset, tool | {"kubernetes.version": "1.35"})
    return plan_export_update(
        writing.export(target, design, bundled()), None, bundled(), is_first=True
    )


def load_documents(text):
    return list(yaml.load_all(text, yaml.CBaseLoader))


def list_changed_sections(old, new):
    for key in old.keys() | new.keys():
        if key in ("metadata", "vpc", "iam"):
            parts = old.get(key, {}), new.get(key, {})
            yield from (f"{key}.{part}" for part in list_changed_sections(*parts))
        elif old.get(key) != new.get(key):
            yield key


def add_eksctl_node_groups(config, export):
    """Return ``config`` with its node groups, which are in a second file with Auto Mode."""
    for file in export.files:
        if file.name.endswith("-nodegroups.yaml"):
            return load_documents(file.text)[0] | config
    return config


def list_stacks(export):
    """Return the stacks that following the README of a new folder deploys."""
    scripts = (file.text for file in export.deployment_files if "regions/" not in file.name)
    text = "\n".join((*export.commands, *scripts))
    return set(re.findall(r"(?:deploy_stack|deploy .*--stack-name) ([a-z][\w-]*)", text))


def list_required_commands(first, second):
    """Yield a pattern for each command that the difference between the files calls for."""
    old, new = get_own_files(first), get_own_files(second)
    scripts = [{file.name: file.text for file in each.deployment_files} for each in (first, second)]
    if scripts[0] != scripts[1]:
        yield from (r"\./prepare\.sh", r"\./addons/install\.sh")
    for stack in list_stacks(first) - list_stacks(second):
        yield (
            f"stack {stack}. It holds" if stack.endswith(KEPT_STACKS) else f"delete_stack .*{stack}"
        )
    if second.target != "eksctl":
        file = re.escape(second.file)
        yield from (pattern.format(file=file) for pattern in APPLY_COMMANDS[second.target])
    if second.target in ("eksctl", "cloudformation"):
        before, after = (load_documents(files[second.file])[0] for files in (old, new))
    if second.target == "eksctl":
        before = add_eksctl_node_groups(before, first)
        after = add_eksctl_node_groups(after, second)
        for section in list_changed_sections(before, after):
            yield EKSCTL_COMMANDS.get(section, f"a command for {section}")
    if second.target == "cloudformation":
        for name, parameter in after.get("Parameters", {}).items():
            earlier = before.get("Parameters", {}).get(name, parameter)
            if earlier.get("Default") != parameter.get("Default"):
                yield re.escape(f"{name}={parameter['Default']}")


@pytest.mark.slow(except_first=True)
@pytest.mark.long(except_first=True)
@pytest.mark.parametrize(("preset", "target"), CLUSTERS)
def test_second_export_applies_each_change_or_warns(preset, target, request, tmp_path):
    first = export_first(preset, target)
    design = first.export.design
    record = parse_record(serialize_record(first.record), tmp_path)
    fixed = FIXED_EVERYWHERE | FIXED_BY_TARGET.get(target, set())
    fixed |= FIXED_ON_EKS if design.control_plane.managed else FIXED_WITHOUT_EKS
    edits = list_edits(design)
    random.Random(f"{preset} {target}").shuffle(edits)
    faults, checked = [], 0
    for path, value in edits:
        try:
            edited = paths.replace(design, {path: value})
            export = writing.export(target, edited, bundled())
        except (AdvisorError, ValidationError):
            continue  # there is no such design, or the target cannot create it
        if edited.control_plane.managed != design.control_plane.managed:
            continue
        second = plan_export_update(export, record, bundled(), is_first=False)
        if warned := {change.path for change in second.changes.fixed_fields}:
            faults += [f"{path}={value}: {name} needs a new cluster" for name in warned - fixed]
        else:
            steps = second.export.change_steps
            text = "\n".join(s for s in steps if isinstance(s, Command) or re.search(NOTES, s))
            required = list_required_commands(first.export, second.export)
            faults += [f"{path}={value}: lacks {r}" for r in required if not re.search(r, text)]
        checked += 1
        if checked == SAMPLE_SIZE and not request.config.getoption("exhaustive"):
            break
    assert checked >= SAMPLE_SIZE
    assert not faults, "\n".join(faults)
