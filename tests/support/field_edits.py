"""Single edits of each design field, and what they change in an exported folder."""

import re
from enum import Enum
from functools import cache

import yaml

from advisor.formats.coverage import fields
from advisor.formats.exporting.change_steps import get_own_files
from tests.support.exported_folders import answer_preset

WORKERS = "nodes.pools[workers]"
KEY = "arn:aws:kms:eu-central-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab"
OTHER_VALUES = {
    "name": "other",
    "kubernetes.version": "1.36",
    "placement.zones": ["eu-central-1a", "eu-central-1b"],
    "regions.backup_regions": ["eu-north-1"],
    "provisioner.state_store": "s3://other-state",
    "control_plane.count": 5,
    "control_plane.dns_zone": "k8s.acme.test",
    "control_plane.endpoint.public_cidrs": ["192.88.98.0/24"],
    "control_plane.instance_type": "m7i.xlarge",
    "control_plane.logs": ["api"],
    "control_plane.max_surge": 1,
    "control_plane.root.iops": 4000,
    "control_plane.root.throughput_mibps": 250,
    "etcd.instance_type": "m7i.xlarge",
    "etcd.members": 5,
    "etcd.quota_gib": 6,
    "etcd.version": "3.6.5",
    "etcd.volume.iops": 4000,
    "etcd.volume.throughput_mibps": 250,
    "network.additional_vpc_cidrs": ["10.8.0.0/16"],
    "network.api_client_cidrs": ["192.168.4.0/22"],
    "network.endpoints": ["s3", "dynamodb", "sts"],
    "network.non_masquerade_cidr": "100.64.0.0/11",
    "network.peer_cidrs": ["192.168.8.0/22"],
    "network.pod_cidr": "100.112.0.0/12",
    "network.pod_vpc_cidr": "100.64.0.0/16",
    "network.remote_networks": ["10.80.0.0/16"],
    "network.service_cidr": "172.21.0.0/16",
    "network.vpc_cidr": "10.9.0.0/16",
    "load_balancing.domain": "other.acme.test",
    "autoscaling.cluster_autoscaler.version": "1.35",
    "storage.iops_per_volume": 4000,
    "storage.throughput_mibps_per_volume": 250,
    "identity.discovery_store": "s3://other-discovery",
    "security.image_registry": "registry.acme.test",
    "security.kms_key": KEY,
    "security.ssh_cidrs": ["192.88.98.0/24"],
    "observability.log_retention_days": 14,
    "platform.backup_bucket": "other-backups",
    "platform.git_url": "https://git.acme.test/other.git",
    f"{WORKERS}.custom_image": "ami-0123456789abcdef0",
    f"{WORKERS}.instance_categories": ["c"],
    f"{WORKERS}.instance_types": ["m7i.2xlarge"],
    f"{WORKERS}.kubernetes_version": "1.34",
    f"{WORKERS}.labels": {"team": "a"},
    f"{WORKERS}.max_pods": 40,
    f"{WORKERS}.min": 3,
    f"{WORKERS}.rollout.max_surge": 2,
    f"{WORKERS}.rollout.max_unavailable": 2,
    f"{WORKERS}.rollout.max_unavailable_percent": 20,
    f"{WORKERS}.root.iops": 4000,
    f"{WORKERS}.root.throughput_mibps": 250,
    f"{WORKERS}.runtime_version": "2.1.4",
    f"{WORKERS}.spot_percent": 100,
    f"{WORKERS}.taints": [{"key": "team", "value": "a", "effect": "PreferNoSchedule"}],
    f"{WORKERS}.termination_grace_period": "6h",
    f"{WORKERS}.zones": ["eu-central-1a", "eu-central-1b"],
}
"""For the fields whose type suggests no other value."""

_NOT_EDITED = ("origin", "assumptions", "schema_version", "provisioner.tool")
_HCL_BLOCK = re.compile(r'^(\w+)((?: "[^"]+")*) \{\n(.*?)^\}', re.MULTILINE | re.DOTALL)
_HCL_ARGUMENT = re.compile(r"^  (\w+(?: \"\w+\")?)(.*?)(?=^  \w|\Z)", re.MULTILINE | re.DOTALL)


def build_cluster(preset, target, changes=()):
    """Return a preset for ``target``, at a version that can still be raised."""
    tool = {"provisioner.tool": target, "provisioner.version": None}
    return answer_preset(preset, tool | {"kubernetes.version": "1.35"} | dict(changes))


def list_edits(design):
    """Return other values for each field: all those of a choice, or a neighboring number."""
    edits = list(OTHER_VALUES.items())
    for field in fields(design):
        path, value = field.path, field.value
        is_of_other_group = path.startswith("nodes.") and not path.startswith(WORKERS)
        if path in OTHER_VALUES or path.startswith(_NOT_EDITED) or is_of_other_group:
            continue
        if isinstance(value, bool):
            edits.append((path, not value))
        elif isinstance(value, Enum):
            edits += [(path, other.value) for other in type(value) if other is not value]
        elif isinstance(value, int):
            edits.append((path, value + 1))
    return edits


def list_changed_settings(first, second):
    """Return ``Kind.key.key`` for each changed setting, ``+Kind`` or ``-Kind`` for a resource."""
    return compare_files(get_own_files(first), get_own_files(second))


def compare_files(first, second):
    """Like ``list_changed_settings``, for the text of files by name."""
    old, new = _index_resources(first), _index_resources(second)
    found = {f"-{kind}" for kind, _ in old.keys() - new.keys()}
    found |= {f"+{kind}" for kind, _ in new.keys() - old.keys()}
    for key in old.keys() & new.keys():
        found.update(_iter_differences(old[key], new[key], key[0]))
    return found


def _iter_differences(old, new, path):
    if old == new:
        return
    if isinstance(old or {}, dict) and isinstance(new or {}, dict) and (old or new):
        old, new = old or {}, new or {}
        for key in old.keys() | new.keys():
            yield from _iter_differences(old.get(key), new.get(key), f"{path}.{key}")
    else:
        yield path


def _index_resources(files):
    found = _read_hcl("\n".join(text for name, text in files.items() if name.endswith(".tf")))
    for name, text in files.items():
        if name.endswith(".yaml"):
            found |= _read_yaml(name, text)
    return found


def _read_hcl(text):
    text = re.sub(r"^ *#.*\n", "", text, flags=re.MULTILINE)
    blocks = {
        (kind, *re.findall(r'"([^"]+)"', labels)): {
            key.split()[-1].strip('"'): " ".join(value.split())
            for key, value in _HCL_ARGUMENT.findall(body)
        }
        for kind, labels, body in _HCL_BLOCK.findall(text)
    }

    def resolve(match):
        return blocks.get(("variable", match[1]), {}).get("default", match[0])

    return {
        address[1:]: {key: re.sub(r"var\.(\w+)", resolve, value) for key, value in body.items()}
        for address, body in blocks.items()
        if address[0] == "resource"
    }


@cache
def _read_yaml(file, text):
    found = {}
    for document in filter(None, yaml.load_all(text, yaml.CBaseLoader)):
        if "Resources" in document:
            defaults = {k: v.get("Default") for k, v in document.get("Parameters", {}).items()}
            for name, resource in document["Resources"].items():
                kind = resource["Type"].removeprefix("AWS::")
                if "Workers" in name and kind.endswith(("LaunchTemplate", "AutoScalingGroup")):
                    kind = f"Worker{kind}"
                # The boot script of a self-managed instance is in the resource's metadata.
                settings = {**resource.get("Properties", {}), "Metadata": resource.get("Metadata")}
                found[kind, name] = _fill_parameters(settings, defaults)
            continue
        kind = document.get("kind", "file")
        for key in ("managedNodeGroups", "nodeGroups", "addons"):
            found |= {(key, each["name"]): each for each in document.pop(key, ())}
        if kind == "InstanceGroup":
            kind = f"{document['spec']['role']}Group"
        name = document.get("metadata", {}).get("name", file)
        if "control-plane" in name and kind in ("AWSMachineTemplate", "JoinConfiguration"):
            kind = f"ControlPlane{kind}"
        found[kind, (file, name)] = document.get("spec", document)
    return found


def _fill_parameters(value, defaults):
    if isinstance(value, dict):
        return {key: _fill_parameters(each, defaults) for key, each in value.items()}
    if isinstance(value, list):
        return [_fill_parameters(each, defaults) for each in value]
    return value and (value, *(defaults[w] for w in re.findall(r"\w+", value) if w in defaults))
