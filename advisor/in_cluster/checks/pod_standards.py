"""Decides what the baseline and the restricted Pod Security Standard reject in a pod.

A value that is unknown is never a violation.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from typing import Any, Final, NamedTuple

from advisor.formats.objects.fields import (
    Object,
    as_known_text,
    as_mapping,
    get_list,
    get_mapping,
    get_mappings,
    has_unknown,
    is_unknown,
)
from advisor.formats.objects.inventory import FieldPath
from advisor.formats.objects.kept_fields import APPARMOR_PREFIX
from advisor.in_cluster.checks.facts import load_check_data

BASELINE: Final = "baseline"
RESTRICTED: Final = "restricted"
_CONTEXT: Final = "securityContext"
_CONFINING_PROFILES: Final = ("RuntimeDefault", "Localhost")


class Violation(NamedTuple):
    """A setting that a standard forbids, or one that it requires and the pod lacks."""

    field: FieldPath
    """Its path in the pod spec."""
    text: str
    """A noun phrase, such as ``a hostPath volume``."""


@cache
def _load_standards() -> Any:
    return load_check_data("pod_security.yaml")


def list_violations(template: Object, level: str, minor: int) -> list[Violation]:
    """Return what ``level`` rejects in a pod template, as of a Kubernetes minor version."""
    pod = _Pod(template, minor)
    violations = list(pod.iter_baseline_violations())
    if level == RESTRICTED:
        violations += pod.iter_restricted_violations()
    return violations


class _Pod:
    def __init__(self, template: Object, minor: int) -> None:
        self._minor = minor
        self._annotations = get_mapping(template, "metadata", "annotations")
        self._spec = get_mapping(template, "spec")
        self._containers: list[tuple[FieldPath, Object]] = [
            ((key, index), container)
            for key in ("initContainers", "containers")
            for index, container in enumerate(get_mappings(self._spec, key))
        ]
        host_users = self._spec.get("hostUsers")
        may_be_isolated = host_users is False or is_unknown(host_users)
        self._has_user_namespace = may_be_isolated and self._applies("user_namespace_exemptions")

    def _applies(self, change: str) -> bool:
        return bool(self._minor >= _load_standards()["since"][change])

    def _is_forbidden(self, value: Any, allowed: str) -> bool:
        name = as_known_text(value)
        return bool(name) and _load_standards()[allowed].get(name, self._minor + 1) > self._minor

    def iter_baseline_violations(self) -> Iterator[Violation]:
        yield from self._check_baseline_pod()
        for field, owner in (((), self._spec), *self._containers):
            texts = self._check_profiles(get_mapping(owner, _CONTEXT))
            yield from (Violation((*field, _CONTEXT), text) for text in texts)
        for field, container in self._containers:
            yield from self._check_baseline_container(field, container)

    def _check_baseline_pod(self) -> Iterator[Violation]:
        for key in ("hostNetwork", "hostPID", "hostIPC"):
            if self._spec.get(key) is True:
                yield Violation((key,), f"{key}: true")
        for index, volume in enumerate(get_mappings(self._spec, "volumes")):
            if "hostPath" in volume:
                yield Violation(("volumes", index), "a hostPath volume")
        for sysctl in get_mappings(get_mapping(self._spec, _CONTEXT), "sysctls"):
            if self._is_forbidden(sysctl.get("name"), "sysctls"):
                yield Violation((_CONTEXT, "sysctls"), f"the sysctl {sysctl['name']}")
        for key, value in self._annotations.items():
            profile = as_known_text(value) if key.startswith(APPARMOR_PREFIX) else ""
            if profile not in ("", "runtime/default") and not profile.startswith("localhost/"):
                yield Violation((), "an unconfined AppArmor profile")

    def _check_profiles(self, context: Object) -> Iterator[str]:
        """These fields are the same for a pod and for a container."""
        if get_mapping(context, "windowsOptions").get("hostProcess") is True:
            yield "a Windows HostProcess container"
        if get_mapping(context, "appArmorProfile").get("type") == "Unconfined":
            yield "an unconfined AppArmor profile"
        is_unconfined = get_mapping(context, "seccompProfile").get("type") == "Unconfined"
        if is_unconfined and self._applies("seccomp_field"):
            yield "an unconfined seccomp profile"
        selinux = get_mapping(context, "seLinuxOptions")
        has_identity = any(as_known_text(selinux.get(key)) for key in ("user", "role"))
        if has_identity or self._is_forbidden(selinux.get("type"), "selinux_types"):
            yield "custom SELinux options"

    def _check_baseline_container(self, field: FieldPath, container: Object) -> Iterator[Violation]:
        context, in_context = get_mapping(container, _CONTEXT), (*field, _CONTEXT)
        if context.get("privileged") is True:
            yield Violation(in_context, "a privileged container")
        for name in _list_added_capabilities(context, "baseline_capabilities"):
            yield Violation(in_context, f"the capability {name}")
        if context.get("procMount") == "Unmasked" and not self._has_user_namespace:
            yield Violation(in_context, "procMount: Unmasked")
        for port in get_mappings(container, "ports"):
            if as_known_text(port.get("hostPort") or None):
                yield Violation((*field, "ports"), "a host port")
        if container.get("probesOtherHost") and self._applies("probe_hosts"):
            yield Violation(field, "a host in a probe or hook")

    def iter_restricted_violations(self) -> Iterator[Violation]:
        for index, volume in enumerate(get_mappings(self._spec, "volumes")):
            for kind in filter(as_known_text, volume):
                if kind not in _load_standards()["restricted_volumes"] and kind != "hostPath":
                    yield Violation(("volumes", index), f"a volume of type {kind}")
        shared = self._spec.get(_CONTEXT)
        for field, container in self._containers:
            own = container.get(_CONTEXT)
            if not (has_unknown(own) or has_unknown(shared)):
                texts = self._check_restricted_container(as_mapping(own), as_mapping(shared))
                yield from (Violation((*field, _CONTEXT), text) for text in texts)

    def _check_restricted_container(self, own: Object, shared: Object) -> Iterator[str]:
        if self._has_user_namespace:
            if own.get("procMount") == "Unmasked":
                yield "procMount: Unmasked"
        else:
            switches = (shared.get("runAsNonRoot"), own.get("runAsNonRoot"))
            if False in switches or True not in switches:
                yield "no runAsNonRoot: true"
            is_root = 0 in (shared.get("runAsUser"), own.get("runAsUser"))
            if is_root and self._applies("non_root_user"):
                yield "runAsUser: 0"
        system = self._spec.get("os")
        may_be_windows = as_mapping(system).get("name") == "windows" or has_unknown(system)
        if not (may_be_windows and self._applies("windows_exemptions")):
            yield from self._check_linux_container(own, shared)

    def _check_linux_container(self, own: Object, shared: Object) -> Iterator[str]:
        if own.get("allowPrivilegeEscalation") is not False:
            yield "no allowPrivilegeEscalation: false"
        profiles = [get_mapping(each, "seccompProfile").get("type") for each in (own, shared)]
        if self._applies("seccomp_field") and not any(e in _CONFINING_PROFILES for e in profiles):
            yield "no seccompProfile"
        if self._applies("dropped_capabilities"):
            if "ALL" not in get_list(get_mapping(own, "capabilities"), "drop"):
                yield "no capabilities.drop: [ALL]"
            for name in _list_added_capabilities(own, "restricted_capabilities"):
                yield f"the capability {name}"


def _list_added_capabilities(context: Object, allowed: str) -> list[str]:
    names = map(as_known_text, get_list(get_mapping(context, "capabilities"), "add"))
    return [name for name in names if name and name not in _load_standards()[allowed]]
