"""Pod templates that differ from a restricted one in one setting, and what each level says."""

import copy

APPARMOR = "container.apparmor.security.beta.kubernetes.io/app"
_CONTEXT = {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}
_TEMPLATE = {
    "metadata": {"labels": {"app": "web"}, "annotations": {}},
    "spec": {
        "securityContext": {"runAsNonRoot": True, "seccompProfile": {"type": "RuntimeDefault"}},
        "initContainers": [{"name": "init", "image": "a", "securityContext": dict(_CONTEXT)}],
        "containers": [{"name": "app", "image": "a", "securityContext": dict(_CONTEXT)}],
    },
}
_HTTP = {"httpGet": {"host": "192.0.2.1", "port": 80}}
_ESCALATES = {"allowPrivilegeEscalation": None}
_WINDOWS = {
    "pod": {"os": {"name": "windows"}},
    "pod context": {"seccompProfile": None},
    "app context": _ESCALATES | {"capabilities": None},
    "init context": _ESCALATES | {"capabilities": None},
}
_OWN_USERS = {"pod": {"hostUsers": False}}


def _sysctl(name):
    return {"pod context": {"sysctls": [{"name": name, "value": "1"}]}}


def _volume(**source):
    return {"pod": {"volumes": [{"name": "data", **source}]}}


def _add(*names):
    return {"app context": {"capabilities": {"drop": ["ALL"], "add": list(names)}}}


CASES = [
    # The changes, the Kubernetes minor version, and the strictest level that admits the pod
    ({}, 34, "restricted"),
    ({"pod": {"hostNetwork": True}}, 34, "privileged"),
    ({"pod": {"hostPID": True}}, 34, "privileged"),
    ({"pod": {"hostIPC": True}}, 34, "privileged"),
    ({"pod": {"hostIPC": False}}, 34, "restricted"),
    (_volume(hostPath={"path": "/var/log"}), 34, "privileged"),
    (_volume(nfs={"server": "a", "path": "/"}), 34, "baseline"),
    (_volume(emptyDir={}, hostPath=None), 34, "restricted"),
    (_volume(persistentVolumeClaim={"claimName": "a"}), 34, "restricted"),
    (_volume(), 34, "restricted"),
    (_sysctl("net.core.somaxconn"), 34, "privileged"),
    (_sysctl("net.ipv4.tcp_rmem"), 31, "privileged"),
    (_sysctl("net.ipv4.tcp_rmem"), 32, "restricted"),
    (_sysctl("net.ipv4.tcp_keepalive_time"), 28, "privileged"),
    (_sysctl("net.ipv4.tcp_keepalive_time"), 29, "restricted"),
    ({"annotations": {APPARMOR: "unconfined"}}, 34, "privileged"),
    ({"annotations": {APPARMOR: "runtime/default"}}, 34, "restricted"),
    ({"annotations": {APPARMOR: "localhost/own"}}, 34, "restricted"),
    ({"pod context": {"appArmorProfile": {"type": "Unconfined"}}}, 34, "privileged"),
    ({"app context": {"seccompProfile": {"type": "Unconfined"}}}, 34, "privileged"),
    ({"app context": {"seccompProfile": {"type": "Unconfined"}}}, 18, "restricted"),
    ({"pod context": {"seccompProfile": None}}, 19, "baseline"),
    ({"pod context": {"seLinuxOptions": {"user": "a"}}}, 34, "privileged"),
    ({"app context": {"seLinuxOptions": {"role": "a"}}}, 34, "privileged"),
    ({"app context": {"seLinuxOptions": {"level": "s0"}}}, 34, "restricted"),
    ({"app context": {"seLinuxOptions": {"type": "container_engine_t"}}}, 30, "privileged"),
    ({"app context": {"seLinuxOptions": {"type": "container_engine_t"}}}, 31, "restricted"),
    ({"init context": _ESCALATES | {"privileged": True}}, 34, "privileged"),
    ({"app context": {"privileged": False}}, 34, "restricted"),
    (_add("NET_ADMIN"), 34, "privileged"),
    (_add("CHOWN"), 34, "baseline"),
    (_add("CHOWN"), 21, "restricted"),
    (_add("NET_BIND_SERVICE"), 34, "restricted"),
    ({"app context": {"capabilities": {"drop": ["all"]}}}, 22, "baseline"),
    ({"app": {"ports": [{"containerPort": 80, "hostPort": 80}]}}, 34, "privileged"),
    ({"app": {"ports": [{"containerPort": 80, "hostPort": 0}]}}, 34, "restricted"),
    ({"app": {"livenessProbe": _HTTP}}, 33, "restricted"),
    ({"app": {"livenessProbe": _HTTP}}, 34, "privileged"),
    ({"app": {"lifecycle": {"preStop": _HTTP}}}, 34, "privileged"),
    ({"app": {"startupProbe": {"tcpSocket": _HTTP["httpGet"]}}}, 34, "privileged"),
    ({"init context": _ESCALATES}, 34, "baseline"),
    ({"pod context": {"runAsNonRoot": None}}, 34, "baseline"),
    ({"app context": {"runAsNonRoot": False}}, 34, "baseline"),
    ({"pod context": {"runAsUser": 0}}, 22, "restricted"),
    ({"pod context": {"runAsUser": 0}}, 23, "baseline"),
    ({"app context": {"runAsUser": 0}}, 34, "baseline"),
    (
        {"pod context": {"runAsNonRoot": None, "seccompProfile": None}}
        | {
            f"{name} context": {"runAsNonRoot": True, "seccompProfile": {"type": "RuntimeDefault"}}
            for name in ("app", "init")
        },
        34,
        "restricted",
    ),
    (_WINDOWS, 24, "baseline"),
    (_WINDOWS, 25, "restricted"),
    ({"pod context": {"windowsOptions": {"hostProcess": False}}}, 34, "restricted"),
    (_OWN_USERS | {"app context": {"procMount": "Unmasked"}}, 34, "privileged"),
    (_OWN_USERS | {"app context": {"procMount": "Unmasked"}}, 35, "baseline"),
    (_OWN_USERS | {"pod context": {"runAsNonRoot": None, "runAsUser": 0}}, 34, "baseline"),
    (_OWN_USERS | {"pod context": {"runAsNonRoot": None, "runAsUser": 0}}, 35, "restricted"),
]
LEVELS = ("privileged", "baseline", "restricted")


def build_template(*changes):
    template = copy.deepcopy(_TEMPLATE)
    pod = template["spec"]
    owners = {"pod": pod, "app": pod["containers"][0], "init": pod["initContainers"][0]}
    parts = owners | {f"{name} context": owner["securityContext"] for name, owner in owners.items()}
    parts["annotations"] = template["metadata"]["annotations"]
    for change in changes:
        for part, fields in change.items():
            parts[part].update(fields)
    return template


def build_namespace(level, minor=None, name="shop"):
    labels = {"pod-security.kubernetes.io/enforce": level} if level else {}
    if minor is not None:
        labels["pod-security.kubernetes.io/enforce-version"] = f"v1.{minor}"
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}}


def build_workload(template, namespace="shop", kind="Deployment"):
    metadata = {"name": "web", "namespace": namespace}
    api = "argoproj.io/v1alpha1" if kind == "Rollout" else "apps/v1"
    return {"apiVersion": api, "kind": kind, "metadata": metadata, "spec": {"template": template}}
