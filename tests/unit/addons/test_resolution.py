"""The values and manifests without which a particular cluster does not start or serve."""

from __future__ import annotations

from typing import Any

import pytest
from pydantic import ValidationError

from advisor import presets
from advisor.addons.addon import Addon, Installation, Manifest
from advisor.addons.footprint import list_addon_pods
from advisor.addons.resolution import get_resource_placeholder, resolve
from advisor.addons.target import infer_target
from advisor.catalog import bundled
from advisor.errors import AdvisorError
from advisor.model import paths
from tests.support.versions import NEXT_KUBERNETES

KUBEADM = {"provisioner.tool": "kubeadm"}
ANNOTATION = "service.beta.kubernetes.io/aws-load-balancer-"


def install(preset: str, changes: dict[str, Any] | None = None, **target: Any) -> Installation:
    design = paths.replace(presets.load(preset), changes or {})
    return resolve(design, bundled(), infer_target(design)._replace(**target))


def get_addon(
    name: str, preset: str, changes: dict[str, Any] | None = None, **target: Any
) -> Addon:
    addon = install(preset, changes, **target).get(name)
    assert addon is not None
    return addon


def get_manifest(addon: Addon, kind: str) -> Manifest:
    return next(each for each in (*addon.before, *addon.after) if each["kind"] == kind)


def test_karpenter_may_read_the_zonal_shift_status_that_it_is_told_to_follow() -> None:
    karpenter = get_addon("karpenter", "spot-saver")
    assert karpenter.values["settings"]["enableZonalShift"] is True
    assert ["arc-zonal-shift:GetManagedResource"] in [s["Action"] for s in karpenter.statements]
    without = get_addon("karpenter", "spot-saver", {"control_plane.zonal_shift": False})
    assert "enableZonalShift" not in without.values["settings"]


def test_karpenter_on_fargate_uses_irsa_and_does_not_need_coredns() -> None:
    pools = [{"name": "system", "kind": "fargate"}, {"name": "workers", "kind": "karpenter"}]
    changes = {"autoscaling.karpenter.runs_on": "fargate", "nodes.pools": pools}
    karpenter = get_addon("karpenter", "spot-saver", changes)
    assert (karpenter.credentials, karpenter.values["dnsPolicy"]) == ("irsa", "Default")
    coredns = get_addon("coredns", "spot-saver", changes, native=frozenset({"coredns"}))
    assert coredns.eks_configuration == {"computeType": "Fargate"}


def test_karpenter_runs_one_replica_on_a_single_static_node() -> None:
    changes = {"nodes.pools[system].min": 1, "nodes.pools[system].desired": 1}
    assert get_addon("karpenter", "spot-saver", changes).values["replicas"] == 1


@pytest.mark.parametrize(
    ("stated", "pinned"),
    [
        (None, "1.14.4"),
        ("1.14", "1.14.4"),
        ("1.14.1", "1.14.1"),
        ("1.13", "1.13.0"),
        ("1.13.2", "1.13.2"),
    ],
)
def test_karpenter_gets_the_version_of_the_design(stated: str | None, pinned: str) -> None:
    changes = {"kubernetes.version": "1.36", "autoscaling.karpenter.version": stated}
    chart = get_addon("karpenter", "spot-saver", changes).chart
    assert chart is not None
    assert chart.version == pinned


def test_eks_addons_tolerate_the_taint_of_the_only_static_node_group() -> None:
    changes = {"nodes.pools[system].taints": [{"key": "dedicated", "value": "system"}]}
    coredns = get_addon("coredns", "spot-saver", changes, native=frozenset({"coredns"}))
    toleration = {"key": "dedicated", "operator": "Exists", "effect": "NoSchedule"}
    assert coredns.eks_configuration == {"tolerations": [toleration]}


def test_calico_gets_its_crds_first_and_the_api_host_without_kube_proxy() -> None:
    installation = install("ha-kops", KUBEADM | {"network.cni": "calico"})
    crds, calico = (a for a in installation.addons if a.name.startswith("calico"))
    assert crds.chart is not None
    assert (crds.chart.name, crds.chart.server_side) == ("crd.projectcalico.org.v1", True)
    assert calico.values["kubernetesServiceEndpoint"] == {"host": "${API_HOST}", "port": "6443"}


def test_cilium_on_eks_replaces_the_vpc_cni_and_moves_webhooks_to_the_host_network() -> None:
    changes = {"network.cni": "cilium", "network.pod_cidr": None}
    cilium = get_addon("cilium", "eks-standard", changes)
    assert cilium.prepare[0] == ("stop_daemonset", "aws-node")
    assert cilium.values["ipam"]["operator"]["clusterPoolIPv4PodCIDRList"] == ["192.168.0.0/16"]
    assert get_addon("aws-load-balancer-controller", "eks-standard", changes).values["hostNetwork"]


def test_metrics_server_skips_verification_only_where_kubelets_are_self_signed() -> None:
    assert get_addon("metrics-server", "ha-kops", KUBEADM).values["args"] == [
        "--kubelet-insecure-tls"
    ]
    assert "args" not in get_addon("metrics-server", "eks-standard").values


def test_the_vpc_cni_images_come_from_the_registry_of_the_region() -> None:
    place = {"placement": {"region": "eu-south-2", "zones": ["eu-south-2a"]}}
    values = get_addon("aws-vpc-cni", "dev", KUBEADM | place | {"network.cni": "amazonvpc"}).values
    images = [values["image"], values["init"]["image"], values["nodeAgent"]["image"]]
    assert images == [{"region": "eu-south-2", "account": "455263428931"}] * 3


@pytest.mark.parametrize(
    ("instance_type", "family", "needed"),
    [
        ("g5.xlarge", "al2023", True),
        ("p4d.24xlarge", "al2023", True),
        ("g5.xlarge", "bottlerocket", False),
        ("g4ad.xlarge", "al2023", False),
        ("m6g.large", "al2023", False),
    ],
)
def test_nvidia_gpus_get_a_device_plugin(instance_type: str, family: str, needed: bool) -> None:
    pool = {"name": "gpu", "instance_types": [instance_type], "image_family": family}
    plugin = install("eks-standard", {"nodes.pools": [pool]}).get("nvidia-device-plugin")
    assert (plugin is not None) == needed


def test_the_alb_gateway_has_the_scheme_target_type_and_certificate_of_the_design() -> None:
    addon = get_addon("ingress-gateway-alb", "eks-standard")
    balancer = get_manifest(addon, "LoadBalancerConfiguration")["spec"]
    assert balancer["scheme"] == "internet-facing"
    assert balancer["listenerConfigurations"][0]["defaultCertificate"] == "${CERTIFICATE_ARN}"
    targets = get_manifest(addon, "TargetGroupConfiguration")["spec"]
    assert targets == {"defaultConfiguration": {"targetType": "ip"}}
    assert "gateway-httproute" in get_addon("external-dns", "eks-standard").values["sources"]


def test_an_nlb_with_an_acm_certificate_forwards_plain_http_to_the_gateway() -> None:
    gateway = get_manifest(get_addon("envoy-gateway", "ha-kops"), "Gateway")["spec"]
    annotations = gateway["infrastructure"]["annotations"]
    assert annotations[f"{ANNOTATION}ssl-cert"] == "${CERTIFICATE_ARN}"
    assert annotations[f"{ANNOTATION}nlb-target-type"] == "instance"
    assert [(each["port"], each["protocol"]) for each in gateway["listeners"]] == [
        (80, "HTTP"),
        (443, "HTTP"),
    ]


def test_auto_mode_gets_an_ingress_class_and_no_controller() -> None:
    installation = install("eks-auto")
    assert installation.get("aws-load-balancer-controller") is None
    ingress_class = get_manifest(get_addon("ingress-alb", "eks-auto"), "IngressClass")
    assert ingress_class["spec"]["controller"] == "eks.amazonaws.com/alb"


def test_a_retired_ingress_controller_is_a_manual_step() -> None:
    steps = install("ha-kops", {"load_balancing.ingress": "ingress-nginx"}).manual_steps
    assert any(step.field == "load_balancing.ingress" and "retired" in step.text for step in steps)


def test_velero_writes_to_each_backup_region_as_often_as_the_rpo_requires() -> None:
    changes = {"platform.backup_bucket": "acme", "goals.rpo_minutes": 15}
    velero = get_addon("velero", "ha-kops", changes)
    assert velero.buckets == (("acme", "eu-central-1"), ("acme-eu-west-1", "eu-west-1"))
    schedules = {each["metadata"]["name"]: each["spec"]["schedule"] for each in velero.after}
    assert schedules["objects-eu-west-1"] == "@every 15m"
    assert "storage.snapshots" not in velero.delivers
    one_region = get_addon("velero", "ha-kops", {"regions.backup_regions": []})
    assert "storage.snapshots" in one_region.delivers


def test_log_retention_is_rounded_up_to_a_period_that_cloudwatch_accepts() -> None:
    values = get_addon("fluent-bit", "dev", {"observability.log_retention_days": 10}).values
    assert values["cloudWatchLogs"]["logRetentionDays"] == 14


def test_a_kubernetes_version_without_a_known_chart_is_reported() -> None:
    addon = get_addon("cert-manager", "eks-standard", {"kubernetes.version": NEXT_KUBERNETES})
    assert (
        addon.unsupported
        == f"No release of cert-manager is known to support Kubernetes {NEXT_KUBERNETES}."
    )
    assert (addon.chart, addon.ready, addon.delivers) == (None, (), ())


def test_nothing_is_installed_on_top_of_an_addon_that_has_no_known_release() -> None:
    changes = {"kubernetes.version": "1.30", "load_balancing.ingress": "gateway-api-alb"}
    gateway = get_addon("ingress-gateway-alb", "eks-standard", changes)
    assert gateway.unsupported is not None
    assert "Gateway API CRDs" in gateway.unsupported
    assert gateway.after == ()


def test_answers_replace_their_placeholders() -> None:
    assert set(install("eks-private").missing_answers) == {
        "BACKUP_BUCKET", "DOMAIN", "GIT_URL", "IMAGE_REGISTRY",
    }  # fmt: skip
    answers = {
        "load_balancing.domain": "apps.example.com",
        "platform.git_url": "ssh://git@git.example.com/acme/apps.git",
        "platform.backup_bucket": "acme-backups",
        "security.image_registry": "111122223333.dkr.ecr.eu-central-1.amazonaws.com/mirror",
    }
    assert not install("eks-private", answers).missing_answers


@pytest.mark.parametrize(
    ("field", "text"),
    [
        ("load_balancing.domain", "example.com; rm -rf"),
        ("load_balancing.domain", "${VPC_ID}.example.com"),
        ("platform.git_url", "https://user:token@git.example.com/apps"),
        ("platform.git_url", "https://git.example.com/apps\n"),
        ("platform.backup_bucket", "s3://acme"),
        ("security.image_registry", "https://registry.example.com"),
    ],
)
def test_an_answer_in_the_wrong_form_is_rejected(field: str, text: str) -> None:
    with pytest.raises((AdvisorError, ValidationError)):
        paths.replace(presets.load("dev"), {field: text})


def test_the_pods_follow_a_change_of_the_design() -> None:
    design = presets.load("eks-standard")
    before = list_addon_pods(design)
    assert list_addon_pods(paths.replace(design, {"workload.pods": 7})) == before
    scaled = list_addon_pods(paths.replace(design, {"network.dns.replicas": 5}))
    assert [(pods.name, pods.replicas) for pods in set(scaled) - set(before)] == [("coredns", 5)]


def test_port_80_of_a_gateway_with_a_certificate_only_redirects() -> None:
    addon = get_addon("ingress-gateway-alb", "eks-standard")
    http, https = get_manifest(addon, "Gateway")["spec"]["listeners"]
    assert [each["allowedRoutes"]["namespaces"]["from"] for each in (http, https)] == [
        "Same",
        "All",
    ]
    redirect = get_manifest(addon, "HTTPRoute")["spec"]
    assert redirect["parentRefs"][0]["sectionName"] == http["name"]
    assert redirect["rules"][0]["filters"][0]["requestRedirect"]["port"] == https["port"]
    example = next(each for each in addon.examples if each["kind"] == "HTTPRoute")
    assert example["spec"]["parentRefs"][0]["sectionName"] == https["name"]


@pytest.mark.parametrize(
    ("ingress", "tls", "redirects"),
    [
        ("alb", "acm", True),
        ("alb", "none", False),
        ("traefik", "acm", True),
        ("gateway-api-envoy", "none", False),
        ("gateway-api-cilium", "cert-manager", True),
        ("gateway-api-cilium", "acm", False),
    ],
)
def test_http_redirects_only_where_it_cannot_loop(ingress: str, tls: str, redirects: bool) -> None:
    addons = install(
        "ha-kops", {"load_balancing.ingress": ingress, "load_balancing.tls": tls}
    ).addons
    (owner,) = (each for each in addons if each.address)
    assert ("redirect" in str((owner.values, owner.after))) == redirects


def test_alerts_and_the_heartbeat_go_to_topics_that_alertmanager_may_publish_to() -> None:
    identity = get_addon("alertmanager", "eks-standard")
    values = get_addon("kube-prometheus-stack", "eks-standard").values["alertmanager"]
    assert values["serviceAccount"]["name"] == identity.service_account
    topics = {
        get_resource_placeholder(name): each["Properties"]["TopicName"]
        for name, each in identity.aws_resources.items()
        if each["Type"] == "AWS::SNS::Topic"
    }
    sent = {
        each["name"]: topics[config["topic_arn"].strip("${}")]
        for each in values["config"]["receivers"]
        for config in each.get("sns_configs", ())
    }
    assert sent == {"alerts": "eks-standard-alerts", "heartbeat": "eks-standard-heartbeat"}
    allowed = [arn.rpartition(":")[2] for arn in identity.statements[0]["Resource"]]
    assert allowed == list(sent.values())
    assert identity.aws_resources["HeartbeatAlarm"]["Properties"]["TreatMissingData"] == "breaching"


def test_without_a_route_to_sns_the_alert_receiver_is_a_manual_step() -> None:
    endpoints = [each for each in presets.load("eks-private").network.endpoints if each != "sns"]
    installation = install("eks-private", {"network.endpoints": endpoints})
    assert installation.get("alertmanager") is None
    assert "observability.alerting" in [step.field for step in installation.manual_steps]
    assert install("eks-private").get("alertmanager")


def test_velero_writes_to_no_other_region_if_the_estimate_has_one_region() -> None:
    velero = get_addon("velero", "ha-kops", {"regions.mode": "single"})
    assert [bucket.region for bucket in velero.buckets] == ["eu-central-1"]


@pytest.mark.parametrize(
    ("native", "version"), [((), "v1"), (("aws-load-balancer-controller",), "v1beta1")]
)
def test_the_alb_gateway_uses_the_api_version_of_its_controller(native, version: str) -> None:
    addon = get_addon("ingress-gateway-alb", "eks-standard", native=frozenset(native))
    for kind in ("LoadBalancerConfiguration", "TargetGroupConfiguration"):
        assert get_manifest(addon, kind)["apiVersion"] == f"gateway.k8s.aws/{version}"
