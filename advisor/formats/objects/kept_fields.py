"""Decides which kinds the inventory keeps, and which of their fields.

Everything else is dropped as it is read: environment variables, user data and most annotations can
hold secrets, and the data of a Secret is never looked at.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from typing import Any, Final

from advisor.formats.objects.fields import (
    UNKNOWN,
    Object,
    as_known_text,
    as_mapping,
    as_text,
    get_list,
    get_mapping,
    get_mappings,
    has_unknown,
    is_json,
    is_non_string,
    is_unknown,
)
from advisor.formats.objects.user_data import describe_node_user_data

GATEWAY_GROUP: Final = "gateway.networking.k8s.io"
AUTO_MODE_GROUP: Final = "eks.amazonaws.com"
WEBHOOK_KINDS: Final = ("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration")
ROUTE_KINDS: Final = ("HTTPRoute", "GRPCRoute", "TCPRoute", "TLSRoute", "UDPRoute")
WORKLOAD_KINDS: Final = ("Deployment", "StatefulSet", "DaemonSet", "Job", "CronJob", "Pod")
APPARMOR_PREFIX: Final = "container.apparmor.security.beta.kubernetes.io/"

_ANNOTATION: Final = re.compile(
    r"(?:alb\.ingress|service\.beta|storageclass(?:\.beta)?|ingressclass|volume\.beta"
    r"|container\.apparmor\.security\.beta)"
    r"\.kubernetes\.io/|(?:eks\.amazonaws\.com|karpenter\.sh)/|kubernetes\.io/ingress\.class$"
)
SECRET_ANNOTATION: Final = re.compile(r"alb\.ingress\.kubernetes\.io/(?:conditions\.|auth-idp-)")
"""A condition can hold the secret header of a CDN, and an identity provider its client secret."""
_FLAG: Final = re.compile(
    r"--(?:cluster-name|default-target-type|default-load-balancer-scheme|ingress-class"
    r"|node-group-auto-discovery|nodes|cloud-provider|aws-vpc-id|aws-vpc-tags)(?:=|$)"
)
_POD_FIELDS: Final = (
    "serviceAccountName", "nodeSelector", "tolerations", "os",
    "hostNetwork", "hostPID", "hostIPC", "hostUsers",
)  # fmt: skip
_PROBES: Final = ("livenessProbe", "readinessProbe", "startupProbe")
_SECRET_PARAMETER: Final = re.compile(r"(?i)secret|password|token|userkey")


def _pick(source: Any, *keys: str) -> Any:
    if is_unknown(source):
        return UNKNOWN
    return {key: source[key] for key in keys if key in as_mapping(source)}


def _keep_spec(whole: Object) -> Object:
    return {"spec": whole.get("spec")}


def _keep_nothing(_: Object) -> Object:
    return {}


def _keep_storage_class(whole: Object) -> Object:
    kept: Object = _pick(whole, "provisioner", "volumeBindingMode", "allowedTopologies")
    parameters = whole.get("parameters")
    if type(parameters) is dict:
        parameters = {
            k: UNKNOWN if _SECRET_PARAMETER.search(k) else v for k, v in parameters.items()
        }
    return kept | {"parameters": parameters}


def _keep_volume(whole: Object) -> Object:
    fields = ("accessModes", "storageClassName", "volumeMode", "nodeAffinity", "capacity")
    spec = as_mapping(whole.get("spec"))
    source = {"csi": _pick(spec["csi"], "driver", "volumeHandle")} if "csi" in spec else {}
    return {"spec": _pick(spec, *fields, "awsElasticBlockStore") | source}


def _keep_node_class(whole: Object) -> Object:
    spec = whole.get("spec")
    if not isinstance(spec, dict):
        return {"spec": spec}
    # User data is secret under a misspelled key or with a wrong type too.
    hidden: Object = {
        key: UNKNOWN
        for key, value in spec.items()
        if key.lower().replace("_", "") == "userdata" and value is not None
    }
    if isinstance(spec.get("userData"), str):
        hidden["userData"] = describe_node_user_data(spec["userData"])
    return {"spec": spec | hidden}


def _keep_webhooks(whole: Object) -> Object:
    fields = ("name", "rules", "failurePolicy", "timeoutSeconds", "matchConditions")
    return {
        "webhooks": [
            _pick(each, *fields, "namespaceSelector", "objectSelector")
            | {"clientConfig": _pick(each.get("clientConfig"), "service")}
            for each in get_mappings(whole, "webhooks")
        ]
    }


def _keep_workload(whole: Object) -> Object:
    """Keep the pod template at ``spec.template``, wherever the kind has it."""
    spec = as_mapping(whole.get("spec"))
    job = get_mapping(spec, "jobTemplate", "spec") or spec
    template = whole if whole["kind"] == "Pod" else get_mapping(job, "template")
    pod = get_mapping(template, "spec")
    kept = _pick(pod, *_POD_FIELDS) | _keep_security_context(pod)
    kept["volumes"] = list(map(_keep_pod_volume, get_mappings(pod, "volumes")))
    for key in ("initContainers", "containers"):
        kept[key] = list(map(_keep_container, get_mappings(pod, key)))
    claims = [
        {"metadata": keep_metadata(each), "spec": each.get("spec")}
        for each in get_mappings(spec, "volumeClaimTemplates")
    ]
    return {
        "spec": _pick(spec, "replicas")
        | {"template": {"metadata": keep_metadata(template), "spec": kept}}
        | {"volumeClaimTemplates": claims}
    }


def _keep_container(container: Object) -> Object:
    words = [as_text(each) for key in ("command", "args") for each in get_list(container, key)]
    kept: Object = _pick(container, "name", "image", "ports") | _keep_security_context(container)
    kept["args"] = [each for each in words if _FLAG.match(each)]
    kept["preStop"] = _has_pre_stop_hook(container)
    request = get_mapping(container, "readinessProbe", "httpGet")
    if request and "?" not in as_text(request.get("path")):  # a query can hold a secret
        kept["readinessProbe"] = _pick(request, "path", "port")
    if _probes_other_host(container):
        kept["probesOtherHost"] = True
    return kept


def _keep_pod_volume(volume: Object) -> Object:
    """Keep a claim, and only the type of any other source."""
    types = [key for key, source in volume.items() if key != "name" and source is not None]
    return {key: volume[key] if key == "persistentVolumeClaim" else {} for key in types}


def _keep_security_context(owner: Object) -> Object:
    context = owner.get("securityContext")
    if "windowsOptions" in as_mapping(context):  # it can hold a credential spec
        options = _pick(as_mapping(context)["windowsOptions"], "hostProcess")
        context = as_mapping(context) | {"windowsOptions": options}
    return {"securityContext": context} if context else {}


def _probes_other_host(container: Object) -> bool:
    handlers = [container.get(key) for key in _PROBES]
    handlers += get_mapping(container, "lifecycle").values()
    actions = (get_mapping(each, key) for each in handlers for key in ("httpGet", "tcpSocket"))
    return any(as_known_text(action.get("host")) for action in actions)


def _keep_api_service(whole: Object) -> Object:
    return {"spec": _pick(whole.get("spec"), "service")}


def _has_pre_stop_hook(container: Object) -> bool | None:
    """The hook's command can hold a secret. None means that the section is unknown."""
    lifecycle = container.get("lifecycle")
    return None if is_unknown(lifecycle) else bool(as_mapping(lifecycle).get("preStop"))


def _keep_autoscaler(whole: Object) -> Object:
    spec = as_mapping(whole.get("spec"))
    metrics = [_pick(each, "type") for each in get_mappings(spec, "metrics")]
    bounds = _pick(spec, "scaleTargetRef", "minReplicas", "minReplicaCount")
    return {"spec": bounds | {"metrics": metrics}}


def _keep_aws_auth(whole: Object) -> Object:
    return {"data": whole.get("data")}


_KEPT: Final[Mapping[tuple[str, str], Callable[[Object], Object]]] = {
    ("", "ConfigMap"): _keep_aws_auth,
    ("", "Namespace"): _keep_nothing,
    ("", "PersistentVolume"): _keep_volume,
    ("", "PersistentVolumeClaim"): _keep_spec,
    ("", "Pod"): _keep_workload,
    ("", "Service"): _keep_spec,
    ("", "ServiceAccount"): _keep_nothing,
    **{("apps", kind): _keep_workload for kind in ("DaemonSet", "Deployment", "StatefulSet")},
    **{("batch", kind): _keep_workload for kind in ("CronJob", "Job")},
    **{("admissionregistration.k8s.io", kind): _keep_webhooks for kind in WEBHOOK_KINDS},
    ("apiregistration.k8s.io", "APIService"): _keep_api_service,
    ("autoscaling", "HorizontalPodAutoscaler"): _keep_autoscaler,
    ("keda.sh", "ScaledObject"): _keep_autoscaler,
    ("keda.sh", "ScaledJob"): _keep_nothing,
    ("argoproj.io", "Rollout"): _keep_workload,
    ("autoscaling.k8s.io", "VerticalPodAutoscaler"): _keep_nothing,
    **{("cert-manager.io", e): _keep_nothing for e in ("Certificate", "ClusterIssuer", "Issuer")},
    ("crd.k8s.amazonaws.com", "ENIConfig"): _keep_spec,
    ("networking.k8s.io", "NetworkPolicy"): _keep_nothing,
    ("policy", "PodDisruptionBudget"): _keep_nothing,
    ("policy", "PodSecurityPolicy"): _keep_nothing,
    ("snapshot.storage.k8s.io", "VolumeSnapshot"): _keep_nothing,
    ("snapshot.storage.k8s.io", "VolumeSnapshotClass"): _keep_nothing,
    ("vpcresources.k8s.aws", "SecurityGroupPolicy"): _keep_nothing,
    ("extensions", "Ingress"): _keep_spec,
    ("networking.k8s.io", "Ingress"): _keep_spec,
    ("networking.k8s.io", "IngressClass"): _keep_spec,
    ("storage.k8s.io", "StorageClass"): _keep_storage_class,
    **{(GATEWAY_GROUP, kind): _keep_spec for kind in ("Gateway", "GatewayClass", *ROUTE_KINDS)},
    ("gateway.k8s.aws", "LoadBalancerConfiguration"): _keep_spec,
    ("gateway.k8s.aws", "TargetGroupConfiguration"): _keep_spec,
    **{
        (group, kind): _keep_spec
        for group in ("elbv2.k8s.aws", AUTO_MODE_GROUP)
        for kind in ("IngressClassParams", "TargetGroupBinding")
    },
    (AUTO_MODE_GROUP, "NodeClass"): _keep_node_class,
    ("karpenter.k8s.aws", "AWSNodeTemplate"): _keep_nothing,
    ("karpenter.k8s.aws", "EC2NodeClass"): _keep_node_class,
    ("karpenter.sh", "NodePool"): _keep_spec,
    ("karpenter.sh", "Provisioner"): _keep_nothing,
}


def is_kept(group: str, kind: str, name: str) -> bool:
    """Return whether any check reads such an object."""
    return (group, kind) in _KEPT and (kind != "ConfigMap" or name == "aws-auth")


def is_kept_in_other_group(group: str, kind: str) -> bool:
    """Return whether checks read a kind of this name, but only that of another API group."""
    return (group, kind) not in _KEPT and any(kind == kept for _, kept in _KEPT)


def keep_checked_fields(group: str, kind: str, whole: Object) -> Object:
    """Return the fields of an object for which ``is_kept`` is true."""
    return {"metadata": keep_metadata(whole), **_KEPT[group, kind](whole)}


def keep_metadata(whole: Object) -> Object:
    """Return the name, the labels, and the annotations that are meant for AWS controllers."""
    metadata = as_mapping(whole.get("metadata"))
    annotations = metadata.get("annotations")
    if type(annotations) is dict:
        annotations = {
            key: _redact_annotation(key, value)
            for key, value in annotations.items()
            if _ANNOTATION.match(key) or is_non_string(value)
        }
    kept: Object = _pick(metadata, "name", "namespace", "labels", "uid")
    return kept | {"annotations": annotations}


def _redact_annotation(key: str, value: Any) -> Any:
    """Keep only the type of another controller's value, and only the validity of secret JSON."""
    is_secret = SECRET_ANNOTATION.search(key) is not None
    if not _ANNOTATION.match(key) or (is_secret and is_non_string(value)):
        return type(value)()
    if not is_secret or value is None:
        return value
    if has_unknown(value):
        return UNKNOWN
    return "{}" if is_json(str(value)) else "not JSON"
