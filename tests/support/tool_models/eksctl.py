"""eksctl 0.230: pkg/ctl/{upgrade,update,create,delete,utils} and pkg/actions/{addon,nodegroup}."""

from __future__ import annotations

from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

import yaml

from tests.support.tool_models.eks import LAST_AL2_MINOR, EksCluster, NodeGroup
from tests.support.tool_models.shell import CommandError, parse_flags, parse_minor, require

_DEFAULT_ADDONS = ("vpc-cni", "kube-proxy", "coredns")
_UTILS = {
    "update-aws-node": "vpc-cni",
    "update-kube-proxy": "kube-proxy",
    "update-coredns": "coredns",
}


def _load(file: str) -> dict[str, Any]:
    return yaml.load(Path(file).read_text("utf-8"), yaml.CSafeLoader)


class Eksctl:
    """A cluster created from ``file``. Before 0.184, default add-ons were not EKS add-ons."""

    def __init__(self, file: str, *, created_before_0_184: bool = False) -> None:
        config = _load(file)
        meta = config["metadata"]
        self.cluster = cluster = EksCluster(
            meta["name"], meta["region"], parse_minor(meta["version"])
        )
        self._create_node_groups(config, "*")
        listed = [addon["name"] for addon in config.get("addons", ())]
        defaults = (
            [] if config.get("addonsConfig", {}).get("disableDefaultAddons") else _DEFAULT_ADDONS
        )
        cluster.addons = dict.fromkeys([*listed, *defaults], cluster.minor)
        for addon in config.get("addons", ()):
            if addon["name"] == "vpc-cni" and addon.get("version", "latest") != "latest":
                cluster.vpc_cni_releases.append(parse_minor(addon["version"]))
        if created_before_0_184:
            cluster.self_managed_addons = set(defaults) - set(listed)
        elif defaults:
            cluster.addons["metrics-server"] = cluster.minor
        cluster.fargate = {
            each["name"]: cluster.minor for each in config.get("fargateProfiles", ())
        }
        if karpenter := config.get("karpenter"):
            cluster.karpenter = tuple(map(int, karpenter["version"].split(".")))
        self.list_versions, self.check_skew = cluster.list_versions, cluster.check_skew

    def execute(self, words: list[str]) -> str | None:
        if words[0] != "eksctl":
            return self._execute_other_tool(words)
        match words[1:]:
            case ["upgrade", "cluster", *rest]:
                self._upgrade_cluster(
                    parse_flags(rest, "-f --name --region --version", "--approve")
                )
            case ["upgrade", "nodegroup", *rest]:
                flags = self._parse_cluster_flags(rest, "--name --kubernetes-version")
                minor = parse_minor(flags["--kubernetes-version"])
                self.cluster.update_node_group(flags["--name"], minor)
            case ["create", "nodegroup", *rest]:
                flags = parse_flags(rest, "-f --include")
                self._create_node_groups(_load(flags["-f"]), flags["--include"])
            case ["delete", "nodegroup", *rest]:
                name = self._parse_cluster_flags(rest, "--name", "--wait")["--name"]
                require(self.cluster.groups.pop(name, None), f"no node group {name}")
                require(len(self.cluster.groups) >= self._group_count, "capacity was lost")
            case ["update", "addon", "-f", file]:
                self._update_listed_addons(_load(file).get("addons"))
            case ["update", "addon", *rest]:
                flags = self._parse_cluster_flags(rest, "--name --version")
                self.cluster.update_addon(flags["--name"], flags["--version"])
            case ["utils", command, *rest] if command in _UTILS:
                flags = self._parse_cluster_flags(rest, "", "--approve")
                require(_UTILS[command] in self.cluster.self_managed_addons, "is a managed add-on")
                if "--approve" in flags:
                    self.cluster.addons[_UTILS[command]] = self.cluster.minor
            case _:
                raise CommandError(f"unknown command: {words}")
        return None

    def _execute_other_tool(self, words: list[str]) -> str | None:
        match words:
            case ["aws", "cloudformation", *rest]:
                stack = rest[rest.index("--stack-name") + 1]
                name = stack.removeprefix(f"eksctl-{self.cluster.name}-nodegroup-")
                require(name in self.cluster.groups, f"no stack {stack}")
                return name
            case ["aws", "autoscaling", "describe-auto-scaling-groups", *_]:
                return "1"
        return self.cluster.execute(words)

    def _update_listed_addons(self, addons: list[dict[str, str]] | None) -> None:
        require(addons, "no addons specified")
        for addon in addons:
            if addon.get("version"):  # otherwise the installed version is kept
                self.cluster.update_addon(addon["name"], addon["version"])

    def _parse_cluster_flags(self, words: list[str], values: str, switches: str = "") -> dict:
        flags = parse_flags(words, f"--cluster --region {values}", switches)
        self.cluster.require_target(flags["--cluster"], flags["--region"])
        return flags

    def _upgrade_cluster(self, flags: dict[str, str]) -> None:
        meta = {name.lstrip("-"): value for name, value in flags.items()}
        meta = _load(flags["-f"])["metadata"] if "-f" in flags else meta
        self.cluster.require_target(meta["name"], meta["region"])
        if "--approve" in flags and parse_minor(meta["version"]) != self.cluster.minor:
            self.cluster.update_version(parse_minor(meta["version"]))

    def _create_node_groups(self, config: dict[str, Any], include: str) -> None:
        """Create the matching groups that do not exist yet, at the version in the config."""
        minor, self._group_count = parse_minor(config["metadata"]["version"]), 0
        for key in ("managedNodeGroups", "nodeGroups"):
            for group in config.get(key, ()):
                self._group_count += 1
                if group["name"] in self.cluster.groups or not fnmatchcase(group["name"], include):
                    continue
                al2 = group.get("amiFamily") == "AmazonLinux2"
                require(not al2 or minor <= LAST_AL2_MINOR, "no Amazon Linux 2 AMI")
                require(parse_minor(group.get("releaseVersion", f"1.{minor}")) == minor, "release")
                custom = group.get("ami", "").startswith("ami-")
                self.cluster.groups[group["name"]] = NodeGroup(
                    minor, managed=key == "managedNodeGroups", custom_ami=custom, al2=al2
                )
