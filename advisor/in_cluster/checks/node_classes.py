"""Checks node classes against their AMIs, the Kubernetes version, the subnets and the node role."""

from __future__ import annotations

import re
from collections.abc import Iterator
from fnmatch import fnmatchcase
from typing import Final

from advisor.formats.aws.default_ami import LAST_AL2_VERSION
from advisor.formats.objects.fields import (
    Object,
    as_mapping,
    as_text,
    get_mapping,
    get_mappings,
    has_unknown,
    is_unknown,
)
from advisor.formats.objects.inventory import DISCOVERY_TAG, KubernetesObject
from advisor.in_cluster.checks.service_accounts import find_role
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.problems import Problem, quote, report

_TERMS: Final = ("spec", "amiSelectorTerms")
_AMI_NAMES: Final = {
    "AL2023": re.compile(r"amazon-eks-node-al2023|/amazon-linux-2023/"),
    "AL2": re.compile(r"amazon-eks-(?:arm64-|gpu-)?node-1\.|/amazon-linux-2(?:-arm64|-gpu)?/"),
    "Bottlerocket": re.compile(r"bottlerocket-aws-k8s|/bottlerocket/aws-k8s"),
}
"""How the names and SSM parameters of the AMIs that AWS publishes show their family."""
_GENERAL_AMI: Final = re.compile(
    r"^(?:al2023-ami-|amzn2-ami-|Deep Learning )|/ami-amazon-linux-latest/"
)
_AMI_VERSION: Final = re.compile(r"[-/]1\.(\d\d)(?:[-/*]|$)")
_DATA_DEVICES: Final = {"AL2": "/dev/xvda", "AL2023": "/dev/xvda", "Bottlerocket": "/dev/xvdb"}

_MAX_KUBELET_SKEW: Final = 3
_AUTO_MODE_LACKS: Final = (
    "amiFamily",
    "amiSelectorTerms",
    "blockDeviceMappings",
    "userData",
    "metadataOptions",
)


def check_node_class(cluster: JoinedCluster, node_class: KubernetesObject) -> Iterator[Problem]:
    """Yield the problems of an EC2NodeClass, or of a NodeClass of Auto Mode."""
    yield from _check_subnets(cluster, node_class)
    yield from _check_security_groups(cluster, node_class)
    yield from _check_role(cluster, node_class)
    if node_class.kind == "NodeClass":
        for key in _AUTO_MODE_LACKS:
            if key in node_class.spec:
                fault = f"sets {key}, which a NodeClass of Auto Mode does not have."
                remedy = (
                    "Remove it. Size the disk with `ephemeralStorage`; Auto Mode selects the AMI."
                )
                yield report("K8S-040", node_class, ("spec", key), fault, remedy)
        return
    family = get_ami_family(node_class)
    yield from _check_amis(cluster, node_class, family)
    yield from _check_devices(node_class, family)
    if node_class.get("spec", "metadataOptions", "httpEndpoint") == "disabled":
        fault = "disables IMDS, from which a node gets its user data and credentials."
        remedy = "Enable it. `httpPutResponseHopLimit: 1` keeps pods from using it."
        yield report("K8S-049", node_class, ("spec", "metadataOptions"), fault, remedy)
    if fault_and_remedy := _describe_user_data_fault(node_class, family):
        fault, remedy, is_proven = fault_and_remedy
        yield report(
            "K8S-047", node_class, ("spec", "userData"), f"{fault}.", remedy, is_proven=is_proven
        )


def get_ami_family(node_class: KubernetesObject) -> str:
    """Return the amiFamily that an EC2NodeClass sets, or that its alias implies."""
    terms = get_mappings(node_class.spec, "amiSelectorTerms")
    alias = as_text(terms[0].get("alias")).partition("@")[0] if terms else ""
    aliased = next((family for family in _AMI_NAMES if family.lower() == alias), "")
    return node_class.get_text("spec", "amiFamily") or aliased


def _list_ami_names(node_class: KubernetesObject) -> list[str]:
    """Return the name or SSM parameter of each term; empty text for other terms."""
    terms = get_mappings(node_class.spec, "amiSelectorTerms")
    return [as_text(term.get("name") or term.get("ssmParameter")) for term in terms]


def list_ami_architectures(node_class: KubernetesObject) -> set[str]:
    """Return the only architectures that the selected AMIs have; empty if they are unknown."""
    architectures = set()
    for name in _list_ami_names(node_class):
        if re.search("arm64|aarch64", name):
            architectures.add("arm64")
        elif re.search("x86_64|amd64|^amazon-eks-node-1", name):
            architectures.add("amd64")
        else:
            return set()
    return architectures


def _check_amis(
    cluster: JoinedCluster, node_class: KubernetesObject, family: str
) -> Iterator[Problem]:
    version, names = cluster.version, _list_ami_names(node_class)
    for i, name in enumerate(names):
        own = next((each for each, pattern in _AMI_NAMES.items() if pattern.search(name)), "")
        minor = _AMI_VERSION.search(name) if own else None
        if own and family in _AMI_NAMES and own != family:
            fault = (
                f"has the amiFamily {family}, but selects the {own} AMI {quote(name)}. Its "
                "nodes get user data that they cannot read."
            )
            yield report(
                "K8S-045",
                node_class,
                (*_TERMS, i),
                fault,
                f"Use `alias: {family.lower()}@VERSION`, or an AMI of that family.",
            )
        elif family in _AMI_NAMES and _GENERAL_AMI.search(name):
            fault = f"selects {quote(name)}, which is not an AMI for EKS and has no kubelet."
            remedy = f"Use `alias: {family.lower()}@VERSION`, or an AMI that is built on it."
            yield report("K8S-045", node_class, (*_TERMS, i), fault, remedy, is_proven=False)
        elif minor and version and not 0 <= version[1] - int(minor[1]) <= _MAX_KUBELET_SKEW:
            fault = (
                f"selects AMIs for Kubernetes 1.{minor[1]}, which a 1.{version[1]} control "
                "plane does not support."
            )
            yield report(
                "K8S-045",
                node_class,
                (*_TERMS, i),
                fault,
                f"Select AMIs for 1.{version[1]}.",
                is_proven=False,
            )
    terms = get_mappings(node_class.spec, "amiSelectorTerms")
    uses_published_amis = not terms or any("alias" in term for term in terms)
    if family == "AL2" and uses_published_amis and version and version > LAST_AL2_VERSION:
        fault = f"selects Amazon Linux 2, which has no AMI for Kubernetes 1.{version[1]}."
        remedy = "Use `alias: al2023@VERSION`, and convert any user data to a NodeConfig."
        problem = report(
            "K8S-045", node_class, _TERMS, fault, remedy, is_proven=node_class.is_applied
        )
        yield problem._replace(covered_by="NODE-015")


def _check_devices(node_class: KubernetesObject, family: str) -> Iterator[Problem]:
    mappings, device = (
        get_mappings(node_class.spec, "blockDeviceMappings"),
        _DATA_DEVICES.get(family),
    )
    names = [as_text(each.get("deviceName")) for each in mappings]
    # User data can mount other volumes, and a custom AMI can have another root device.
    terms = get_mappings(node_class.spec, "amiSelectorTerms")
    is_standard = family == "Bottlerocket" or (
        not node_class.get("spec", "userData") and all("alias" in e for e in terms)
    )
    if (
        device
        and names
        and is_standard
        and device not in names
        and not has_unknown(names)
        and not node_class.get("spec", "instanceStorePolicy")
    ):
        yield report(
            "K8S-046",
            node_class,
            ("spec", "blockDeviceMappings", 0),
            (
                f"sizes {quote(names[0])}, but {family} keeps container images and pod data "
                f"on {device}."
            ),
            f"Give the size to a mapping with `deviceName: {device}`.",
        )
    for i, volume in enumerate(get_mapping(each, "ebs") for each in mappings):
        kind, field = volume.get("volumeType"), ("spec", "blockDeviceMappings", i, "ebs")
        if volume.get("kmsKeyID") and volume.get("encrypted") is False:
            fault, remedy = "sets a KMS key on an unencrypted volume.", "Set `encrypted: true`."
        elif kind in ("io1", "io2") and not volume.get("iops"):
            fault, remedy = f"has an {kind} volume without IOPS.", "Set `iops`."
        elif kind in ("gp2", "st1", "sc1", "standard") and (
            volume.get("iops") or volume.get("throughput")
        ):
            fault, remedy = f"sets IOPS or throughput on a {kind} volume.", "Use `volumeType: gp3`."
        else:
            continue
        yield report("K8S-051", node_class, field, fault, remedy)


def _describe_user_data_fault(
    node_class: KubernetesObject, family: str
) -> tuple[str, str, bool] | None:
    stated = node_class.get("spec", "userData")
    facts = as_mapping(stated)
    if family == "Custom" and (stated is None or facts.get("is_empty")):
        return (
            "has the amiFamily Custom without user data, so nothing joins its nodes to the cluster",
            "Set the AMI's real family, or add user data that starts the kubelet.",
            False,
        )
    if not facts or facts["is_empty"]:
        return None
    if (
        family == "Bottlerocket"
        and not facts["is_toml"]
        and (facts["is_script"] or not facts["has_unknown"])
    ):
        return (
            "has user data that is not TOML, which Bottlerocket needs",
            "Write Bottlerocket settings, such as `[settings.kubernetes]`.",
            True,
        )
    if family in ("AL2", "AL2023") and facts["has_toml_settings"]:
        return (
            f"has Bottlerocket settings as user data for {family}",
            "Use a shell script, or a NodeConfig for AL2023.",
            False,
        )
    if family == "AL2023" and facts["calls_bootstrap_script"]:
        return (
            "calls /etc/eks/bootstrap.sh, which Amazon Linux 2023 does not have",
            "Remove the call, and move its arguments to `spec.kubelet` or a NodeConfig.",
            False,
        )
    if family == "AL2" and facts["calls_bootstrap_script"]:
        return (
            (
                "calls /etc/eks/bootstrap.sh, so the kubelet starts without Karpenter's "
                "labels and taints"
            ),
            "Remove the call. Karpenter adds its own.",
            False,
        )
    if family == "AL2" and facts["has_node_config"]:
        return (
            "has a NodeConfig, which Amazon Linux 2 does not read",
            "Use the AL2023 family.",
            False,
        )
    if family == "AL2023" and facts["calls_nodeadm"]:
        return (
            "runs nodeadm init, which the AMI also runs itself",
            "Remove the call, and put the settings in a NodeConfig.",
            False,
        )
    is_bootstrap = facts["calls_bootstrap_script"] or facts["has_node_config"]
    if (
        family == "Custom"
        and is_bootstrap
        and not facts["has_unregistered_taint"]
        and not facts["has_unknown"]
    ):
        return (
            "starts the kubelet without the taint karpenter.sh/unregistered",
            "Register the node with `karpenter.sh/unregistered:NoExecute`.",
            False,
        )
    return None


def _check_subnets(cluster: JoinedCluster, node_class: KubernetesObject) -> Iterator[Problem]:
    terms = get_mappings(node_class.spec, "subnetSelectorTerms")
    selectors = [get_mapping(term, "tags") for term in terms]
    subnets = cluster.inventory.subnet_tags or _list_discovery_tags(cluster, selectors)
    # Objects that are applied from elsewhere, as with GitOps, do not tag subnets.
    if not selectors or not all(selectors) or not subnets or not cluster.declared.complete:
        return
    if cluster.declared.subnet_tags is None or any(
        has_unknown(list(each)) or "*" in "".join(each) for each in selectors
    ):
        return

    if any(key.startswith("kubernetes.io/cluster/") for each in selectors for key in each):
        return  # EKS and other tools add this tag

    def may_match(selector: dict[str, object], tags: dict[str, str]) -> bool:
        return all(
            key in tags
            and (has_unknown([value, tags[key]]) or fnmatchcase(tags[key], as_text(value)))
            for key, value in selector.items()
        )

    if not any(may_match(selector, tags) for selector in selectors for tags in subnets):
        key, value = next(iter(selectors[0].items()))
        other = next((tags[key] for tags in subnets if key in tags), None)
        wanted = key if is_unknown(value) else f"{key}={as_text(value)}"
        actual = f" Their value is {quote(other)}." if other and len(selectors[0]) == 1 else ""
        fault = (
            f"selects subnets by the tag {quote(wanted)}, but the subnets in the files do not "
            f"match.{actual}"
        )
        remedy = "Add the tag to the private subnets, or select them by a tag that they have."
        yield report("K8S-048", node_class, ("spec", "subnetSelectorTerms"), fault, remedy)


def _list_discovery_tags(cluster: JoinedCluster, selectors: list[Object]) -> tuple[Object, ...]:
    """Return the subnets' discovery tags, if they are known and the selectors use no others."""
    values = cluster.declared.subnet_discovery_values
    is_inherited = DISCOVERY_TAG in cluster.design.account.tags
    if values is None or is_inherited or any(list(each) != [DISCOVERY_TAG] for each in selectors):
        return ()
    return tuple({DISCOVERY_TAG: value} for value in values) or ({},)


def _check_security_groups(
    cluster: JoinedCluster, node_class: KubernetesObject
) -> Iterator[Problem]:
    terms = get_mappings(node_class.spec, "securityGroupSelectorTerms")
    wanted = [as_text(get_mapping(term, "tags").get(DISCOVERY_TAG)) for term in terms]
    values = cluster.inventory.discovery_values
    if not wanted or not all(wanted) or values is None or not cluster.seems_complete:
        return
    if not any(
        has_unknown([own, value]) or fnmatchcase(value, own) for own in wanted for value in values
    ):
        actual = f"it has the value {quote(values[0])}" if values else "no security group has it"
        fault = f"selects security groups by the tag {DISCOVERY_TAG}, but in the files {actual}."
        remedy = (
            "Give the node security group the same tag and value (EKS module: "
            "`node_security_group_tags`)."
        )
        yield report("K8S-048", node_class, ("spec", "securityGroupSelectorTerms"), fault, remedy)


def _check_role(cluster: JoinedCluster, node_class: KubernetesObject) -> Iterator[Problem]:
    for key in ("role", "instanceProfile"):
        value = node_class.get_text("spec", key)
        if value.startswith("arn:") or re.fullmatch(r"\$\(.*aws_iam_\w+\..*\.arn\)", value):
            fault = f"sets {key} to an ARN, but it must be a name."
            yield report(
                "K8S-049", node_class, ("spec", key), fault, "Use only the name.", is_proven=False
            )
            return
    role = find_role(cluster, node_class.get_text("spec", "role"))
    if role and role.excludes_ec2:
        fault = (
            f"uses the role {quote(role.name or role.address)}, which EC2 instances cannot assume."
        )
        remedy = "Use the node role (Karpenter module: `node_iam_role_name`), not the controller's."
        yield report("K8S-049", node_class, ("spec", "role"), fault, remedy, is_proven=False)
        return
    if role is None or role.is_used_by_cluster is not False or not cluster.seems_complete:
        return
    if not cluster.list_all("ConfigMap") and node_class.is_applied:
        kind = "EC2" if node_class.kind == "NodeClass" else "EC2_LINUX"
        fault = (
            f"uses the role {quote(role.name or role.address)}, which has no access entry, so "
            "its nodes cannot join."
        )
        remedy = f"Create an access entry of type {kind} for the role."
        yield report("K8S-049", node_class, ("spec", "role"), fault, remedy, is_proven=False)
