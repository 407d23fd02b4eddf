"""Build the self-managed cluster objects: Cluster, AWSCluster and KubeadmControlPlane."""

from __future__ import annotations

import re
from typing import Any, Final

from advisor.formats.aws.writing.nodes.pools import get_valid_taints
from advisor.formats.capa import network
from advisor.formats.capa.draft import (
    CLUSTER,
    CONTROL_PLANE,
    INFRASTRUCTURE,
    CapaDraft,
    build_object,
    build_object_reference,
    choose_pod_cidr,
    choose_service_cidr,
    cni_replaces_kube_proxy,
    format_full_kubernetes_version,
    pods_use_vpc_ips,
)
from advisor.formats.capa.instances import build_control_plane_instance_spec, build_kubelet_flags
from advisor.formats.exporting.draft import drop_none_values, has_api_load_balancer, uses_ipv6
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import ApiDns, ApiLoadBalancer, Authorization, KubeProxy, Scheme
from advisor.plan.layout import count_stacked_control_plane_nodes

# The kubeadm configuration of control plane and worker nodes. kubeadm runs a single etcd cluster
# and needs an empty data directory. The root of a new file system does not qualify, because it
# contains ``lost+found``.

AUDIT_FILE: Final = "/etc/kubernetes/audit-policy.yaml"
_AUDIT_FOLDER: Final = "/var/log/kubernetes"
AUDIT_LOG: Final = f"{_AUDIT_FOLDER}/audit.log"
ENCRYPTION_FILE: Final = "/etc/kubernetes/encryption.yaml"
ENCRYPTION_KEY: Final = "encryption.yaml"
PROXY_FILE: Final = "/etc/kubernetes/kube-proxy.yaml"
_DISK_SCRIPT: Final = "/etc/kubernetes/etcd-disk.sh"
_CONFIG: Final = "/run/kubeadm/kubeadm.yaml"
_APPEND_PROXY_CONFIG: Final = f"if [ -f {_CONFIG} ]; then cat {PROXY_FILE} >> {_CONFIG}; fi"
"""Appends the kube-proxy settings to the kubeadm config; Cluster API has no field for them."""
_ETCD_MOUNT: Final = "/var/lib/etcddisk"
_HOST_NAME: Final = "{{ ds.meta_data.local_hostname }}"
_PLAIN: Final = re.compile(r"[a-z0-9][A-Za-z0-9._/-]*")
_DNS_NAME: Final = re.compile(r"(?:[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z0-9-]*[a-z0-9]")
_LONGEST_DNS_NAME: Final = 253
_GIB: Final = 1024**3
_HEARTBEATS: Final = 10
"""Heartbeats per election timeout. etcd requires at least five."""

AUDIT_POLICY: Final = """\
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  # Probes come every second and tell nothing.
  - level: None
    nonResourceURLs: ["/healthz*", "/livez*", "/readyz*", "/version"]
  # Bodies would carry Secrets into the log.
  - level: Metadata
"""

_MOUNT_ETCD: Final = f"""\
#!/bin/sh
# Mounts the EBS volume that holds no partition: the disk of etcd, under whatever name it came up.
set -eu
mountpoint -q {_ETCD_MOUNT} && exit 0
for disk in $(lsblk -dpno NAME,TYPE | awk '$2 == "disk" {{ print $1 }}'); do
  case "$(lsblk -dno MODEL "$disk")" in *"Instance Storage"*) continue ;; esac
  [ "$(lsblk -no NAME "$disk" | wc -l)" = 1 ] || continue
  blkid -L etcd >/dev/null || mkfs.ext4 -q -L etcd "$disk"
  break
done
mkdir -p {_ETCD_MOUNT}
echo "LABEL=etcd {_ETCD_MOUNT} ext4 defaults,noatime 0 2" >> /etc/fstab
mount {_ETCD_MOUNT}
"""


KNOWN_FILES: Final = {
    _DISK_SCRIPT: _MOUNT_ETCD,
    AUDIT_FILE: AUDIT_POLICY,
    ENCRYPTION_FILE: None,
}
"""The files that every export may write, with their content."""
KNOWN_COMMANDS: Final = (_DISK_SCRIPT, _APPEND_PROXY_CONFIG)
"""The commands that every export may run."""
API_SERVER_MOUNTS: Final = (AUDIT_FILE, _AUDIT_FOLDER, ENCRYPTION_FILE)
"""The host paths that an export mounts into the API server."""


def build_control_plane_kubeadm_config(draft: CapaDraft) -> dict[str, Any]:
    """Build the control plane's ``kubeadmConfigSpec``."""
    skipped = ["addon/kube-proxy"] if cni_replaces_kube_proxy(draft.design) else None
    registration = _build_node_registration(draft, None)
    return drop_none_values(
        {
            "clusterConfiguration": _build_cluster_configuration(draft),
            "initConfiguration": drop_none_values(
                {
                    "nodeRegistration": registration,
                    "localAPIEndpoint": _build_local_api_endpoint(draft),
                    "skipPhases": draft.with_comment(
                        skipped, "network.kube_proxy", "The CNI replaces kube-proxy."
                    )
                    if skipped
                    else None,
                }
            ),
            "joinConfiguration": drop_none_values(
                {
                    "nodeRegistration": registration,
                    "controlPlane": {"localAPIEndpoint": _build_local_api_endpoint(draft)}
                    if uses_ipv6(draft.design)
                    else None,
                }
            ),
            "files": _build_control_plane_files(draft),
            "preKubeadmCommands": _build_pre_kubeadm_commands(draft),
        }
    )


def build_worker_kubeadm_config(draft: CapaDraft, pool: NodePool) -> dict[str, Any]:
    """Build the ``KubeadmConfigSpec`` of a worker node."""
    return {"joinConfiguration": {"nodeRegistration": _build_node_registration(draft, pool)}}


def _build_node_registration(draft: CapaDraft, pool: NodePool | None) -> dict[str, Any]:
    found = get_valid_taints(pool) if pool is not None else []
    return drop_none_values(
        {
            "name": _HOST_NAME,
            "kubeletExtraArgs": build_kubelet_flags(draft, pool),
            "taints": found or None,
        }
    )


def _build_local_api_endpoint(draft: CapaDraft) -> dict[str, Any] | None:
    return {"advertiseAddress": "::", "bindPort": 6443} if uses_ipv6(draft.design) else None


def _build_cluster_configuration(draft: CapaDraft) -> dict[str, Any]:
    bind = {"bind-address": "::"} if uses_ipv6(draft.design) else {}
    return drop_none_values(
        {
            "apiServer": _build_api_server_config(draft, bind),
            "controllerManager": {
                "extraArgs": _build_extra_args(_build_controller_manager_flags(draft) | bind)
            },
            "scheduler": {"extraArgs": _build_extra_args(bind)} if bind else None,
            "etcd": _build_etcd_config(draft),
        }
    )


def _build_etcd_config(draft: CapaDraft) -> dict[str, Any]:
    etcd = draft.design.etcd
    timeout = etcd.election_timeout_ms
    wanted = {"quota-backend-bytes": str(int(etcd.quota_gib * _GIB))}
    if timeout != type(etcd).model_fields["election_timeout_ms"].default:
        wanted["election-timeout"] = str(timeout)
        wanted["heartbeat-interval"] = str(max(1, timeout // _HEARTBEATS))
    reason = "etcd rejects writes when its database exceeds this size."
    local = {
        "dataDir": f"{_ETCD_MOUNT}/etcd",
        "imageTag": draft.with_comment(
            get_etcd_image_tag(etcd.version), "etcd.version", "The etcd version set in the design."
        )
        if get_etcd_image_tag(etcd.version)
        else None,
        "extraArgs": draft.with_comment(_build_extra_args(wanted), "etcd.quota_gib", reason),
    }
    return {"local": drop_none_values(local)}


def get_etcd_image_tag(version: str | None) -> str | None:
    """Return the tag of the first image build of a full etcd version, or None."""
    return f"{version}-0" if version and version.count(".") == 2 else None


def _build_api_server_config(draft: CapaDraft, bind: dict[str, str]) -> dict[str, Any] | None:
    security = draft.design.security
    wanted = dict(bind)
    mounts = []
    if security.audit_log:
        wanted |= {
            "audit-log-maxage": "10",
            "audit-log-maxbackup": "3",
            "audit-log-maxsize": "100",
            "audit-log-path": AUDIT_LOG,
            "audit-policy-file": AUDIT_FILE,
        }
        mounts += [
            _build_host_path_mount("audit-policy", AUDIT_FILE),
            _build_host_path_mount("audit-log", _AUDIT_FOLDER),
        ]
    if security.secrets_encryption:
        wanted["encryption-provider-config"] = ENCRYPTION_FILE
        mounts.append(_build_host_path_mount("encryption", ENCRYPTION_FILE))
    if draft.design.identity.authorization != Authorization.RBAC:
        wanted["authorization-mode"] = "AlwaysAllow"
    if issuer := get_oidc_issuer_url(draft):
        wanted |= {
            "service-account-issuer": issuer,
            "service-account-jwks-uri": f"{issuer}/openid/v1/jwks",
            "api-audiences": f"{issuer},sts.amazonaws.com",
        }
    found = {
        "extraArgs": _build_extra_args(wanted) or None,
        "extraVolumes": mounts or None,
        "certSANs": _build_cert_sans(draft),
    }
    return drop_none_values(found) or None


def get_oidc_issuer_url(draft: CapaDraft) -> str | None:
    """Return the public OIDC issuer URL, or None if IRSA is not configured."""
    store = get_oidc_s3_location(draft)
    if store is None:
        return None
    bucket, _, folder = store.removeprefix("s3://").partition("/")
    return f"https://{bucket}.s3.{draft.design.placement.region}.amazonaws.com/{folder}"


def get_oidc_s3_location(draft: CapaDraft) -> str | None:
    """Return the S3 location of the OIDC keys, using the cluster name as the default prefix.

    Without a prefix, clusters that share a bucket would overwrite each other's keys.
    """
    identity = draft.design.identity
    if not identity.irsa or not identity.discovery_store:
        return None
    stated = identity.discovery_store.removeprefix("s3://").rstrip("/")
    bucket, _, folder = stated.partition("/")
    if not _PLAIN.fullmatch(bucket) or (folder and not _PLAIN.fullmatch(folder)):
        return None
    return f"s3://{bucket}/{folder or draft.cluster}"


def get_api_dns_name(draft: CapaDraft) -> str | None:
    """Return the API's DNS name in the hosted zone, if it has a valid one."""
    plane = draft.design.control_plane
    if plane.dns not in (ApiDns.PUBLIC, ApiDns.PRIVATE) or not plane.dns_zone:
        return None
    name = f"api.{draft.cluster}.{plane.dns_zone.rstrip('.')}"
    return name if _DNS_NAME.fullmatch(name) and len(name) <= _LONGEST_DNS_NAME else None


def _build_cert_sans(draft: CapaDraft) -> Any:
    name = get_api_dns_name(draft)
    reason = "Custom DNS name of the API. Create the DNS record separately."
    return draft.with_comment([name], "control_plane.dns", reason) if name else None


def _build_controller_manager_flags(draft: CapaDraft) -> dict[str, str]:
    found = {"cloud-provider": "external"}
    if pods_use_vpc_ips(draft.design):
        return found | {"allocate-node-cidrs": "false"}
    if choose_pod_cidr(draft.design) and not uses_ipv6(draft.design):
        found["node-cidr-mask-size"] = str(draft.design.network.node_mask)
    return found


def _build_control_plane_files(draft: CapaDraft) -> list[dict[str, Any]]:
    security = draft.design.security
    found: list[dict[str, Any]] = [
        {"path": _DISK_SCRIPT, "permissions": "0755", "content": _MOUNT_ETCD}
    ]
    if security.audit_log:
        reason = "Logs request metadata only. Logs stay on the nodes unless you ship them."
        policy = draft.with_comment(AUDIT_FILE, "security.audit_log", reason)
        found.append({"path": policy, "permissions": "0600", "content": AUDIT_POLICY})
    if security.secrets_encryption:
        reason = "Encryption keys for Secrets in etcd. Create the referenced Secret first."
        found.append(
            {
                "path": draft.with_comment(ENCRYPTION_FILE, "security.secrets_encryption", reason),
                "permissions": "0600",
                "contentFrom": {
                    "secret": {"name": get_encryption_secret_name(draft), "key": ENCRYPTION_KEY}
                },
            }
        )
    if mode := get_non_default_proxy_mode(draft):
        found.append(
            {
                "path": draft.with_comment(
                    PROXY_FILE, "network.kube_proxy", f"Runs kube-proxy in {mode} mode."
                ),
                "permissions": "0600",
                "content": "---\napiVersion: kubeproxy.config.k8s.io/v1alpha1\n"
                f"kind: KubeProxyConfiguration\nmode: {mode}\n",
            }
        )
    return found


def _build_pre_kubeadm_commands(draft: CapaDraft) -> list[str]:
    found = [_DISK_SCRIPT]
    if get_non_default_proxy_mode(draft):
        found.append(_APPEND_PROXY_CONFIG)
    return found


def get_non_default_proxy_mode(draft: CapaDraft) -> str | None:
    """Return the kube-proxy mode if it is not the default."""
    if cni_replaces_kube_proxy(draft.design):
        return None
    mode = draft.design.network.kube_proxy
    return str(mode) if mode in (KubeProxy.IPVS, KubeProxy.NFTABLES) else None


def get_encryption_secret_name(draft: CapaDraft) -> str:
    """Return the name of the management cluster Secret that holds the encryption keys."""
    return draft.name("encryption")


def _build_extra_args(wanted: dict[str, str]) -> list[dict[str, str]]:
    return [{"name": name, "value": value} for name, value in wanted.items()]


def _build_host_path_mount(name: str, path: str) -> dict[str, Any]:
    folder = "." not in path.rsplit("/", 1)[-1]
    return drop_none_values(
        {
            "name": name,
            "hostPath": path,
            "mountPath": path,
            "readOnly": None if folder else True,
            "pathType": "DirectoryOrCreate" if folder else "File",
        }
    )


# The cluster objects, the control plane with stacked etcd, and health checks.

_SECONDS_TO_START = 1200
_SECONDS_UNREADY = 300


def build_self_managed_cluster_objects(draft: CapaDraft) -> list[dict[str, Any]]:
    """Build the self-managed cluster objects, without the worker nodes."""
    template = build_object(
        INFRASTRUCTURE,
        "AWSMachineTemplate",
        get_control_plane_name(draft),
        {"template": {"spec": build_control_plane_instance_spec(draft)}},
    )
    return [
        build_cluster_object(
            draft,
            build_object_reference(
                CONTROL_PLANE, "KubeadmControlPlane", get_control_plane_name(draft)
            ),
            build_object_reference(INFRASTRUCTURE, "AWSCluster", draft.cluster),
        ),
        _build_aws_cluster(draft),
        _build_kubeadm_control_plane(draft),
        template,
        _build_control_plane_health_check(draft),
    ]


def get_control_plane_name(draft: CapaDraft) -> str:
    """Return the name of the control plane and of its AWSMachineTemplate."""
    return draft.name("control-plane")


def build_cluster_object(
    draft: CapaDraft, plane: dict[str, str], infrastructure: dict[str, str]
) -> dict[str, Any]:
    """Build the Cluster object, which links the control plane and the infrastructure."""
    pods, services = choose_pod_cidr(draft.design), choose_service_cidr(draft.design)
    ranges = drop_none_values(
        {
            "pods": {
                "cidrBlocks": [
                    draft.with_comment(pods, "network.pod_cidr", "Must not overlap the VPC CIDR.")
                ]
            }
            if pods
            else None,
            "services": {
                "cidrBlocks": [
                    draft.with_comment(
                        services, "network.service_cidr", "Must not overlap the VPC CIDR."
                    )
                ]
            }
            if services
            else None,
        }
    )
    spec = {
        "clusterNetwork": ranges or None,
        "controlPlaneRef": plane,
        "infrastructureRef": infrastructure,
    }
    return build_object(CLUSTER, "Cluster", draft.cluster, drop_none_values(spec))


def _build_aws_cluster(draft: CapaDraft) -> dict[str, Any]:
    reason = "AWS Region in which CAPA creates the VPC and its resources."
    spec = {
        "region": draft.with_comment(draft.design.placement.region, "placement.region", reason),
        "sshKeyName": network.get_ssh_key_name(draft),
        "network": network.build_network_spec(draft),
        "controlPlaneLoadBalancer": _build_api_load_balancer(draft),
        "bastion": network.build_bastion_spec(draft),
    }
    return build_object(INFRASTRUCTURE, "AWSCluster", draft.cluster, drop_none_values(spec))


def get_api_load_balancer_type(draft: CapaDraft) -> str:
    """Return the API load balancer type. There is always one, because nodes join through it."""
    classic = draft.design.control_plane.api_load_balancer == ApiLoadBalancer.CLB
    return "classic" if classic else "nlb"


def _build_api_load_balancer(draft: CapaDraft) -> dict[str, Any]:
    plane = draft.design.control_plane
    kind = get_api_load_balancer_type(draft)
    reason = (
        "If omitted, CAPA creates a Classic Load Balancer."
        if has_api_load_balancer(draft.design)
        else (
            "Cluster API requires a load balancer, because nodes join through a single API "
            "endpoint."
        )
    )
    public = plane.api_scheme == Scheme.PUBLIC
    return drop_none_values(
        {
            "loadBalancerType": draft.with_comment(kind, "control_plane.api_load_balancer", reason),
            "scheme": draft.with_comment(
                "internet-facing" if public else "internal",
                "control_plane.api_scheme",
                "The API endpoint is public."
                if public
                else "The API endpoint is reachable only from within the VPC.",
            ),
            "crossZoneLoadBalancing": draft.with_comment(
                plane.api_cross_zone,
                "control_plane.api_cross_zone",
                "Each load balancer node routes to API servers in all AZs."
                if plane.api_cross_zone
                else "Each load balancer node routes only to API servers in the same AZ.",
            ),
            "healthCheckProtocol": "HTTPS" if kind == "nlb" else "TCP",
            "targetGroupIPType": "ipv6" if uses_ipv6(draft.design) and kind == "nlb" else None,
            "ingressRules": network.build_api_ingress_rules(draft),
        }
    )


def _build_kubeadm_control_plane(draft: CapaDraft) -> dict[str, Any]:
    design = draft.design
    count = count_stacked_control_plane_nodes(design)
    reason = (
        "Each node runs one etcd member. Nodes are spread across the AZs that have a private "
        "subnet."
    )
    version = format_full_kubernetes_version(design.kubernetes.version, draft.catalog)
    spec = {
        "replicas": draft.with_comment(count, "control_plane.count", reason),
        "version": draft.with_comment(
            version, "kubernetes.version", "CAPA needs the patch version to look up the AMI."
        ),
        "rollout": {
            "strategy": {
                "type": "RollingUpdate",
                "rollingUpdate": {
                    "maxSurge": draft.with_comment(
                        get_control_plane_max_surge(draft),
                        "control_plane.max_surge",
                        "Extra nodes during a rolling update.",
                    )
                },
            }
        },
        "machineTemplate": {
            "spec": {
                "infrastructureRef": build_object_reference(
                    INFRASTRUCTURE, "AWSMachineTemplate", get_control_plane_name(draft)
                ),
            }
        },
        "kubeadmConfigSpec": build_control_plane_kubeadm_config(draft),
    }
    return build_object(CONTROL_PLANE, "KubeadmControlPlane", get_control_plane_name(draft), spec)


def get_control_plane_max_surge(draft: CapaDraft) -> int:
    """Return the control plane's ``maxSurge``: 1, or 0 if requested with at least 3 nodes."""
    asked = draft.design.control_plane.max_surge
    return 0 if asked == 0 and count_stacked_control_plane_nodes(draft.design) >= 3 else 1


def _build_control_plane_health_check(draft: CapaDraft) -> dict[str, Any]:
    labels = {"cluster.x-k8s.io/control-plane": ""}
    # Replace one node at a time so that etcd keeps its quorum.
    return _build_machine_health_check(draft, "control-plane-repair", {"matchLabels": labels}, 1)


def build_worker_health_check(draft: CapaDraft) -> dict[str, Any]:
    """Build the workers' MachineHealthCheck, which pauses when a whole AZ fails."""
    there = [{"key": "cluster.x-k8s.io/deployment-name", "operator": "Exists"}]
    return _build_machine_health_check(draft, "worker-repair", {"matchExpressions": there}, "30%")


def _build_machine_health_check(
    draft: CapaDraft, part: str, selector: dict[str, Any], most: int | str
) -> dict[str, Any]:
    spec = {
        "clusterName": draft.cluster,
        "selector": selector,
        "checks": {
            "nodeStartupTimeoutSeconds": _SECONDS_TO_START,
            "unhealthyNodeConditions": [
                {"type": "Ready", "status": status, "timeoutSeconds": _SECONDS_UNREADY}
                for status in ("Unknown", "False")
            ],
        },
        "remediation": {"triggerIf": {"unhealthyLessThanOrEqualTo": most}},
    }
    return build_object(CLUSTER, "MachineHealthCheck", draft.name(part), spec)
