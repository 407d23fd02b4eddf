"""Read a kubeadm or EKS control plane, and the software installed in the cluster."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Final

from advisor.errors import DocumentError
from advisor.formats.aws.reading.addon_settings import (
    ADDON_BY_FIELD,
    CONFIGURABLE_ADDONS,
    AddonConfiguration,
    read_addon_settings,
)
from advisor.formats.aws.resource_types import NODE_MONITORING
from advisor.formats.capa.eks_control_plane import LOGS
from advisor.formats.capa.reading.context import CapaImportContext, get_object_spec
from advisor.formats.capa.reading.instances import (
    assume_if_template_missing,
    find_spot_request,
    read_instance_settings,
    read_volume,
)
from advisor.formats.capa.self_managed import API_SERVER_MOUNTS, KNOWN_COMMANDS, KNOWN_FILES
from advisor.formats.import_result import ValueOrigin
from advisor.formats.kubeadm import settings
from advisor.formats.reader_context import (
    DocumentView,
    SourcedValue,
    parse_addon_configuration,
    parse_cidr,
)
from advisor.formats.yaml.documents import parse_documents
from advisor.model.vocabulary import (
    ApiDns,
    ApiLoadBalancer,
    BindingMode,
    Cni,
    EksAuthMode,
    Encryption,
    EtcdTopology,
    IngressController,
    KubeProxy,
    LoadBalancerController,
    Metrics,
    PoolKind,
    Scheme,
    ServiceDns,
    SupportType,
    UserAuthentication,
    VolumeType,
)

_BY_NAME: Final = {**ADDON_BY_FIELD, "addons.metrics_server": "metrics-server"}
"""Boolean design fields, each with the name of the component that enables it."""
_CRON_INTERVAL: Final = re.compile(r"\*/([0-9]{1,2}) \* \* \* \*|0 \*/([0-9]{1,2}) \* \* \*")
"""A cron schedule for every N minutes or every N hours."""
_DEFAULT_CLASS: Final = "storageclass.kubernetes.io/is-default-class"
_FLAGS: Final = {"true": True, "false": False}
_AGENT: Final = "eks-pod-identity-agent"
_INSIGHTS: Final = "amazon-cloudwatch-observability"
_EXTERNAL_DNS: Final = "external-dns"
_BALANCER_CONTROLLER: Final = "aws-load-balancer-controller"
MAPPED_ADDONS: Final = frozenset(
    {*_BY_NAME.values(), *CONFIGURABLE_ADDONS, _AGENT, _INSIGHTS, _EXTERNAL_DNS}
)
"""The add-ons that have a design field."""


def list_installed_software(case: CapaImportContext) -> list[DocumentView]:
    """Return the names of the Helm charts and ClusterResourceSets that the manifests install."""
    found = [
        each.get("spec", "chartName") for each in case.objects.filter_by_kind("HelmChartProxy")
    ]
    for each in case.objects.filter_by_kind("ClusterResourceSet"):
        found.append(each.get("metadata", "name"))
        found += [one.get("name") for one in each.get("spec", "resources").items()]
    return [each for each in found if each.word()]


def read_installed_software(
    case: CapaImportContext, addons: Mapping[str, AddonConfiguration]
) -> None:
    """Read the installed software that a design can describe. ``addons`` are the EKS add-ons."""
    names = list_installed_software(case)

    def place_of(name: str) -> tuple[str | int, ...] | None:
        if name in addons:
            return addons[name].place
        return next((each.place for each in names if name in (each.text() or "")), None)

    for path, name in _BY_NAME.items():
        _record_component_installed(case, path, name, place_of(name))
    if case.managed:
        _record_component_installed(case, "identity.pod_identity", _AGENT, place_of(_AGENT))
    else:
        _read_etcd_backup_job(case)
    if place_of(_BY_NAME["addons.metrics_server"]) is None:
        reason = "the manifests do not install metrics-server, which the HPA needs"
        case.record.infer("autoscaling.hpa", False, None, reason)
    if NODE_MONITORING in addons:
        _assume_node_auto_repair(case)
    if place := place_of(_INSIGHTS):
        case.record.read("observability.metrics", Metrics.CLOUDWATCH.value, place)
    if place := place_of(_EXTERNAL_DNS):
        case.record.read("load_balancing.dns", ServiceDns.EXTERNAL_DNS.value, place)
    else:
        word = ServiceDns.MANUAL.value
        case.record.default("load_balancing.dns", word, "the manifests do not install external-dns")
    path = "load_balancing.controller"
    if place := place_of(_BALANCER_CONTROLLER):
        case.record.read(path, LoadBalancerController.AWS_LBC.value, place)
    else:
        reason = (
            "the manifests install no load balancer controller, so the Kubernetes built-in one "
            "applies"
        )
        case.record.default(path, LoadBalancerController.IN_TREE.value, reason)
    reason = "the manifests install no ingress controller"
    case.record.default("load_balancing.ingress", IngressController.NONE.value, reason)
    _read_default_storage_class(case)


def _read_default_storage_class(case: CapaImportContext) -> None:
    """Read the default StorageClass."""
    for each in case.objects.beside:
        marked = each.get("metadata", "annotations", _DEFAULT_CLASS).text() == "true"
        if each.get("kind").text() != "StorageClass" or not marked:
            continue
        name, binding = each.get("metadata", "name"), each.get("volumeBindingMode")
        kind, encrypted = (each.get("parameters", key) for key in ("type", "encrypted"))
        modes = {each.value for each in BindingMode}
        case.read_whole.add(each.place)
        case.record.read("storage.default_class", name.text(), name.place)
        for path, view, stated, absent, reason in (
            (
                "volume_type",
                kind,
                kind.word(),
                VolumeType.GP3.value,
                "the EBS CSI driver defaults to gp3",
            ),
            (
                "encrypted",
                encrypted,
                _FLAGS.get(encrypted.text() or ""),
                False,
                "volumes are not encrypted by default",
            ),
            (
                "binding_mode",
                binding,
                binding.word() if binding.word() in modes else None,
                BindingMode.IMMEDIATE.value,
                "the default binding mode is Immediate",
            ),
        ):
            case.choose(f"storage.{path}", view, stated, absent, reason, each)
        return


def _assume_node_auto_repair(case: CapaImportContext) -> None:
    """Assume node auto repair for managed node groups, given the node monitoring agent."""
    reason = (
        "the node monitoring agent is installed; the manifests do not show whether auto repair "
        "is enabled"
    )
    for pool in case.record.tree["nodes"]["pools"]:
        if pool.get("kind") == PoolKind.MANAGED_NODE_GROUP:
            case.record.assume(f"nodes.pools[{pool['name']}].auto_repair", True, reason)


def _read_etcd_backup_job(case: CapaImportContext) -> None:
    """Detect an etcd backup CronJob like the exported one. Cluster API takes no backups."""
    path = "etcd.backup"
    for each in case.objects.beside:
        spec = each.get("spec")
        if each.get("kind").text() != "CronJob" or "snapshot" not in str(spec.value):
            continue
        if "etcd" not in str(spec.value):
            continue
        case.read_whole.add(each.place)
        case.record.infer(f"{path}.enabled", True, each.place, "a CronJob takes etcd snapshots")
        schedule = spec.get("schedule")
        if match := _CRON_INTERVAL.fullmatch(schedule.text() or ""):
            minutes = int(match[1]) if match[1] else 60 * int(match[2])
            case.record.read(f"{path}.interval_minutes", minutes, schedule.place)
        return
    reason = "the manifests have no etcd backup job; backups may be configured elsewhere"
    case.record.assume(f"{path}.enabled", False, reason, case.plane.place)


def _record_component_installed(
    case: CapaImportContext, path: str, name: str, place: tuple[str | int, ...] | None
) -> None:
    if place is not None:
        case.record.read(path, True, place)
    else:
        case.record.default(path, False, f"the manifests do not install {name}")


_BALANCERS: Final = {
    "classic": ApiLoadBalancer.CLB, "elb": ApiLoadBalancer.CLB, "nlb": ApiLoadBalancer.NLB,
    "alb": ApiLoadBalancer.NLB, "disabled": ApiLoadBalancer.NONE,
}  # fmt: skip
_API_PORT: Final = 6443
_CLOUD: Final = "cloud-provider"
_EVERYONE: Final = ("0.0.0.0/0", "::/0")
_DEFAULT_ETCD_DATA_DIR: Final = "/var/lib/etcd"
"""The default etcd data directory, which is on the root volume unless another is mounted."""
_PLUGINS: Final = {
    "cilium": Cni.CILIUM, "calico": Cni.CALICO, "tigera": Cni.CALICO, "canal": Cni.CANAL,
    "flannel": Cni.FLANNEL, "weave": Cni.WEAVE, "kube-router": Cni.KUBE_ROUTER,
    "vpc-cni": Cni.AMAZON_VPC, "antrea": Cni.BYO,
}  # fmt: skip
"""Substrings that identify a CNI in labels, chart names and rule descriptions."""
_ENFORCING: Final = (Cni.CILIUM, Cni.CILIUM_ENI, Cni.CALICO, Cni.CANAL, Cni.WEAVE, Cni.KUBE_ROUTER)
_API_DNS_NAME: Final = re.compile(r"api\.(.+)")


def read_self_managed_control_plane(case: CapaImportContext) -> None:
    """Read a self-managed control plane from its ``KubeadmControlPlane``."""
    spec, place = get_object_spec(case.plane), case.plane.place
    reason = "Cluster API manages the control plane nodes"
    case.record.infer("control_plane.managed", False, place, reason)
    replicas = spec.get("replicas")
    case.choose("control_plane.count", replicas, replicas.whole(), 1, "the default is 1 replica")
    machine = _read_control_plane_instances(case, spec)
    _read_max_surge(case, spec)
    config = spec.get("kubeadmConfigSpec")
    _read_kubeadm_config(case, config)
    _read_etcd_members_and_volume(
        case, config.get("clusterConfiguration", "etcd", "local"), machine
    )
    _read_api_load_balancer(case)
    _read_api_dns_name(case, config.get("clusterConfiguration", "apiServer", "certSANs"))
    _read_cni(case, config)


def get_machine_template_reference(spec: DocumentView) -> DocumentView:
    """Return the reference to the AWSMachineTemplate, whose path differs by API version."""
    stated = spec.get("machineTemplate")
    stated = stated.get("spec") if stated.has("spec") else stated
    return stated.get("infrastructureRef") or spec.get("infrastructureTemplate")


def _read_control_plane_instances(case: CapaImportContext, spec: DocumentView) -> DocumentView:
    """Read the instance settings that all control plane nodes share."""
    reference = get_machine_template_reference(spec)
    template = case.objects.resolve_reference(reference)
    machine = template.get("spec", "template", "spec")
    for path, found in assume_if_template_missing(
        reference, template, read_instance_settings(case, machine)
    ).items():
        if path == "instance_types":
            first = SourcedValue(found.value[0], found.how, found.place, found.reason)
            case.record.put("control_plane.instance_type", first)
        elif path.startswith("root."):
            case.record.put(f"control_plane.{path}", found)
    spot = find_spot_request(machine)
    if spot is not None:
        case.record.read("control_plane.spot", True, spot.place)
    machine.get("publicIP")
    return machine


def _read_max_surge(case: CapaImportContext, spec: DocumentView) -> None:
    strategy = (
        spec.get("rollout", "strategy") if spec.has("rollout") else spec.get("rolloutStrategy")
    )
    strategy.get("type")
    most = strategy.get("rollingUpdate", "maxSurge")
    text = most.text() or ""
    stated = int(text) if text in ("0", "1") else None
    reason = "the default is 1 extra node during a rolling update"
    case.choose("control_plane.max_surge", most, stated, 1, reason, spec)


def _read_kubeadm_config(case: CapaImportContext, config: DocumentView) -> None:
    """Read the embedded kubeadm configuration with the kubeadm format's readers."""
    told = settings.KubeadmImportContext(case.catalog, case.record)
    cluster = config.get("clusterConfiguration")
    networking = _build_kubeadm_networking_view(case)
    settings.read_cluster_cidrs(told, networking, cluster.get("controllerManager"))
    skipped = config.get("initConfiguration", "skipPhases")
    settings.read_kube_proxy_mode(told, cluster, _find_kube_proxy_config(config), skipped)
    settings.read_etcd(told, cluster.get("etcd"))
    settings.read_api_server(told, cluster.get("apiServer"))
    _ignore_export_boilerplate(config)


def _ignore_export_boilerplate(config: DocumentView) -> None:
    """Mark the boilerplate of an export as read, so that it is not reported as unmapped."""
    cluster = config.get("clusterConfiguration")
    for component in ("apiServer", "controllerManager", "scheduler"):
        settings.get_component_flag(cluster.get(component), _CLOUD)
    settings.get_component_flag(cluster.get("apiServer"), "service-account-jwks-uri")
    for each in cluster.get("apiServer", "extraVolumes").items():
        if each.get("hostPath").text() in API_SERVER_MOUNTS:
            each.mark_all_read()
    for each in config.get("files").items():
        path, content = each.get("path").text(), each.get("content").value
        if path in KNOWN_FILES and content == KNOWN_FILES[path]:
            each.mark_all_read()
    for each in config.get("preKubeadmCommands").items():
        if each.text() in KNOWN_COMMANDS:
            each.mark_all_read()
    for key in ("initConfiguration", "joinConfiguration"):
        config.get(key, "nodeRegistration").mark_all_read()


def _build_kubeadm_networking_view(case: CapaImportContext) -> DocumentView:
    """Convert the Cluster's CIDRs to kubeadm's ``networking`` section."""
    stated = case.objects.cluster.get("spec", "clusterNetwork")
    found = {}
    for key, name in (("pods", "podSubnet"), ("services", "serviceSubnet")):
        view = stated.get(key, "cidrBlocks")
        if texts := view.texts():
            found[name] = ",".join(texts)
            case.origins.put((*stated.place, name), view.place)
    return DocumentView(found or None, stated.place, set())


def _find_kube_proxy_config(config: DocumentView) -> DocumentView:
    """Find the KubeProxyConfiguration in ``files``, since Cluster API has no field for it."""
    for each in config.get("files").items():
        content = each.get("content")
        if "KubeProxyConfiguration" in (content.text() or ""):
            try:
                documents = parse_documents(content.text() or "", name="a file").documents
            except DocumentError:
                continue
            each.mark_all_read()
            return DocumentView(documents[0], content.place, set())
    return DocumentView(None, config.place, set())


def _read_etcd_members_and_volume(
    case: CapaImportContext, local: DocumentView, machine: DocumentView
) -> None:
    """Read the etcd member count and volume.

    The volume is the first non-root volume if ``dataDir`` is customized, else the root volume.
    """
    plane = case.record.tree["control_plane"]
    if case.record.tree["etcd"]["topology"] == EtcdTopology.STACKED.value:
        reason = "one member per control plane node"
        case.record.infer("etcd.members", plane["count"], local.place, reason)
    folder, further = local.get("dataDir"), machine.get("nonRootVolumes")
    first = next(further.items(), None)
    if first is not None and folder.word() not in (None, _DEFAULT_ETCD_DATA_DIR):
        first.get("deviceName")
        for path, found in read_volume(case, first, "etcd.volume").items():
            case.record.put(path, found)
        return
    place, on_root = (folder or machine).place, "etcd stores its data on the root volume"
    for each in [*case.record.readings]:
        start, _, key = each.path.rpartition(".")
        if start == "control_plane.root" and key in ("type", "encrypted"):
            sure = each.how is not ValueOrigin.ASSUMED
            how, reason = (
                (ValueOrigin.INFERRED, on_root) if sure else (ValueOrigin.ASSUMED, each.reason)
            )
            case.record.put(f"etcd.volume.{key}", SourcedValue(each.value, how, place, reason))
    reason = (
        "etcd stores its data on the root volume; the design requires an etcd volume, so the "
        "minimum size is used"
    )
    case.record.assume("etcd.volume.size_gib", 1, reason, place)


# API endpoint


def _read_api_load_balancer(case: CapaImportContext) -> None:
    stated = case.places.get("controlPlaneLoadBalancer")
    kind, scheme = stated.get("loadBalancerType"), stated.get("scheme")
    known = _BALANCERS.get(kind.word() or "")
    case.choose(
        "control_plane.api_load_balancer",
        kind,
        known.value if known else None,
        ApiLoadBalancer.CLB.value,
        "CAPA defaults to a Classic Load Balancer",
    )
    words = {"internal": Scheme.INTERNAL.value}
    words |= dict.fromkeys(("internet-facing", "Internet-facing"), Scheme.PUBLIC.value)
    case.choose(
        "control_plane.api_scheme",
        scheme,
        words.get(scheme.word() or ""),
        Scheme.PUBLIC.value,
        "CAPA defaults to internet-facing",
    )
    crossing = stated.get("crossZoneLoadBalancing")
    case.flag("control_plane.api_cross_zone", crossing, False, "disabled by default")
    reason = "nodes always reach the API server through the load balancer"
    case.record.infer("control_plane.api_internal_through_load_balancer", True, None, reason)
    for key in ("healthCheckProtocol", "targetGroupIPType"):
        stated.get(key)
    _read_api_allowlist(
        case, stated.get("ingressRules"), public=words.get(scheme.word() or "") != "internal"
    )


def _read_api_allowlist(case: CapaImportContext, rules: DocumentView, *, public: bool) -> None:
    """Read the API allowlist: all ingress CIDRs except those of the VPC and its peers."""
    peers = _read_peer_cidrs(case)
    net = case.record.tree["network"]
    inside = {net["vpc_cidr"], *net.get("additional_vpc_cidrs", ()), *peers}
    ranges = [
        text
        for rule in rules.items()
        if (rule.get("fromPort").whole() or 0) <= _API_PORT <= (rule.get("toPort").whole() or 0)
        for key in ("cidrBlocks", "ipv6CidrBlocks")
        for each in rule.get(key).items()
        if (text := parse_cidr(each))
    ]
    for rule in rules.items():
        for key in ("description", "protocol"):
            rule.get(key)
    outside = [each for each in ranges if each not in inside]
    path = "control_plane.endpoint"
    if not rules:
        reason = "without ingressRules, any IP address is allowed"
        case.record.default(f"{path}.public", public, reason, rules.place)
        case.record.default(f"{path}.public_cidrs", [_EVERYONE[0]], reason, rules.place)
    else:
        reason = (
            "based on the ingressRules of the load balancer"
            if public
            else "the load balancer is internal"
        )
        case.record.infer(f"{path}.public", public and bool(outside), rules.place, reason)
        if outside:
            case.record.read(f"{path}.public_cidrs", outside, rules.place)
    case.record.infer(f"{path}.private", True, None, "nodes reach the API from within the VPC")


def _read_peer_cidrs(case: CapaImportContext) -> list[str]:
    """Read peered networks from the CIDRs outside the VPC that may reach NodePorts."""
    stated = case.network.get("nodePortIngressRuleCidrBlocks")
    net = case.record.tree["network"]
    inside = (net["vpc_cidr"], *net.get("additional_vpc_cidrs", ()), *_EVERYONE)
    found = [text for each in stated.items() if (text := parse_cidr(each)) and text not in inside]
    if found:
        case.record.read("network.peer_cidrs", found, stated.place)
    return found


def _read_api_dns_name(case: CapaImportContext, names: DocumentView) -> None:
    """Infer the API's DNS name from the certificate SANs."""
    cluster = str(case.record.tree["name"])
    for each in names.items():
        match = _API_DNS_NAME.fullmatch(each.text() or "")
        if match is None:
            continue
        zone = match[1].removeprefix(f"{cluster}.")
        inside = case.record.tree["control_plane"]["api_scheme"] == Scheme.INTERNAL.value
        word = (ApiDns.PRIVATE if inside else ApiDns.PUBLIC).value
        reason = "the API server certificate includes a custom DNS name"
        case.record.infer("control_plane.dns", word, each.place, reason)
        case.record.infer("control_plane.dns_zone", zone, each.place, reason)
        return
    reason = "nodes use the DNS name of the API load balancer"
    case.record.default("control_plane.dns", ApiDns.NONE.value, reason, names.place)


# The CNI, which is installed after the cluster is created


def _read_cni(case: CapaImportContext, config: DocumentView) -> None:
    path = "network.cni"
    rules = case.network.get("cni", "cniIngressRules")
    own = settings.get_component_flag(
        config.get("clusterConfiguration", "controllerManager"), "allocate-node-cidrs"
    )
    found = next(_detect_cni_candidates(case, rules), None)
    if found is not None:
        plugin, place, reason = found
        if plugin is Cni.CILIUM and own.text() == "false":
            plugin = Cni.CILIUM_ENI
        case.record.infer(path, plugin.value, place, reason)
    elif own.text() == "false":
        reason = "allocate-node-cidrs is false, so pods use VPC IP addresses"
        case.record.infer(path, Cni.AMAZON_VPC.value, own.place, reason)
    else:
        reason = "the CNI is installed separately, and the manifests do not name it"
        case.record.assume(path, Cni.BYO.value, reason, rules.place)
    enforced = case.record.tree["network"]["cni"] in _ENFORCING
    reason = "the manifests contain no NetworkPolicies; based on whether the CNI enforces them"
    case.record.assume("security.network_policy", enforced, reason, rules.place)
    for rule in rules.items():
        text = (rule.get("description").text() or "").lower()
        if "hubble" in text:
            case.record.infer(
                "network.hubble", True, rule.place, "cniIngressRules opens the Hubble port"
            )
        for word in (Encryption.WIREGUARD, Encryption.IPSEC):
            if word.value in text:
                reason = "cniIngressRules allows this protocol"
                case.record.infer("network.encryption", word.value, rule.place, reason)
        rule.mark_all_read()


def _detect_cni_candidates(
    case: CapaImportContext, rules: DocumentView
) -> Iterator[tuple[Cni, tuple[str | int, ...], str]]:
    """Yield CNIs named in cluster labels, installed resources and ingress rule descriptions."""
    label = case.objects.cluster.get("metadata", "labels", "cni")
    found = [
        (view, "a cluster label or an installed resource names this CNI")
        for view in (label, *list_installed_software(case))
    ]
    found += [
        (rule.get("description"), "cniIngressRules opens ports for this CNI")
        for rule in rules.items()
    ]
    for view, reason in found:
        text = (view.text() or "").lower()
        yield from (
            (plugin, view.place, reason) for word, plugin in _PLUGINS.items() if word in text
        )


def read_eks_control_plane(case: CapaImportContext) -> dict[str, AddonConfiguration]:
    """Read the ``AWSManagedControlPlane`` and return its add-ons."""
    spec, place = case.places, case.plane.place
    case.record.infer("control_plane.managed", True, place, "EKS runs the control plane")
    case.record.infer("etcd.topology", EtcdTopology.MANAGED.value, place, "EKS runs etcd")
    kinds = {kind.value: kind.value for kind in SupportType}
    support = spec.get("upgradePolicy")
    reason = "EKS defaults to extended support"
    case.choose(
        "control_plane.support_type",
        support,
        kinds.get(support.word() or ""),
        SupportType.EXTENDED.value,
        reason,
    )
    for name in ("zonal_shift", "deletion_protection"):
        reason = "CAPA has no field for this setting"
        case.record.default(f"control_plane.{name}", False, reason, place)
    _read_eks_endpoint_access(case, spec.get("endpointAccess"))
    _read_eks_authentication(case, spec)
    _read_eks_logging(case, spec.get("logging"))
    _read_eks_secrets_encryption(case, spec.get("encryptionConfig"))
    for key in ("eksClusterName", "roleName", "restrictPrivateSubnets", "sshKeyName"):
        spec.get(key)
    return read_addons(case)


def _read_eks_endpoint_access(case: CapaImportContext, stated: DocumentView) -> None:
    path = "control_plane.endpoint"
    case.flag(f"{path}.public", stated.get("public"), True, "enabled by default")
    case.flag(f"{path}.private", stated.get("private"), False, "disabled by default")
    ranges = stated.get("publicCIDRs")
    found = [text for each in ranges.items() if (text := parse_cidr(each))]
    reason = "without publicCIDRs, any IP address is allowed"
    case.choose(f"{path}.public_cidrs", ranges, found or None, ["0.0.0.0/0"], reason)


def _read_eks_authentication(case: CapaImportContext, spec: DocumentView) -> None:
    mode = spec.get("accessConfig", "authenticationMode")
    modes = {each.value.lower(): each.value for each in EksAuthMode}
    reason = "CAPA defaults to the aws-auth ConfigMap only"
    case.choose(
        "identity.eks_auth_mode",
        mode,
        modes.get((mode.word() or "").lower()),
        EksAuthMode.CONFIG_MAP.value,
        reason,
    )
    stays = spec.get("accessConfig", "bootstrapClusterCreatorAdminPermissions")
    if stays.flag() is False:
        case.record.read("identity.creator_admin", False, stays.place)
    provider = spec.get("oidcIdentityProviderConfig")
    if provider.mapping():
        word = UserAuthentication.OIDC.value
        reason = "an OIDC identity provider is configured"
        case.record.infer("identity.authentication", word, provider.place, reason)
    issuer = spec.get("associateOIDCProvider")
    case.flag("identity.irsa", issuer, False, "CAPA creates no IAM OIDC provider by default")


def _read_eks_logging(case: CapaImportContext, stated: DocumentView) -> None:
    found = [kind.value for key, kind in LOGS.items() if stated.get(key).flag() is True]
    reason = "CAPA enables no control plane logs by default"
    case.choose("control_plane.logs", stated, found if stated.mapping() else None, [], reason)
    if found:
        reason = "CAPA has no retention field, and CloudWatch keeps logs indefinitely by default"
        case.record.default("observability.log_retention_days", None, reason, stated.place)


def _read_eks_secrets_encryption(case: CapaImportContext, stated: DocumentView) -> None:
    key = stated.get("provider")
    stated.get("resources").mark_all_read()
    reason = "no customer managed key is set; EKS encrypts its volumes with an AWS owned key"
    case.choose("security.secrets_encryption", key, True if key.word() else None, False, reason)
    if key.word():
        case.record.read("security.kms_key", key.word(), key.place)


def read_addons(case: CapaImportContext) -> dict[str, AddonConfiguration]:
    """Return the EKS add-ons by name, and record the network settings that they configure."""
    listed = case.places.get("addons")
    addons: dict[str, AddonConfiguration] = {}
    for each in listed.items():
        name = (each.get("name").text() or "").lower()
        for key in ("version", "conflictResolution", "preserveOnDelete"):
            each.get(key)
        addons[name] = AddonConfiguration(
            each.place, parse_addon_configuration(each.get("configuration").word())
        )
        if name not in MAPPED_ADDONS:
            case.record.record_unsupported(
                each.place, name, "the design has no field for this add-on"
            )
    _read_vpc_cni_settings(case, addons, listed)
    return addons


def _read_vpc_cni_settings(
    case: CapaImportContext, addons: dict[str, AddonConfiguration], listed: DocumentView
) -> None:
    """Read the VPC CNI, which is on unless disabled, from ``vpcCni`` and from its add-on."""
    path, stated = "network.cni", case.places.get("vpcCni")
    off, env = stated.get("disable"), stated.get("env")
    if off.flag() is True:
        reason = "the VPC CNI is disabled, and the manifests do not name its replacement"
        case.record.infer(path, Cni.BYO.value, off.place, reason)
    elif "vpc-cni" in addons:
        case.record.read(path, Cni.AMAZON_VPC.value, addons["vpc-cni"].place)
    elif (bootstrap := case.places.get("bootstrapSelfManagedAddons")).flag() is False:
        reason = "the default add-ons are disabled and no vpc-cni add-on is listed"
        case.record.infer(path, Cni.BYO.value, bootstrap.place, reason)
    else:
        case.record.default(path, Cni.AMAZON_VPC.value, "EKS installs the VPC CNI", listed.place)
    told = {
        name: text
        for each in env.items()
        if (name := each.get("name").word()) and (text := each.get("value").text()) is not None
    }
    if told:
        known = addons.get("vpc-cni")
        own = known.values if known else {}
        addons["vpc-cni"] = AddonConfiguration(
            env.place, {**own, "env": {**(own.get("env") or {}), **told}}
        )
    read_addon_settings(case.record, addons, listed.place)
    proxy = case.places.get("kubeProxy", "disable")
    if proxy.flag() is True:
        case.record.read("network.kube_proxy", KubeProxy.OFF.value, proxy.place)
