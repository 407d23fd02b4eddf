"""A decoded ClusterConfig with eksctl's defaults applied, and the ``find`` functions of checks."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any, Final

from advisor.catalog import Catalog
from advisor.formats.eksctl.checks.schema import get_enum_values
from advisor.formats.eksctl.draft import get_default_kubernetes_version
from advisor.formats.import_result import Place
from advisor.formats.importing.file_checks import CheckMatch, format_value
from advisor.formats.yaml.documents import Tree

MANAGED: Final = "managedNodeGroups"
SELF_MANAGED: Final = "nodeGroups"

AL2: Final = "AmazonLinux2"
AL2023: Final = "AmazonLinux2023"
BOTTLEROCKET: Final = ("Bottlerocket", "BottlerocketFips")


@dataclass(frozen=True, slots=True)
class DecodedClusterConfig:
    """A ClusterConfig with nulls, unknown keys and wrongly typed values removed."""

    tree: Tree
    catalog: Catalog
    release: str
    """The eksctl release to validate against."""

    def at(self, *path: str) -> Any:
        """Return the value at ``path``, or None if it is not set."""
        found: Any = self.tree
        for key in path:
            found = found.get(key) if isinstance(found, dict) else None
        return found

    def section(self, *path: str) -> Tree:
        """Return the mapping at ``path``, or an empty mapping."""
        found = self.at(*path)
        return found if isinstance(found, dict) else {}

    def items(self, *path: str) -> list[Any]:
        """Return the list at ``path``, or an empty list."""
        found = self.at(*path)
        return found if isinstance(found, list) else []

    def text(self, *path: str) -> str:
        """Return the string at ``path``, or an empty string."""
        return self.at(*path) or ""

    @property
    def version(self) -> str:
        """The configured Kubernetes version, or eksctl's default."""
        stated = self.text("metadata", "version")
        if stated in ("", "auto"):
            return get_default_kubernetes_version(self.catalog, self.release)
        if stated == "latest":
            return self.catalog.calendar.versions("eks")[-1]
        return stated

    @property
    def is_beyond_calendar(self) -> bool:
        """Whether the version is well formed and newer than every known EKS version."""
        is_minor = re.fullmatch(r"1\.[1-9][0-9]", self.version) is not None
        return is_minor and self.catalog.calendar.newer_than_known(self.version)

    @property
    def version_label(self) -> str:
        """The version for a message, which says so if the file does not set it."""
        if self.text("metadata", "version") in ("", "auto"):
            return f"{self.version} (the default of eksctl {self.release} for a new cluster)"
        return self.version

    @property
    def ipv6(self) -> bool:
        return self.text("kubernetesNetworkConfig", "ipFamily").lower() == "ipv6"

    @property
    def auto_mode(self) -> bool:
        return self.at("autoModeConfig", "enabled") is True

    @property
    def fully_private(self) -> bool:
        return self.at("privateCluster", "enabled") is True

    @property
    def outposts(self) -> bool:
        return bool(self.text("outpost", "controlPlaneOutpostARN"))

    @property
    def oidc(self) -> bool:
        return self.at("iam", "withOIDC") is True

    @property
    def auth_mode(self) -> str:
        """The configured authentication mode, or eksctl's default."""
        stated = self.text("accessConfig", "authenticationMode")
        if stated:
            return stated
        local = self.outposts and not self.text("outpost", "etcdInstanceType")
        return "CONFIG_MAP" if local else "API_AND_CONFIG_MAP"

    @property
    def has_existing_subnets(self) -> bool:
        """Whether the config lists existing subnets."""
        listed = self.section("vpc", "subnets")
        return bool(listed.get("private") or listed.get("public"))

    @property
    def groups(self) -> Iterator[DecodedNodeGroup]:
        """Self-managed node groups followed by managed ones, which is eksctl's validation order."""
        for kind in (SELF_MANAGED, MANAGED):
            for i, tree in enumerate(self.items(kind)):
                yield DecodedNodeGroup(self, kind, i, tree)

    def groups_of_kind(self, kind: str) -> Iterator[DecodedNodeGroup]:
        """Return the node groups under ``nodeGroups`` or ``managedNodeGroups``."""
        return (group for group in self.groups if group.kind == kind)

    def grants_well_known_policy(self, policy: str) -> bool:
        """Return whether any service account has the given eksctl well-known policy."""
        accounts = (
            *self.items("iam", "serviceAccounts"),
            *self.items("iam", "podIdentityAssociations"),
        )
        return any((each.get("wellKnownPolicies") or {}).get(policy) for each in accounts)

    def addon(self, name: str) -> Tree | None:
        """Return the add-on with exactly this name, or None."""
        return next((each for each in self.items("addons") if each.get("name") == name), None)


@dataclass(frozen=True, slots=True)
class DecodedNodeGroup:
    """One node group in a decoded ClusterConfig."""

    config: DecodedClusterConfig
    kind: str
    index: int
    tree: Tree

    @property
    def managed(self) -> bool:
        return self.kind == MANAGED

    @property
    def place(self) -> Place:
        return (self.kind, self.index)

    @property
    def name(self) -> str:
        return self.tree.get("name") or ""

    @property
    def label(self) -> str:
        """The node group's name as it appears at the start of a message."""
        return (
            f"Node group {format_value(self.name)}" if self.name else f"{self.kind}[{self.index}]"
        )

    def section(self, key: str) -> Tree:
        found = self.tree.get(key)
        return found if isinstance(found, dict) else {}

    @property
    def configured_ami_family(self) -> str:
        """The configured AMI family in eksctl's capitalization, or an empty string if not set."""
        stated = self.tree.get("amiFamily") or ""
        for family in self.supported_ami_families:
            if family.lower() == stated.lower():
                return family
        return stated

    @property
    def supported_ami_families(self) -> tuple[str, ...]:
        """The AMI families that eksctl supports."""
        return get_enum_values("NodeGroup", "amiFamily")

    @property
    def effective_ami_family(self) -> str:
        """The AMI family that eksctl uses. A managed group with a custom AMI has no default."""
        if self.managed and self.tree.get("ami"):
            return self.configured_ami_family
        return self.configured_ami_family or AL2023

    @property
    def validated_ami_family(self) -> str:
        """The AMI family at validation time, before self-managed groups get their default."""
        return self.effective_ami_family if self.managed else self.configured_ami_family

    @property
    def bottlerocket(self) -> bool:
        return self.validated_ami_family in BOTTLEROCKET

    @property
    def windows(self) -> bool:
        return self.validated_ami_family.startswith("Windows")

    @property
    def distribution(self) -> Tree | None:
        found = self.tree.get("instancesDistribution")
        return found if isinstance(found, dict) else None

    @property
    def instance_types(self) -> list[str]:
        """The instance types from whichever field lists them."""
        listed: list[str] = self.tree.get("instanceTypes") or []
        if not self.managed:
            listed = (self.distribution or {}).get("instanceTypes") or []
        single = self.tree.get("instanceType")
        return listed or ([single] if single and single != "mixed" else [])

    @property
    def ami_selecting_instance_type(self) -> str:
        """The instance type that selects the AMI: the first accelerated one, else the first."""
        types = self.instance_types
        for name in types:
            known = self.config.catalog.instance_type(name)
            if known and known.ami_accelerator:
                return name
        return types[0] if types else ""

    @property
    def uses_instance_selector(self) -> bool:
        """Whether ``instanceSelector`` chooses the instance types."""
        return any(
            (value is not None and value not in ("", 0))
            or (key in ("gpus", "neuron_devices") and value == 0)
            for key, value in self.section("instanceSelector").items()
        )

    @property
    def allows_ssh(self) -> bool:
        """Whether the nodes allow SSH. Setting a key enables it unless ``allow`` is false."""
        stated = self.section("ssh")
        keys = any(stated.get(key) for key in ("publicKeyName", "publicKeyPath", "publicKey"))
        return stated.get("allow") is True or (keys and stated.get("allow") is not False)


# The ``find`` functions of checks, for logic that a CEL condition cannot express.

_AGENT: Final = "eks-pod-identity-agent"
_EBS_DRIVER: Final = "aws-ebs-csi-driver"
_DRIVERS: Final = {_EBS_DRIVER: "ebs", "aws-efs-csi-driver": "efs"}
"""Add-ons that need IAM permissions, mapped to their ``withAddonPolicies`` key."""
_ADDON_IAM_FIELDS: Final = (
    "podIdentityAssociations", "useDefaultPodIdentityAssociations", "wellKnownPolicies",
    "attachPolicyARNs", "attachPolicy", "serviceAccountRoleARN",
)  # fmt: skip
"""Add-on fields that grant IAM permissions."""
_NODE_ROLE_FIELDS: Final = ("instanceRoleARN", "instanceProfileARN", "attachPolicy")
"""Node group IAM fields that can grant permissions the checks cannot see."""


def find_addon_iam_settings(config: DecodedClusterConfig) -> Iterator[CheckMatch]:
    """Yield each add-on with the fields through which it gets IAM permissions."""
    for i, addon in enumerate(config.items("addons")):
        providers = {
            "wellKnownPolicies": any((addon.get("wellKnownPolicies") or {}).values()),
            "attachPolicyARNs": addon.get("attachPolicyARNs"),
            "attachPolicy": addon.get("attachPolicy") is not None,
            "serviceAccountRoleARN": addon.get("serviceAccountRoleARN"),
        }
        found = [key for key, there in providers.items() if there]
        yield (
            ("addons", i),
            {
                "name": addon.get("name") or "",
                "found": found,
                "own": bool(addon.get("podIdentityAssociations")),
                "default": addon.get("useDefaultPodIdentityAssociations") is True,
                # An empty attachPolicy counts as set in one eksctl check but not in the other.
                "others": any(key != "attachPolicy" or addon.get(key) for key in found),
            },
        )


def find_csi_drivers_without_permissions(config: DecodedClusterConfig) -> Iterator[CheckMatch]:
    """Yield CSI driver add-ons that get no IAM permissions from eksctl or the node role."""
    auto = config.at("addonsConfig", "autoApplyPodIdentityAssociations") is True
    groups = list(config.groups)
    if config.oidc or auto or config.items("iam", "podIdentityAssociations") or not groups:
        return
    for i, addon in enumerate(config.items("addons")):
        right = _DRIVERS.get(addon.get("name") or "")
        if (
            right
            and not any(map(addon.get, _ADDON_IAM_FIELDS))
            and not _may_node_role_grant_policy(groups, right)
        ):
            yield ("addons", i), {"name": addon["name"]}


def _may_node_role_grant_policy(groups: Sequence[DecodedNodeGroup], right: str) -> bool:
    """Return whether any node role may have the policy, which its pods would inherit."""
    roles = [group.section("iam") for group in groups]
    return any(
        (role.get("withAddonPolicies") or {}).get(right)
        or any(map(role.get, _NODE_ROLE_FIELDS))
        or any(f"{right}csi" in (each or "").lower() for each in role.get("attachPolicyARNs") or ())
        for role in roles
    )


def find_missing_pod_identity_agent(config: DecodedClusterConfig) -> Iterator[CheckMatch]:
    """Report a config that uses EKS Pod Identity without the agent add-on."""
    own = config.items("iam", "podIdentityAssociations")
    auto = config.at("addonsConfig", "autoApplyPodIdentityAssociations") is True
    wanted = own or any(
        auto or each.get("useDefaultPodIdentityAssociations") or each.get("podIdentityAssociations")
        for each in config.items("addons")
    )
    if wanted and not config.auto_mode and config.addon(_AGENT) is None:
        yield ("iam", "podIdentityAssociations") if own else ("addons",), {}


def find_missing_vpc_cni(config: DecodedClusterConfig) -> Iterator[CheckMatch]:
    """Report a cluster without the VPC CNI, and the config sections that need a CNI."""
    off = config.at("addonsConfig", "disableDefaultAddons") is True
    if not off or config.auto_mode or config.addon("vpc-cni") is not None:
        return
    parts = {
        "nodeGroups and managedNodeGroups": any(
            (group.tree.get("desiredCapacity") or 0) > 0 for group in config.groups
        ),
        "fargateProfiles": config.items("fargateProfiles"),
        "karpenter": config.at("karpenter") is not None,
        "gitops.flux": config.at("gitops", "flux") is not None,
        "iam.serviceAccounts": config.items("iam", "serviceAccounts"),
        "iam.podIdentityAssociations": config.items("iam", "podIdentityAssociations"),
    }
    found = [name for name, there in parts.items() if there]
    yield ("addonsConfig", "disableDefaultAddons"), {"found": found}


def find_features_unsupported_on_outposts(config: DecodedClusterConfig) -> Iterator[CheckMatch]:
    """Yield the configured features that a control plane on Outposts does not support."""
    if config.at("outpost") is None:
        return
    lists = (
        "addons", "identityProviders", "fargateProfiles", "availabilityZones", "localZones",
    )  # fmt: skip
    found: dict[Place, object] = {
        **{(key,): config.items(key) for key in lists},
        (MANAGED,): config.outposts and config.items(MANAGED),
        ("kubernetesNetworkConfig", "ipFamily"): config.ipv6,
        ("karpenter",): config.at("karpenter") is not None,
        ("gitops",): config.at("gitops") is not None,
        ("secretsEncryption",): config.text("secretsEncryption", "keyARN"),
        ("iam", "withOIDC"): config.oidc,
        ("vpc", "autoAllocateIPv6"): config.at("vpc", "autoAllocateIPv6") is True,
        ("vpc", "publicAccessCIDRs"): config.items("vpc", "publicAccessCIDRs"),
        ("accessConfig", "bootstrapClusterCreatorAdminPermissions"): config.at(
            "accessConfig", "bootstrapClusterCreatorAdminPermissions"
        )
        is False,
    }
    for place, there in found.items():
        if there:
            yield place, {"name": ".".join(map(str, place))}


def find_groups_on_multiple_outposts(config: DecodedClusterConfig) -> Iterator[CheckMatch]:
    """Report self-managed node groups that are on more than one Outpost."""
    found = [group for group in config.groups_of_kind(SELF_MANAGED) if group.tree.get("outpostARN")]
    if len({group.tree["outpostARN"] for group in found}) > 1:
        yield (*found[-1].place, "outpostARN"), {}


def find_existing_role_conflicts(config: DecodedClusterConfig) -> Iterator[CheckMatch]:
    """Yield node groups that combine an existing IAM role with settings for a new role."""
    for group in config.groups:
        iam = group.section("iam")
        role_settings = {
            "instanceRoleName": iam.get("instanceRoleName"),
            "attachPolicy": iam.get("attachPolicy") is not None,
            "attachPolicyARNs": iam.get("attachPolicyARNs"),
            "instanceRolePermissionsBoundary": iam.get("instanceRolePermissionsBoundary"),
            "withAddonPolicies": any((iam.get("withAddonPolicies") or {}).values()),
        }
        found = next((name for name, there in role_settings.items() if there), "")
        for key in ("instanceProfileARN", "instanceRoleARN"):
            if found and iam.get(key) and not (group.managed and key == "instanceProfileARN"):
                said = {"group": {"label": group.label}, "key": key, "found": found}
                yield (*group.place, "iam", found), said


_BOTTLEROCKET_GROUP_FIELDS: Final = {
    "node-labels": "labels",
    "node-taints": "taints",
    "max-pods": "maxPodsPerNode",
}
"""Bottlerocket settings mapped to the node group field that eksctl derives them from."""
_EKS_MANAGED_BOTTLEROCKET_SETTINGS: Final = (
    "cluster-certificate", "api-server", "cluster-name", "cluster-dns-ip", "node-labels",
    "node-taints",
)  # fmt: skip


def find_bottlerocket_kubernetes_settings(config: DecodedClusterConfig) -> Iterator[CheckMatch]:
    """Yield each Bottlerocket Kubernetes setting, or an empty key if they are not a mapping."""
    for group in config.groups:
        found = group.section("bottlerocket").get("settings") or {}
        if not group.bottlerocket or "kubernetes" not in found:
            continue
        place = (*group.place, "bottlerocket", "settings", "kubernetes")
        stated: Any = found["kubernetes"]
        dns = group.tree.get("clusterDNS") or ""
        said = {"label": group.label, "managed": group.managed, "clusterDNS": dns}
        keys = stated if isinstance(stated, dict) else ("",)
        for key in keys:
            field = _BOTTLEROCKET_GROUP_FIELDS.get(key, "")
            yield (
                place,
                {
                    "group": said,
                    "key": key,
                    "field": field,
                    "own": key in _EKS_MANAGED_BOTTLEROCKET_SETTINGS,
                },
            )


_LAUNCH_TEMPLATE_FIELDS: Final = (
    "instanceType", "ami", "volumeSize", "preBootstrapCommands", "instanceName", "instancePrefix",
    "maxPodsPerNode",
)  # fmt: skip


def find_launch_template_conflicts(config: DecodedClusterConfig) -> Iterator[CheckMatch]:
    """Yield the first field of each managed node group that conflicts with its launch template."""
    for group in config.groups_of_kind(MANAGED):
        tree, ssh = group.tree, group.section("ssh")
        if tree.get("launchTemplate") is None:
            continue
        found = [key for key in _LAUNCH_TEMPLATE_FIELDS if tree.get(key)]
        found += [
            key for key in ("volumeSize", "overrideBootstrapCommand", "placement") if key in tree
        ]
        others = {
            "ssh": group.allows_ssh
            or ssh.get("enableSsm") is True
            or ssh.get("sourceSecurityGroupIds"),
            "securityGroups": group.section("securityGroups").get("attachIDs"),
            "disableIMDSv1": tree.get("disableIMDSv1") is False,
            "disablePodIMDS": tree.get("disablePodIMDS") is True,
        }
        found += [key for key, there in others.items() if there]
        if found:
            yield group.place, {"group": {"label": group.label}, "key": found[0]}


def resolve_group_sizes(group: DecodedNodeGroup) -> tuple[int, int, int]:
    """Return the minimum, desired and maximum size, with eksctl's defaults applied."""
    tree: Tree = group.tree
    wanted: int | None = tree.get("desiredCapacity")
    default = group.config.catalog.limit("eksctl.default_group_size").integer
    otherwise = default if wanted is None else wanted
    least: int = tree.get("minSize", otherwise)
    most: int | None = tree.get("maxSize")
    if most is None:
        most = least if wanted is None else wanted
        most = 1 if group.managed and most == 0 else most
    return least, least if wanted is None else wanted, most


def describe_size_conflict(group: DecodedNodeGroup) -> str:
    """Describe how a node group's sizes conflict, or return an empty string."""
    least, wanted, most = resolve_group_sizes(group)
    stated = group.tree
    if "desiredCapacity" in stated and "minSize" in stated and wanted < least:
        return f"desiredCapacity {wanted} is below minSize {least}"
    if "maxSize" not in stated:
        return ""
    if "desiredCapacity" in stated and wanted > most:
        return f"desiredCapacity {wanted} is above maxSize {most}"
    if most < least:
        origin = "" if "minSize" in stated else " (the eksctl default)"
        return f"maxSize {most} is below minSize {least}{origin}"
    return ""


def find_group_zones_without_subnets(config: DecodedClusterConfig) -> Iterator[CheckMatch]:
    """Yield node group AZs that lack a subnet of the required kind (public or private)."""
    for group in config.groups:
        zones = group.tree.get("availabilityZones") or []
        private = group.tree.get("privateNetworking") is True
        side = "private" if private else "public"
        known = config.items("availabilityZones")
        if config.has_existing_subnets:
            stated = config.section("vpc", "subnets", side)
            known = [subnet.get("az") or key for key, subnet in stated.items()]
        elif not known or (config.fully_private and not private):
            continue
        missing = [zone for zone in zones if zone not in known]
        if not config.outposts and (missing or len(zones) > len(set(known))):
            named = ", ".join(missing or zones)
            said = {"group": {"label": group.label}, "side": side, "zones": named}
            yield (*group.place, "availabilityZones"), said


SEARCHES: Final = {
    "bare": find_missing_vpc_cni,
    "credentials": find_addon_iam_settings,
    "idle_drivers": find_csi_drivers_without_permissions,
    "no_agent": find_missing_pod_identity_agent,
    "odd_zones": find_group_zones_without_subnets,
    "other_outpost": find_groups_on_multiple_outposts,
    "role_and_rights": find_existing_role_conflicts,
    "settings": find_bottlerocket_kubernetes_settings,
    "unfit": find_launch_template_conflicts,
    "unsupported": find_features_unsupported_on_outposts,
}
