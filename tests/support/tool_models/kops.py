"""kops 1.28 to 1.37: cmd/kops, pkg/apis/kops/validation, docs/gossip.md and acm_nlb.md."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import yaml

from tests.support.tool_models.shell import CommandError, parse_flags, parse_minor, require

_OLDEST_KUBERNETES = {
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
        self._workers_release = self.release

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

    def execute(self, words: list[str]) -> None:
        if words[:2] == ["kops", "version"]:
            return
        flags = parse_flags(
            words[1:],
            "-f --name --state --wait --instance-group-roles",
            "--yes --admin --cloudonly --prune",
        )
        require(flags.get("--state") == self._state_store, "the state store is not set")
        require("-f" in flags or flags.get("--name") == self.name, "cluster not found")
        match flags[""]:
            case "replace":
                self._load(flags["-f"])
                self._validate()
            case "update cluster" | "rolling-update cluster" if "--yes" not in flags:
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
                self._require_api()
            case _:
                raise CommandError(f"unknown command: {words}")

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
            require(self._workers_release == _HYBRID_GOSSIP, "workers still need gossip")
        if self._classic and not self._wants_classic:
            self._kubeconfig_works = False
            # Without a hosted zone, clients use the load balancer's name, which has changed.
            self._certificate_matches = not self.name.endswith(".k8s.local")
        self._gossip, self._classic = self._wants_gossip, self._wants_classic
        for name, group in self._groups.items():
            if is_for_workers or group["role"] == "Master":
                self._templates[name] = self._minor
        self._last_release = self.release

    def _roll(self, role: str | None, *, cloud_only: bool) -> None:
        if not cloud_only:
            self._require_api()
        for name, group in self._groups.items():
            if role is None or group["role"] == "Master":
                self._running[name] = self._templates[name]
        self._certificate_matches = True
        if role is None:
            self._workers_release = self._last_release

    def _require_api(self) -> None:
        require(self._kubeconfig_works and self._certificate_matches, "cannot reach the API")
