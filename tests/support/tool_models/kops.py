"""kops 1.26 to 1.37: cmd/kops, pkg/apis/kops/validation, docs/gossip.md and acm_nlb.md."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import yaml

from tests.support.fake_tools.call import ToolError
from tests.support.tool_models.shell import CommandError, parse_flags, parse_minor, require

_OLDEST_KUBERNETES = {
    26: 21,
    28: 23,
    29: 24,
    30: 25,
    31: 25,
    32: 27,
    33: 27,
    34: 29,
    35: 29,
    36: 31,
    37: 32,
}
_UPDATES_BY_ROLE, _HYBRID_GOSSIP, _DROPS_LEGACY = 31, 36, 37
_VERIFIES_INTERNAL_NAME = 27
_UNSUPPORTED_IMAGE = re.compile("focal|amzn2")


class Kops:
    """A cluster created from ``file``. ``release`` is the minor version of the kops binary."""

    def __init__(self, file: str) -> None:
        self._load(file)
        self.name = self._stored["metadata"]["name"]
        self.release = self._last_release = self._minor
        self._state_store = self._spec["configBase"].removesuffix(f"/{self.name}")
        self._running = dict.fromkeys(self._groups, self._minor)
        self._templates = dict(self._running)
        self._gossip, self._classic = self._wants_gossip, self._wants_classic
        self._kubeconfig_works = self._certificate_matches = True
        self._workers_use_gossip = self._gossip
        self._outdated: set[str] = set()
        self._calls_until_api_answers = 0
        self.undrained_rolls = 0

    @property
    def is_migrated(self) -> bool:
        return not (self._gossip or self._classic or self._outdated)

    def _load(self, file: str) -> None:
        self._stored, *groups = yaml.load_all(Path(file).read_text("utf-8"), yaml.CSafeLoader)
        self._spec: dict[str, Any] = self._stored["spec"]
        self._groups = {each["metadata"]["name"]: each["spec"] for each in groups}
        self._minor = parse_minor(self._spec["kubernetesVersion"])
        dns = self._spec["topology"]["dns"]["type"]
        self._wants_gossip = (
            self._stored["metadata"]["name"].endswith(".k8s.local") and dns != "None"
        )
        self._wants_classic = self._spec["api"]["loadBalancer"]["class"] == "Classic"

    def list_versions(self) -> dict[str, int]:
        return dict(self._running)

    def check_skew(self, manual: set[str]) -> None:
        require(len(set(self._running.values())) == 1, f"not all were rolled: {self._running}")

    def execute(self, words: list[str]) -> str | None:
        if words[:2] == ["kops", "version"]:
            last = f"\n1.{self._last_release}.0" if "--server" in words else ""
            return f"1.{self.release}.0{last}"
        return self._run_on_cluster(words)

    def _run_on_cluster(self, words: list[str]) -> str | None:
        flags = parse_flags(
            words[1:],
            "-f --name --state --set --wait --instance-group-roles",
            "--yes --admin --cloudonly --prune",
        )
        require(flags.get("--state") == self._state_store, "the state store is not set")
        require("-f" in flags or flags.get("--name") == self.name, "cluster not found")
        match flags[""]:
            case "replace":
                self._load(flags["-f"])
                self._validate()
            case "edit cluster":
                require(flags["--set"] == "spec.api.loadBalancer.class=Network", "unknown field")
                self._wants_classic = False
            case "rolling-update cluster" if "--yes" not in flags:
                self._require_api()
                return "Must specify --yes" if self._outdated else "No rolling-update required."
            case "update cluster" if "--yes" not in flags:
                self._validate()
            case "update cluster" if "--instance-group-roles" in flags:
                require(self.release >= _UPDATES_BY_ROLE, "unknown flag: --instance-group-roles")
                self._update(is_for_workers=False)
            case "update cluster":
                require(self._minor < _UPDATES_BY_ROLE or self._minor in self._running.values(),
                        "new nodes would be newer than the API server")  # fmt: skip
                self._update(is_for_workers=True)
            case "rolling-update cluster":
                self._roll(flags.get("--instance-group-roles"), cloud_only="--cloudonly" in flags)
            case "export kubeconfig":
                self._kubeconfig_works = True
            case "validate cluster":
                self._calls_until_api_answers = 0  # it waits
                self._require_api()
            case _:
                raise CommandError(f"unknown command: {words}")
        return None

    def _validate(self) -> None:
        require(self.release >= self._last_release, "kops cannot be downgraded")
        require(_OLDEST_KUBERNETES[self.release] <= self._minor <= self.release, "unsupported")
        if self.release >= _DROPS_LEGACY:
            require(not self._wants_classic and not self._classic, "Classic Load Balancer")
            require(not self._wants_gossip and not self._gossip, "gossip DNS")
        if self.release >= _HYBRID_GOSSIP:
            images = " ".join(each["image"] for each in self._groups.values())
            require(not _UNSUPPORTED_IMAGE.search(images), "unsupported distribution")

    def _update(self, *, is_for_workers: bool) -> None:
        self._validate()
        require(self._minor - min(self._running.values()) <= 1, "skips a minor version")
        if self._gossip and not self._wants_gossip:
            require(not self._workers_use_gossip, "workers still need gossip")
        if self._classic and not self._wants_classic:
            self._kubeconfig_works = False
            # Without a hosted zone, clients use the load balancer's name, which has changed.
            has_same_name = self.release >= _VERIFIES_INTERNAL_NAME
            self._certificate_matches = has_same_name or not self.name.endswith(".k8s.local")
            self._calls_until_api_answers = 2
        if (self._gossip, self._classic) != (self._wants_gossip, self._wants_classic):
            self._outdated = set(self._groups)
        self._gossip, self._classic = self._wants_gossip, self._wants_classic
        for name, group in self._groups.items():
            if is_for_workers or group["role"] == "Master":
                self._templates[name] = self._minor
        self._last_release = self.release

    def _roll(self, role: str | None, *, cloud_only: bool) -> None:
        if cloud_only:
            self.undrained_rolls += 1
            self._calls_until_api_answers = 2
        else:
            self._require_api()
        for name, group in self._groups.items():
            if role is None or group["role"] == "Master":
                self._running[name] = self._templates[name]
                self._outdated.discard(name)
        self._certificate_matches = True
        if role is None and self._last_release == _HYBRID_GOSSIP and not self._classic:
            self._workers_use_gossip = False  # UsesLoadBalancerForKopsController

    def _require_api(self) -> None:
        require(self._kubeconfig_works, "the kubeconfig has the old load balancer")
        if self._calls_until_api_answers:
            self._calls_until_api_answers -= 1
            raise ToolError("Unable to reach the kubernetes API: i/o timeout")
        if not self._certificate_matches:
            raise ToolError(
                "Unable to reach the kubernetes API: x509: certificate is valid for api"
            )
