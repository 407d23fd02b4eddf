"""Each design field in the kops field that means the same (kops API reference, v1alpha2)."""

from advisor.catalog import bundled
from advisor.formats.exporting.comments import strip_comments
from advisor.formats.kops import build_manifests
from tests.support.tables import (
    EXISTING_SUBNETS,
    HOSTED_ZONE,
    IPV6,
    PUBLIC_NODES,
    A,
    B,
    C,
    build_design,
    named_cases,
    pick,
    pick_all,
    sizes,
    workers,
)

ONE_GROUP = workers(group_per_zone=False)
NO_AUTOSCALER = {"autoscaling.engine": "none"}
KARPENTER = {"autoscaling.engine": "karpenter"} | workers(kind="karpenter")
IRSA = {"identity.discovery_store": "s3://keys"}
TAINTS = [{"key": "gpu", "value": "yes"}, {"key": "batch", "effect": "NoExecute"}]


def build_documents(changes):
    return strip_comments(build_manifests(build_design(changes), bundled()))


def check_cluster(changes, expected):
    assert pick_all(build_documents(changes)[0]["spec"], expected) == expected


def list_groups(changes, role):
    groups = build_documents(changes)[1:]
    return [{**g["metadata"], **g["spec"]} for g in groups if g["spec"]["role"] == role]


@named_cases(
    "changes, expected",
    {
        "defaults": (
            {},
            {
                "subnets.*.zone": [A, B, C] * 2,
                "subnets.*.type": ["Private"] * 3 + ["Utility"] * 3,
                "subnets.*.egress": [None] * 6,
                "subnets.1.cidr": "10.0.64.0/19",
                "networkID": None,
                "kubeControllerManager": None,
                "kubeProxy": {"enabled": False},
                "networking": {"cilium": {"enableNodePort": True}},
            },
        ),
        "CIDRs": (
            {
                "network.vpc_cidr": "10.8.0.0/16",
                "network.additional_vpc_cidrs": ["10.9.0.0/16"],
                "network.non_masquerade_cidr": "172.16.0.0/12",
                "network.pod_cidr": "172.24.0.0/14",
                "network.service_cidr": "172.16.0.0/20",
                "network.node_mask": 25,
            },
            {
                "networkCIDR": "10.8.0.0/16",
                "additionalNetworkCIDRs": ["10.9.0.0/16"],
                "nonMasqueradeCIDR": "172.16.0.0/12",
                "podCIDR": "172.24.0.0/14",
                "serviceClusterIPRange": "172.16.0.0/20",
                "kubeControllerManager.nodeCIDRMaskSize": 25,
            },
        ),
        "public nodes": (PUBLIC_NODES, {"subnets.*.type": ["Public"] * 3}),
        "existing subnets": (
            EXISTING_SUBNETS,
            {"networkID": "vpc-1", "subnets.1.id": "subnet-b1", "subnets.5.id": "subnet-c2"},
        ),
        "an existing NAT gateway": (
            {"network.nat.gateway_id": "nat-1"},
            {"subnets.*.egress": ["nat-1"] * 3 + [None] * 3},
        ),
        "external egress": (
            {"network.nat.mode": "external"},
            {"subnets.*.egress": ["External"] * 3 + [None] * 3},
        ),
        "no egress": ({"network.nat.mode": "none"}, {"subnets.2.egress": "External"}),
        "public nodes need no egress": (
            PUBLIC_NODES | {"network.nat.gateway_id": "nat-1"},
            {"subnets.*.egress": [None] * 3},
        ),
        "IPv6": (
            IPV6 | {"placement.zones": [A]},
            {
                "nonMasqueradeCIDR": "::/0",
                "subnets.*.type": ["Private", "Utility", "DualStack"],
                "subnets.*.cidr": [None, "10.0.0.0/22", "10.0.32.0/19"],
                "subnets.*.ipv6CIDR": ["/64#0", "/64#1", "/64#2"],
            },
        ),
        "kube-proxy": (
            {"network.kube_proxy": "ipvs"},
            {"kubeProxy": {"enabled": True, "proxyMode": "ipvs"}, "networking.cilium": {}},
        ),
        "Cilium's options": (
            {
                "network.encryption": "wireguard",
                "network.hubble": True,
                "network.cilium_identity": "kvstore",
                "load_balancing.ingress": "gateway-api-cilium",
            },
            {
                "networking.cilium": {
                    "enableNodePort": True,
                    "enableEncryption": True,
                    "encryptionType": "wireguard",
                    "hubble": {"enabled": True},
                    "identityAllocationMode": "kvstore",
                    "etcdManaged": True,
                    "gatewayAPI": {"enabled": True},
                }
            },
        ),
        "IPsec": ({"network.encryption": "ipsec"}, {"networking.cilium.encryptionType": "ipsec"}),
        "Cilium with ENIs": (
            {"network.cni": "cilium-eni"},
            {"networking.cilium": {"ipam": "eni", "enableNodePort": True}},
        ),
        "and with Istio": (
            {
                "network.cni": "cilium-eni",
                "mesh.kind": "istio",
                "mesh.mode": "ambient",
                "mesh.install": True,
            },
            {
                "networking.cilium.enableBPFMasquerade": False,
                "networking.cilium.disableMasquerade": True,
            },
        ),
        "and with kube-proxy": (
            {"network.cni": "cilium-eni", "network.kube_proxy": "iptables"},
            {
                "networking.cilium.enableBPFMasquerade": False,
                "networking.cilium.disableMasquerade": True,
            },
        ),
        "and with kube-proxy on public nodes": (
            {
                "network.cni": "cilium-eni",
                "network.kube_proxy": "iptables",
                "network.node_subnets": "public",
            },
            {"networking.cilium": {"ipam": "eni", "enableBPFMasquerade": False}},
        ),
        "and with prefixes": (
            {"network.cni": "cilium-eni", "network.prefix_delegation": True},
            {"networking.cilium.extraConfig": {"aws-enable-prefix-delegation": "true"}},
        ),
        "Calico": (
            {"network.cni": "calico"},
            {"networking.calico": {"encapsulationMode": "vxlan"}},
        ),
        "Calico's options": (
            {
                "network.cni": "calico",
                "network.calico_bpf": True,
                "network.encryption": "wireguard",
            },
            {"networking.calico.bpfEnabled": True, "networking.calico.wireguardEnabled": True},
        ),
        "Calico with IPv6": (
            {"network.cni": "calico"} | IPV6,
            {"networking.calico.encapsulationMode": "none"},
        ),
        "the VPC CNI has no pod CIDR": (
            {
                "network.cni": "amazonvpc",
                "network.pod_cidr": "172.24.0.0/14",
                "network.node_mask": 25,
            },
            {"networking": {"amazonvpc": {}}, "podCIDR": None, "kubeControllerManager": None},
        ),
        "the VPC CNI with prefixes": (
            {"network.cni": "amazonvpc", "network.prefix_delegation": True},
            {"networking.amazonvpc.env": [{"name": "ENABLE_PREFIX_DELEGATION", "value": "true"}]},
        ),
        "kindnet": ({"network.cni": "kindnet"}, {"networking.kindnet.networkPolicies": True}),
        "Flannel": ({"network.cni": "flannel"}, {"networking.flannel.backend": "vxlan"}),
        "DNS": (
            {"network.dns.memory_mib": 300, "network.dns.node_local": True},
            {"kubeDNS.memoryLimit": "300Mi", "kubeDNS.nodeLocalDNS.enabled": True},
        ),
    },
)
def test_network(changes, expected):
    check_cluster(changes, expected)


ALLOWLIST = {"control_plane.endpoint.public_cidrs": ["192.0.2.0/24", "198.51.100.0/24"]}


@named_cases(
    "changes, expected",
    {
        "defaults": (
            {},
            {
                "api.loadBalancer": {
                    "class": "Network",
                    "type": "Public",
                    "crossZoneLoadBalancing": True,
                },
                "topology": {"dns": {"type": "None"}},
                "sshAccess": [],
                "encryptionConfig": None,
                "kubeAPIServer": None,
                "authorization": {"rbac": {}},
                "authentication.aws.clusterID": "shop",
                "kubelet.anonymousAuth": False,
            },
        ),
        "an internal CLB": (
            HOSTED_ZONE
            | {
                "control_plane.api_load_balancer": "clb",
                "control_plane.api_scheme": "internal",
                "control_plane.api_cross_zone": False,
                "control_plane.api_internal_through_load_balancer": True,
            },
            {
                "api.loadBalancer": {
                    "class": "Classic",
                    "type": "Internal",
                    "crossZoneLoadBalancing": False,
                    "useForInternalApi": True,
                }
            },
        ),
        "no DNS needs cross-zone": (
            {"control_plane.api_cross_zone": False},
            {"api.loadBalancer.crossZoneLoadBalancing": True},
        ),
        "no load balancer": (
            HOSTED_ZONE | {"control_plane.api_load_balancer": "none"},
            {"api": {"dns": {}}, "dnsZone": "example.com", "topology.dns.type": "Public"},
        ),
        "a private zone": (
            HOSTED_ZONE | {"control_plane.dns": "private", "provisioner.state_store": "s3://state"},
            {"topology.dns.type": "Private", "configBase": "s3://state/shop.example.com"},
        ),
        "an allowlist": (ALLOWLIST, {"kubernetesApiAccess": ["192.0.2.0/24", "198.51.100.0/24"]}),
        "an internal API also admits the VPC": (
            ALLOWLIST | {"control_plane.api_scheme": "internal"},
            {"kubernetesApiAccess": ["192.0.2.0/24", "198.51.100.0/24", "10.0.0.0/16"]},
        ),
        "a private endpoint": (
            {"control_plane.endpoint.public": False, "network.peer_cidrs": ["10.5.0.0/16"]},
            {"kubernetesApiAccess": ["10.0.0.0/16", "10.5.0.0/16"]},
        ),
        "SSH through a bastion": (
            {"security.ssh_cidrs": ["192.0.2.0/24"], "security.bastion": True},
            {"sshAccess": ["192.0.2.0/24"], "topology.bastion.loadBalancer.type": "Public"},
        ),
        "certificates without RBAC": (
            {"identity.authentication": "certificates", "identity.authorization": "always-allow"},
            {"authentication": None, "authorization": {"alwaysAllow": {}}},
        ),
        "IRSA": (
            IRSA,
            {
                "iam.useServiceAccountExternalPermissions": True,
                "serviceAccountIssuerDiscovery.discoveryStore": "s3://keys/shop",
            },
        ),
        "no IRSA": (
            IRSA | {"identity.irsa": False},
            {
                "iam.useServiceAccountExternalPermissions": None,
                "serviceAccountIssuerDiscovery": None,
            },
        ),
        "encryption": ({"security.secrets_encryption": True}, {"encryptionConfig": True}),
        "the audit policy reaches every API server": (
            HOSTED_ZONE | {"security.audit_log": True, "control_plane.dedicated_apiservers": 1},
            {
                "kubeAPIServer.auditPolicyFile": "/etc/kubernetes/audit/policy.yaml",
                "fileAssets.0.path": "/etc/kubernetes/audit/policy.yaml",
                "fileAssets.0.roles": ["ControlPlane", "APIServer"],
            },
        ),
    },
)
def test_access(changes, expected):
    check_cluster(changes, expected)


@named_cases(
    "changes, expected",
    {
        "five members": (
            {"control_plane.count": 5, "etcd.members": 5},
            {"etcdMembers.*.name": ["a-1", "b-1", "c", "a-2", "b-2"]},
        ),
        "members follow their nodes": (
            {"control_plane.zones": [C, B, A]},
            {"etcdMembers.*.instanceGroup": [f"control-plane-{zone}" for zone in (C, B, A)]},
        ),
        "gp3": (
            {"etcd.volume": {"size_gib": 30, "iops": 4000, "throughput_mibps": 200}},
            {
                "etcdMembers.*.volumeSize": [30] * 3,
                "etcdMembers.2.volumeIops": 4000,
                "etcdMembers.2.volumeThroughput": 200,
                "etcdMembers.2.encryptedVolume": True,
            },
        ),
        "gp2 takes neither": (
            {
                "etcd.volume": {
                    "type": "gp2",
                    "iops": 900,
                    "throughput_mibps": 200,
                    "encrypted": False,
                }
            },
            {
                "etcdMembers.0.volumeType": "gp2",
                "etcdMembers.0.volumeIops": None,
                "etcdMembers.0.volumeThroughput": None,
                "etcdMembers.0.encryptedVolume": False,
            },
        ),
        "backups": (
            {"etcd.backup": {"interval_minutes": 5, "retention_days": 14}},
            {"manager": {"backupInterval": "5m", "backupRetentionDays": 14}},
        ),
        "a quota": ({"etcd.quota_gib": 8}, {"manager.env.0.value": "8589934592"}),
        "a supported version": ({"etcd.version": "3.5.0"}, {"version": "3.5.0"}),
        "an older one": ({"etcd.version": "3.4.37"}, {"version": None}),
    },
)
def test_every_etcd_cluster(changes, expected):
    main, events = pick(build_documents(changes), "0.spec.etcdClusters")
    assert pick_all(main, expected) == pick_all(events, expected) == expected


@named_cases(
    "changes, expected",
    {
        "defaults": (
            {},
            {
                "certManager.enabled": True,
                "metricsServer": {"enabled": True, "insecure": False},
                "awsLoadBalancerController.enabled": True,
                "nodeTerminationHandler": {"enabled": True, "enableSQSTerminationDraining": True},
                "snapshotController": None,
                "podIdentityWebhook": None,
                "externalDns": None,
                "karpenter": None,
                "cloudConfig.manageStorageClasses": None,
                "containerd": None,
            },
        ),
        "switched off": (
            NO_AUTOSCALER
            | {
                "addons.cert_manager": False,
                "addons.metrics_server": False,
                "load_balancing.controller": "in-tree",
                "autoscaling.interruption": "none",
                "storage.default_class": None,
            },
            {
                "certManager": None,
                "metricsServer": None,
                "awsLoadBalancerController": None,
                "clusterAutoscaler": None,
                "nodeTerminationHandler.enabled": False,
                "cloudConfig.manageStorageClasses": False,
            },
        ),
        "snapshots": ({"addons.snapshot_controller": True}, {"snapshotController.enabled": True}),
        "the webhook": (
            {"addons.pod_identity_webhook": True},
            {"podIdentityWebhook.enabled": True},
        ),
        "insecure metrics": (
            {"addons.metrics_server_insecure": True},
            {"metricsServer.insecure": True},
        ),
        "ExternalDNS": (HOSTED_ZONE, {"externalDns.provider": "external-dns"}),
        "Cluster Autoscaler": (
            {"autoscaling.cluster_autoscaler": {"expander": "priority", "balance_similar": False}},
            {
                "clusterAutoscaler.expander": "priority",
                "clusterAutoscaler.balanceSimilarNodeGroups": False,
            },
        ),
        "Karpenter": (
            KARPENTER | IRSA,
            {
                "karpenter.enabled": True,
                "clusterAutoscaler": None,
                "nodeTerminationHandler.enabled": False,
            },
        ),
        "containerd": (workers(runtime_version="2.1.0"), {"containerd.version": "2.1.0"}),
        "an older one": (workers(runtime_version="2.0.9"), {"containerd": None}),
    },
)
def test_addons(changes, expected):
    check_cluster(changes, expected)


@named_cases(
    "changes, expected",
    {
        "a group in each AZ": (
            sizes(4, 5, 8),
            {
                "*.name": [f"workers-{zone}" for zone in (A, B, C)],
                "*.subnets": [[A], [B], [C]],
                "*.minSize": [2, 1, 1],
                "*.maxSize": [3, 3, 2],
                "*.suspendProcesses": [None] * 3,
            },
        ),
        "one group in three AZs": (
            ONE_GROUP | sizes(4, 5, 8),
            {
                "*.subnets": [[A, B, C]],
                "*.minSize": [4],
                "*.maxSize": [8],
                "0.suspendProcesses": ["AZRebalance"],
            },
        ),
        "one group in chosen AZs": (ONE_GROUP | workers(zones=[B, C]), {"*.subnets": [[B, C]]}),
        "no autoscaler reaches the desired size": (
            NO_AUTOSCALER | sizes(3, 5, 5),
            {"*.minSize": [2, 2, 1]},
        ),
        "rebalancing": (ONE_GROUP | NO_AUTOSCALER, {"0.suspendProcesses": None}),
        "no rebalancing": (
            ONE_GROUP | NO_AUTOSCALER | workers(az_rebalance=False),
            {"0.suspendProcesses": ["AZRebalance"]},
        ),
        "one type": (
            workers(instance_types=["c5.large"]),
            {"*.machineType": ["c5.large"] * 3, "0.mixedInstancesPolicy": None},
        ),
        "several types": (
            workers(instance_types=["c5.large", "c6i.large"]),
            {
                "*.machineType": ["c5.large"] * 3,
                "2.mixedInstancesPolicy": {
                    "instances": ["c5.large", "c6i.large"],
                    "onDemandBase": 0,
                    "onDemandAboveBase": 100,
                },
            },
        ),
        "Spot": (
            workers(spot_percent=70, on_demand_base=2),
            {
                "*.mixedInstancesPolicy.onDemandBase": [1, 1, 0],
                "*.mixedInstancesPolicy.onDemandAboveBase": [30] * 3,
                "1.mixedInstancesPolicy.spotAllocationStrategy": "price-capacity-optimized",
            },
        ),
        "gp3": (
            workers(
                root={"size_gib": 90, "iops": 4000, "throughput_mibps": 200, "encrypted": False}
            ),
            {
                "1.rootVolumeSize": 90,
                "1.rootVolumeIops": 4000,
                "1.rootVolumeThroughput": 200,
                "1.rootVolumeEncryption": False,
            },
        ),
        "io2": (
            workers(root={"type": "io2", "iops": 900, "throughput_mibps": 200}),
            {"0.rootVolumeType": "io2", "0.rootVolumeIops": 900, "0.rootVolumeThroughput": None},
        ),
        "IMDS": (
            workers(imds={"tokens": "optional", "hops": 3}),
            {"2.instanceMetadata": {"httpTokens": "optional", "httpPutResponseHopLimit": 3}},
        ),
        "kubelet settings": (
            workers(max_pods=40, labels={"team": "a"}, taints=TAINTS),
            {
                "2.kubelet.maxPods": 40,
                "2.nodeLabels": {"team": "a"},
                "2.taints": ["gpu=yes:NoSchedule", "batch:NoExecute"],
            },
        ),
        "a custom AMI": (workers(custom_image="ami-1"), {"*.image": ["ami-1"] * 3}),
        "public IPs": (PUBLIC_NODES | workers(public_ip=True), {"1.associatePublicIp": True}),
        "no public IPs": (PUBLIC_NODES, {"1.associatePublicIp": False}),
        "private subnets": (workers(public_ip=True), {"1.associatePublicIp": None}),
        "a warm pool": (workers(warm_pool=4), {"*.warmPool.minSize": [2, 1, 1]}),
        "a rollout": (
            workers(rollout={"max_unavailable": 1, "max_unavailable_percent": 50, "max_surge": 2}),
            {"1.rollingUpdate": {"maxUnavailable": 1, "maxSurge": 2}},
        ),
        "a percentage": (
            workers(rollout={"max_unavailable_percent": 25}),
            {"1.rollingUpdate": {"maxUnavailable": "25%"}},
        ),
        "a rollout that could not start": (
            workers(rollout={"max_unavailable": 0, "max_surge": 0}),
            {"1.rollingUpdate": {"maxUnavailable": 0}},
        ),
        "Karpenter has only a limit": (
            KARPENTER | IRSA | sizes(1, 1, 2),
            {"*.manager": ["Karpenter"] * 2, "*.minSize": [None] * 2, "*.maxSize": [1, 1]},
        ),
    },
)
def test_worker_groups(changes, expected):
    assert pick_all(list_groups(changes, "Node"), expected) == expected


@named_cases(
    "changes, role, expected",
    {
        "one node in each group": (
            {"control_plane.instance_type": "c5.large", "control_plane.root.size_gib": 40},
            "ControlPlane",
            {
                "*.subnets": [[A], [B], [C]],
                "*.minSize": [1] * 3,
                "*.maxSize": [1] * 3,
                "*.machineType": ["c5.large"] * 3,
                "*.rootVolumeSize": [40] * 3,
                "0.mixedInstancesPolicy": None,
            },
        ),
        "chosen AZs": (
            {"control_plane.zones": [C, B]},
            "ControlPlane",
            {"*.subnets": [[C], [B], [C]]},
        ),
        "Spot": (
            {"control_plane.spot": True},
            "ControlPlane",
            {"*.mixedInstancesPolicy.onDemandAboveBase": [0] * 3},
        ),
        "IPv6": (IPV6, "ControlPlane", {"1.subnets": [f"dualstack-{B}"]}),
        "API servers": (
            HOSTED_ZONE | {"control_plane.dedicated_apiservers": 2},
            "APIServer",
            {"*.subnets": [[A], [B]], "*.maxSize": [1, 1]},
        ),
        "API servers need DNS": ({"control_plane.dedicated_apiservers": 2}, "APIServer", {"": []}),
        "a bastion": ({"security.bastion": True}, "Bastion", {"*.machineType": ["t3.micro"]}),
        "public nodes need none": ({"security.bastion": True} | PUBLIC_NODES, "Bastion", {"": []}),
    },
)
def test_other_groups(changes, role, expected):
    assert pick_all(list_groups(changes, role), expected) == expected
