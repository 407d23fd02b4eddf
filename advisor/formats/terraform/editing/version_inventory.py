"""List the parts of an EKS cluster in a Terraform configuration, with what decides their versions.

The behavior of terraform-aws-modules/eks is that of its releases 17.24 to 21.19.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace
from typing import Final

from advisor.formats.aws.values import ResourceReference
from advisor.formats.import_result import Place
from advisor.formats.terraform.editing.version_pins import Configuration, Pin
from advisor.formats.terraform.references import TerraformResourceInstance

_EKS_MODULE: Final = re.compile(
    r"terraform-aws-modules/(?:eks/aws|terraform-aws-eks(?:\.git)?)(?://+(?:modules/([\w-]+))?/?)?(?:\?.*)?$"
)
_MINOR: Final = re.compile(r"(?<![\d.])1\.\d\d(?!\d)")
_AL2: Final = re.compile(r"^AL2_|/amazon-linux-2(-\w+)?/|^amazon-eks(-gpu|-arm64)?-node-1\.")
"""Amazon Linux 2 as an AMI type, in an SSM parameter path or in an AMI name."""
_VERSION_INPUTS: Final = ("kubernetes_version", "cluster_version", "version")
_FIRST_WITH_INHERITED_VERSION: Final = 18
_FIRST_WITH_ADDON_LOOKUP: Final = 19
_FIRST_WITH_DEFAULT_REFRESH: Final = 19
FIRST_MODULE_WITH_AL2023: Final = 20
_FIRST_WITH_NEW_NAMES: Final = 21
_LAST_WITH_INPUT: Final = {"subnets": 17, "node_groups": 17, "cluster_version": 20}
_USER_DATA_INPUTS: Final = (
    "bootstrap_extra_args",
    "enable_bootstrap_user_data",
    "launch_template_id",
    "platform",
    "post_bootstrap_user_data",
    "pre_bootstrap_user_data",
    "user_data_template_path",
)
_TEMPLATE_TYPES: Final = ("aws_launch_template", "aws_launch_configuration")


@dataclass(frozen=True, slots=True)
class NodeGroup:
    """A node group. Without ``pins``, it keeps its version unless it ``inherits`` the cluster's."""

    name: str
    address: str
    """The address of its resource, or of the module call that takes its arguments."""
    managed: bool
    pins: tuple[Pin, ...] = ()
    """The arguments that contain its Kubernetes minor version."""
    release: Pin | None = None
    """A fixed AMI release, which belongs to one Kubernetes version."""
    inherits: bool = False
    custom_ami: bool = False
    amazon_linux_2: bool = False
    ami_type: Pin | None = None
    has_default_ami: bool = False
    """Whether EKS chose its AMI type, which depends on the version at its creation."""
    is_replaceable: bool = False
    """Whether it has no user data, and can run beside a replacement with another AMI type."""
    has_fixed_size: bool = False
    """Whether it is known to be created at its maximum size."""
    fixed_template: bool = False
    """Whether its AMI is set in a launch template whose new versions it does not use."""
    version_argument: str = "version"
    auto_scaling_group: str = ""
    """The address of the Auto Scaling group of a self-managed node group."""
    refreshes: bool = False
    """Whether Terraform starts an instance refresh when the launch template changes."""


@dataclass(frozen=True, slots=True)
class Addon:
    """An EKS add-on. Without ``build`` and ``lookup``, Terraform keeps the installed build."""

    name: str
    build: Pin | None = None
    lookup: Pin | None = None
    """The Kubernetes version for which the build is looked up."""
    has_role: bool = False
    """Whether it has an IRSA role."""


@dataclass(frozen=True, slots=True)
class Chart:
    """A Helm release."""

    name: str
    address: str
    repository: str
    version: Pin | None
    image_tag: Pin | None

    @property
    def installed(self) -> str:
        """The chart version, or nothing if it is not set or not known."""
        return self.version.text or "" if self.version else ""


@dataclass(slots=True)
class VersionInventory:
    """The versioned parts of one cluster."""

    cluster: Pin | None = None
    node_groups: list[NodeGroup] = field(default_factory=list)
    addons: list[Addon] = field(default_factory=list)
    fargate_profiles: list[str] = field(default_factory=list)
    charts: list[Chart] = field(default_factory=list)
    modules: dict[str, tuple[str, int]] = field(default_factory=dict)
    """The version constraint and the major version of each call of the EKS module, by address."""
    unknown: list[str] = field(default_factory=list)
    """Modules and arguments that can define node groups or add-ons, but cannot be read."""


def list_versions(config: Configuration, cluster: str, owned: Collection[str]) -> VersionInventory:
    """List the parts of the cluster at address ``cluster``. ``owned`` has its resources."""
    found = VersionInventory(config.find_pin(cluster, "version"))
    modeled: list[str] = []
    for address, call in config.calls.items():
        if match := _EKS_MODULE.search(call["source"]):
            modeled.append(f"{address}.")
            if any(each.startswith(f"{address}.") for each in (cluster, *owned)):
                _ModuleCall(config, address, found).read(match[1] or "")
        elif address in config.unread_modules and "cluster_name" in call["values"]:
            found.unknown.append(address)
    for address in owned:
        if address in config.instances and not address.startswith(tuple(modeled)):
            _read_resource(config, address, found)
    return found


def _read_resource(config: Configuration, address: str, found: VersionInventory) -> None:
    def get_text(key: str, default: str = address) -> str:
        value = config.get_value(address, key)
        return value if isinstance(value, str) else default

    instance = config.instances[address]
    match instance.kind if instance.managed else "":
        case "aws_eks_node_group":
            group = NodeGroup(
                get_text("node_group_name"),
                address,
                managed=True,
                amazon_linux_2=bool(_AL2.search(get_text("ami_type", ""))),
                ami_type=config.find_pin(address, "ami_type"),
                has_default_ami=config.find_pin(address, "ami_type") is None,
                is_replaceable=not _may_have_user_data(config, address),
                has_fixed_size=_has_fixed_size(
                    {place[-1]: value for place, value in config.walk(address, "scaling_config")}
                ),
            )
            group, image = _read_launch_template(config, group)
            version, release = (config.find_pin(address, k) for k in ("version", "release_version"))
            if image is None and get_text("ami_type") == "CUSTOM":
                image = Pin((address,), "")  # its launch template is defined elsewhere
            found.node_groups.append(_add_pins(config, group, version, release, image))
        case "aws_autoscaling_group":
            group = NodeGroup(
                get_text("name"),
                address,
                managed=False,
                auto_scaling_group=address,
                refreshes=bool(config.get_value(address, "instance_refresh")),
            )
            group, image = _read_launch_template(config, group)
            group = _add_pins(config, group, None, None, image or Pin((address,), ""))
            if group.pins or "kubernetes.io/cluster" in repr(instance.values):
                found.node_groups.append(group)
        case "aws_eks_addon":
            found.addons.append(_read_addon(config, get_text("addon_name"), (address,)))
        case "aws_eks_fargate_profile":
            found.fargate_profiles.append(get_text("fargate_profile_name"))
        case "helm_release":
            prefix, _, name = get_text("chart").rpartition("/")
            repository, version = (
                get_text("repository", prefix),
                config.find_pin(address, "version"),
            )
            tag = _find_image_tag(config, address)
            found.charts.append(Chart(name, address, repository, version, tag))


def _has_fixed_size(sizes: Mapping[str | int, object]) -> bool:
    desired = sizes.get("desired_size")
    return isinstance(desired, int | str) and desired == sizes.get("max_size")


def _find_image_tag(config: Configuration, address: str) -> Pin | None:
    """Return the ``image.tag`` that a Helm release sets. In ``values``, it cannot be edited."""
    for place, value in config.walk(address, "set"):
        if place[-1] == "name" and value == "image.tag":
            return config.find_pin(*place[:-1], "value")
    in_values = re.search(r"""\btag["']?:""", str(config.get_value(address, "values")))
    return Pin((address, "values"), None) if in_values else None


def _may_have_user_data(config: Configuration, address: str) -> bool:
    """Return whether a node group has a launch template with user data, or one that is unknown."""
    if not config.get_value(address, "launch_template"):
        return False
    arguments = [value for _, value in config.walk(address, "launch_template")]
    return not any(
        each.managed and not each.values.get("user_data")
        for each in config.instances.values()
        if each.kind == _TEMPLATE_TYPES[0] and any(n in arguments for n in _list_names(each))
    )


def _list_names(template: TerraformResourceInstance) -> tuple[object, ...]:
    """Return the values by which a group can refer to a launch template."""
    return ResourceReference(0, template.address), template.values.get("name") or "?"


def _read_launch_template(config: Configuration, group: NodeGroup) -> tuple[NodeGroup, Pin | None]:
    """Return a node group with the use of its launch template, and the ``image_id`` in it."""
    arguments = dict(config.walk(group.address))
    for template in config.instances.values():
        if template.kind not in _TEMPLATE_TYPES:
            continue
        names = _list_names(template)
        places = (p for p, value in arguments.items() if value in names and "launch" in str(p[1:]))
        place, image = next(places, None), config.find_pin(template.address, "image_id")
        if place and image:
            version = arguments.get((*place[:-1], "version")) or "$Default"
            is_fixed = str(version).isdigit() or (
                version == "$Default" and not template.values.get("update_default_version")
            )
            return replace(
                group, fixed_template=is_fixed and template.kind == _TEMPLATE_TYPES[0]
            ), image
    return group, None


def _find_lookup_pins(config: Configuration, pin: Pin) -> tuple[Pin, ...]:
    """Return the texts with a Kubernetes version from which a value is resolved or looked up."""
    if pin.text is not None:
        return (pin,) if pin.text.startswith("resolve:ssm:") and _MINOR.search(pin.text) else ()
    sources = [
        each.address
        for each in config.instances.values()
        if not each.managed and any(name.startswith(f"{each.address}.") for name in pin.depends_on)
    ]
    return tuple(
        Pin(place, value)
        for address in sources
        for place, value in config.walk(address)
        if isinstance(value, str) and _MINOR.search(value)
    )


def _add_pins(
    config: Configuration,
    group: NodeGroup,
    version: Pin | None,
    release: Pin | None,
    image: Pin | None,
) -> NodeGroup:
    if image is not None:  # EKS then ignores the version
        pins = _find_lookup_pins(config, image)
        is_al2 = any(_AL2.search(str(each.text)) for each in pins)
        return replace(
            group, pins=pins, custom_ami=not pins, amazon_linux_2=is_al2, has_default_ami=False
        )
    looked_up = _find_lookup_pins(config, release) if release else ()
    pins = (version, *looked_up) if version else looked_up
    return replace(group, pins=pins, release=None if looked_up else release)


def _read_addon(config: Configuration, name: str, place: Place) -> Addon:
    build = config.find_pin(*place, "addon_version")
    lookup = next(iter(_find_lookup_pins(config, build)), None) if build else None
    has_role = config.get_value(*place, "service_account_role_arn") is not None
    return Addon(name, None if lookup else build, lookup, has_role)


class _ModuleCall:
    """Reads a call of terraform-aws-modules/eks, or of a submodule, from its arguments."""

    def __init__(self, config: Configuration, address: str, found: VersionInventory) -> None:
        self._config, self._address, self._found = config, address, found
        call = config.calls[address]
        self._constraint = call["version"] or call["source"].partition("ref=")[2]
        major = re.search(r"\d+", self._constraint)
        # Without a constraint, the names of the inputs show the newest release that can be in use.
        newest = (last for name, last in _LAST_WITH_INPUT.items() if name in call["values"])
        self._major = int(major[0]) if major else min(newest, default=_FIRST_WITH_NEW_NAMES)

    def read(self, submodule: str) -> None:
        found, address = self._found, self._address
        if submodule in ("eks-managed-node-group", "self-managed-node-group"):
            managed = submodule.startswith("eks")
            found.node_groups.append(
                self._read_group(address, [(address,)], address, managed=managed)
            )
        elif submodule == "fargate-profile":
            found.fargate_profiles.append(address)
        elif not submodule:
            found.modules[address] = self._constraint, self._major
            found.cluster = self._find_pin([(address,)], *_VERSION_INPUTS)
            self._read_node_groups()
            self._read_addons()
            found.fargate_profiles += self._list_keys("fargate_profiles")

    def _list_keys(self, argument: str) -> list[str]:
        value = self._config.get_value(self._address, argument)
        if value and not isinstance(value, dict):
            self._found.unknown.append(f"{argument} of {self._address}")
        entries = value.items() if isinstance(value, dict) else ()
        return [
            k
            for k, each in entries
            if not isinstance(each, dict) or each.get("create") is not False
        ]

    def _find_pin(self, places: list[Place], *names: str) -> Pin | None:
        pins = (self._config.find_pin(*place, name) for place in places for name in names)
        return next(filter(None, pins), None)

    def _read_node_groups(self) -> None:
        for argument, submodule, defaults in (
            (
                "eks_managed_node_groups",
                "eks_managed_node_group",
                "eks_managed_node_group_defaults",
            ),
            (
                "self_managed_node_groups",
                "self_managed_node_group",
                "self_managed_node_group_defaults",
            ),
            ("node_groups", "node_groups", "node_groups_defaults"),
        ):
            for key in self._list_keys(argument):
                places: list[Place] = [(self._address, argument, key), (self._address, defaults)]
                inner = f'{self._address}.module.{submodule}["{key}"]'
                group = self._read_group(
                    key, places, inner, managed=not argument.startswith("self")
                )
                inherits = self._major >= _FIRST_WITH_INHERITED_VERSION and not group.custom_ami
                self._found.node_groups.append(
                    replace(group, inherits=inherits, version_argument="")
                )
        for argument in ("worker_groups", "worker_groups_launch_template"):
            if self._config.get_value(self._address, argument):
                self._found.unknown.append(f"{argument} of {self._address}")

    def _read_group(
        self, name: str, places: list[Place], module: str, *, managed: bool
    ) -> NodeGroup:
        stated = self._find_pin(places, "ami_type", "platform")
        default_is_al2 = not managed and self._major < _FIRST_WITH_NEW_NAMES
        sizes = {key: self._find_pin(places, key) for key in ("desired_size", "max_size")}
        group = NodeGroup(
            name,
            self._address,
            managed,
            amazon_linux_2=bool(_AL2.search(stated.text or "")) if stated else default_is_al2,
            ami_type=self._find_pin(places, "ami_type"),
            has_default_ami=managed and not stated and self._major < _FIRST_WITH_NEW_NAMES,
            is_replaceable=self._major >= FIRST_MODULE_WITH_AL2023
            and self._find_pin(places, *_USER_DATA_INPUTS) is None
            and all(self._config.get_value(*e, "use_name_prefix") in (None, True) for e in places),
            has_fixed_size=_has_fixed_size({key: pin and pin.text for key, pin in sizes.items()}),
            version_argument=_VERSION_INPUTS[self._major < _FIRST_WITH_NEW_NAMES],
            auto_scaling_group="" if managed else f"{module}.aws_autoscaling_group.this[0]",
            refreshes=self._major >= _FIRST_WITH_DEFAULT_REFRESH
            or any(self._config.get_value(*place, "instance_refresh") for place in places),
        )
        version, release = (
            self._find_pin(places, *_VERSION_INPUTS),
            self._find_pin(places, "ami_release_version"),
        )
        return _add_pins(self._config, group, version, release, self._find_pin(places, "ami_id"))

    def _read_addons(self) -> None:
        for argument in ("addons", "cluster_addons"):
            for key in self._list_keys(argument):
                place = (self._address, argument, key)
                name = self._config.get_value(*place, "name")
                addon = _read_addon(self._config, name if isinstance(name, str) else key, place)
                if self._major >= _FIRST_WITH_ADDON_LOOKUP and not (addon.build or addon.lookup):
                    addon = replace(addon, lookup=self._found.cluster)
                self._found.addons.append(addon)
