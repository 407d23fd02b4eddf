"""A fake of kops 1.36 (cmd/kops), with its state store and the account that it changes."""

from __future__ import annotations

from dataclasses import dataclass, field
from ipaddress import ip_address, ip_network
from typing import Any

import yaml

from advisor.formats.kops.permissions import name_role
from tests.support.cloudformation_templates import MOST_INLINE_POLICY
from tests.support.fake_tools.aws import Response, fail, load_documents
from tests.support.fake_tools.aws_cli import AwsCommand
from tests.support.fake_tools.call import Call, ToolError, parse_flags
from tests.support.fake_tools.node_groups import FakeNodeGroups, NodeGroup
from tests.support.fake_tools.toolbox import PUBLIC_ADDRESS
from tests.support.versions import KOPS_PATCH

_MAPPINGS = "iamidentitymappings.iamauthenticator.k8s.aws"
_GLOBAL_FLAGS = "--name= --state="
_COMMAND_FLAGS = {
    "version": "--short --server",
    "replace": "-f,--filename= --force",
    "get cluster": "-o,--output=",
    "get instancegroup": "-o,--output=",
    "get secret": "",
    "get asset": "--copy",
    "get sshpublickey": "",
    "create secret": "-f,--filename= --force",
    "create sshpublickey": "-i,--ssh-public-key=",
    "export kubeconfig": "--admin --kubeconfig=",
    "update cluster": (
        "-y,--yes --admin --phase= --prune --create-kube-config --instance-group-roles="
    ),
    "reconcile cluster": "-y,--yes --admin",
    "rolling-update cluster": "-y,--yes --force --instance-group= --instance-group-roles=",
    "validate cluster": "--wait= --count= --kubeconfig=",
    "delete instancegroup": "-y,--yes",
}
_CONTROLLERS = {
    "awsLoadBalancerController": "aws-load-balancer-controller",
    "certManager": "cert-manager",
    "clusterAutoscaler": "cluster-autoscaler",
    "externalDns": "external-dns",
    "karpenter": "karpenter",
    "nodeTerminationHandler": "aws-node-termination-handler",
}

Flags = dict[str, list[str]]


@dataclass
class KopsCluster:
    """The state store, and the specs that AWS and the instances have."""

    name: str
    spec: dict[str, Any]
    groups: dict[str, Any] = field(default_factory=dict)
    secrets: set[str] = field(default_factory=set)
    deployed: dict[str, Any] | None = None
    running_groups: dict[str, Any] = field(default_factory=dict)
    subnets: set[str] = field(default_factory=set)
    last_release: str = "could get cluster version"
    """What ``kops version --server`` prints."""

    @property
    def is_public(self) -> bool:
        return self.deployed["api"].get("loadBalancer", {}).get("type") != "Internal"


class FakeKopsAccount(FakeNodeGroups):
    """The user's host reaches an internal load balancer once it ``is_connected`` to the VPC."""

    def __init__(self) -> None:
        super().__init__()
        self.cluster: KopsCluster | None = None
        self.is_connected = False
        self.role_policies: dict[str, dict[str, str]] = {}
        """The inline policies of each role, without kops's own."""
        self.identity_mappings: dict[str, Any] = {}
        """kops never deletes one."""

    def iam_put_role_policy(self, command: AwsCommand, call: Call) -> None:
        self.iam_get_role(command, call)
        role, document = command.get("role-name"), command.get("policy-document")
        policies = self.role_policies.get(role, {}) | {command.get("policy-name"): document}
        if sum(len("".join(each.split())) for each in policies.values()) > MOST_INLINE_POLICY:
            fail(command, "LimitExceeded", "Maximum policy size of 10240 bytes exceeded")
        self.role_policies[role] = policies

    def answer_kubectl(self, words: list[str], flags: Flags, call: Call) -> str | None:
        match words:
            case ["get", kind] if kind == _MAPPINGS:
                mappings = self.identity_mappings.items()
                return "".join(f"{n} {m['arn']} {' '.join(m['groups'])}\n" for n, m in mappings)
            case ["get", kind, name] if kind == _MAPPINGS and name not in self.identity_mappings:
                raise ToolError(f'Error from server (NotFound): "{name}" not found')
            case ["delete", kind, name] if kind == _MAPPINGS:
                self.identity_mappings.pop(name, None)
        return super().answer_kubectl(words, flags, call)

    def has_private_route(self) -> bool:
        return self.is_connected and not self.cluster.is_public

    def ec2_describe_subnets(self, command: AwsCommand, call: Call) -> Response:
        cluster = self.cluster
        if command.options["filters"] != [f"Name=tag:KubernetesCluster,Values={cluster.name}"]:
            return {"Subnets": []}
        names = [f"{name}.{cluster.name}" for name in sorted(cluster.subnets)]
        return {"Subnets": [{"Tags": [{"Key": "Name", "Value": name}]} for name in names]}

    def require_api(self) -> KopsCluster:
        if not (self.cluster and self.cluster.running_groups):
            raise ToolError("Unable to connect to the server: no such host")
        cidrs = self.cluster.deployed["kubernetesApiAccess"] if self.cluster.is_public else ()
        is_allowed = any(ip_address(PUBLIC_ADDRESS) in ip_network(cidr) for cidr in cidrs)
        if not (is_allowed or self.has_private_route()):
            raise ToolError("Unable to connect to the server: i/o timeout")
        return self.cluster


class FakeKops:
    """Answers each command with the method of that name.

    With ``FAKE_QUOTA``, an update creates the CA and the network, but no instances.
    """

    def __init__(self, account: FakeKopsAccount) -> None:
        self._account = account

    def __call__(self, call: Call) -> str:
        words, _ = parse_flags(call.arguments, " ".join((_GLOBAL_FLAGS, *_COMMAND_FLAGS.values())))
        command = " ".join(words[:2]).removesuffix("s")
        if command not in _COMMAND_FLAGS:
            raise ToolError(f'Error: unknown command "{command}" for "kops"')
        _, flags = parse_flags(call.arguments, f"{_GLOBAL_FLAGS} {_COMMAND_FLAGS[command]}")
        if command == "version" and "--server" not in flags:
            return f"{_get_release(call)}\n"
        store = flags.get("--state", [call.environment.get("KOPS_STATE_STORE", "")])[0]
        if not store:
            raise ToolError("Error: State Store: Required value: Please set the --state flag")
        if (bucket := store.split("/")[2]) not in self._account.buckets:
            raise ToolError(f"Error: Could not retrieve location for AWS bucket {bucket}")
        if command != "replace":
            name, cluster = (flags.get("--name") or words[2:])[0], self._account.cluster
            if cluster is None or cluster.name != name:
                raise ToolError(f'Error: cluster not found "{name}"')
        handler = getattr(self, command.replace(" ", "_").replace("-", "_"))
        return handler(words[2:], flags, call) or ""

    @property
    def _cluster(self) -> KopsCluster:
        return self._account.cluster

    def version(self, names: list[str], flags: Flags, call: Call) -> str:
        return f"{_get_release(call)}\n{self._cluster.last_release}\n"

    def replace(self, names: list[str], flags: Flags, call: Call) -> None:
        for document in load_documents(call.read_file(flags["--filename"][0])):
            kind, name, spec = document["kind"], document["metadata"]["name"], document["spec"]
            exists = self._cluster and (kind == "Cluster" or name in self._cluster.groups)
            if not exists and "--force" not in flags:
                raise ToolError(f"Error: {kind} {name} does not exist (try adding --force flag)")
            if kind == "Cluster":
                self._account.cluster = self._cluster or KopsCluster(name, spec)
                self._cluster.spec = spec
            elif kind == "InstanceGroup":
                self._cluster.groups[name] = spec

    def get_cluster(self, names: list[str], flags: Flags, call: Call) -> str:
        if "--output" not in flags:
            return self._cluster.name
        header = {"apiVersion": "kops.k8s.io/v1alpha2", "kind": "Cluster"}
        return yaml.safe_dump(
            header | {"metadata": {"name": self._cluster.name}, "spec": self._cluster.spec}
        )

    def get_instancegroup(self, names: list[str], flags: Flags, call: Call) -> str:
        if missing := set(names) - self._cluster.groups.keys():
            raise ToolError(f'Error: instancegroup not found "{min(missing)}"')
        return "\n".join(names or self._cluster.groups)

    def get_secret(self, names: list[str], flags: Flags, call: Call) -> str:
        if names[0] not in self._cluster.secrets:
            raise ToolError("Error: no secrets found")
        return names[0]

    def get_asset(self, names: list[str], flags: Flags, call: Call) -> str:
        return "registry.k8s.io/pause"

    def get_sshpublickey(self, names: list[str], flags: Flags, call: Call) -> str:
        if "ssh" not in self._cluster.secrets:
            raise ToolError("Error: no SSH public key found")
        return "admin"

    def create_secret(self, names: list[str], flags: Flags, call: Call) -> None:
        assert "--force" not in flags, "A second key makes all Secrets unreadable."
        if names[0] in self._cluster.secrets:
            raise ToolError(f"Error: failed to create the {names[0]} secret as it already exists.")
        self._cluster.secrets.add(names[0])

    def create_sshpublickey(self, names: list[str], flags: Flags, call: Call) -> None:
        call.read_file(flags["--ssh-public-key"][0])
        self._cluster.secrets.add("ssh")

    def export_kubeconfig(self, names: list[str], flags: Flags, call: Call) -> None:
        if not self._cluster.deployed:
            raise ToolError("Error: cannot find CA certificate")
        if "--admin" in flags:
            self._account.log_in(call, *flags.get("--kubeconfig", ()))

    def update_cluster(self, names: list[str], flags: Flags, call: Call) -> None:
        cluster, live = self._cluster, self._account.node_groups
        if cluster.spec.get("encryptionConfig") and "encryptionconfig" not in cluster.secrets:
            raise ToolError("Error: could not find encryptionconfig secret")
        cilium = cluster.spec["networking"].get("cilium") or {}
        if cilium.get("encryptionType") == "ipsec" and "ciliumpassword" not in cluster.secrets:
            raise ToolError("Error: could not find ciliumpassword secret")
        if "--yes" in flags and flags.get("--phase") == ["security"]:
            allowlist = cluster.spec["kubernetesApiAccess"]
            cluster.deployed = cluster.deployed | {"kubernetesApiAccess": allowlist}
        if "--phase" not in flags:
            self._check_nlb_subnets(is_preview="--yes" not in flags)
        if "--yes" in flags and flags.get("--phase") != ["security"]:
            cluster.subnets |= {subnet["name"] for subnet in cluster.spec["subnets"]}
        if "--yes" not in flags or "--phase" in flags:
            return
        cluster.deployed, cluster.last_release = cluster.spec, _get_release(call)
        if reason := call.settings.get("FAKE_QUOTA"):
            raise ToolError(f"Error: error running tasks: {reason}")
        self._account.iam_roles = {name_role(o, cluster.name) for o in _list_owners(cluster.spec)}
        mappings = cluster.spec.get("authentication", {}).get("aws", {}).get("identityMappings", ())
        for number, mapping in enumerate(mappings):
            self._account.identity_mappings[f"iam-identity-mapping-{number}"] = mapping
        for name, spec in cluster.groups.items():
            low, high = spec.get("minSize", 0), spec.get("maxSize", 0)
            desired = min(max(live[name].desired, low), high) if name in live else low
            group = NodeGroup(low, desired, high, spec.get("machineType", "m7i.large"))
            self._account.update_node_group(name, group)
            cluster.running_groups.setdefault(name, spec)
        self.export_kubeconfig(names, flags, call)

    def _check_nlb_subnets(self, *, is_preview: bool) -> None:
        cluster = self._cluster
        if not (cluster.deployed and cluster.deployed["api"].get("loadBalancer")):
            return
        old, new = cluster.deployed["subnets"], cluster.spec["subnets"]
        if {subnet["zone"] for subnet in old} - {subnet["zone"] for subnet in new}:
            raise ToolError("Error: network load balancers do not support detaching subnets")
        missing = {subnet["name"] for subnet in new if "id" not in subnet} - cluster.subnets
        if missing and is_preview:
            raise ToolError(f"Error: Subnet ID is required for subnet name={max(missing)}")

    def reconcile_cluster(self, names: list[str], flags: Flags, call: Call) -> None:
        self.update_cluster(names, flags, call)
        if "--yes" in flags:
            cluster = self._account.require_api()
            cluster.running_groups |= cluster.groups  # it ignores a failed drain

    def rolling_update_cluster(self, names: list[str], flags: Flags, call: Call) -> str:
        cluster = self._account.require_api()  # kops issues its own credentials for this
        chosen = ",".join(flags.get("--instance-group", cluster.groups)).split(",")
        if missing := set(chosen) - cluster.groups.keys():
            raise ToolError(f'Error: InstanceGroup "{min(missing)}" not found')
        if roles := flags.get("--instance-group-roles"):
            is_for_workers = roles == ["node"]
            chosen = [n for n in chosen if (cluster.groups[n]["role"] == "Node") == is_for_workers]
        outdated = {n for n in chosen if cluster.running_groups.get(n) != cluster.groups[n]}
        if not outdated:
            return "No rolling-update required.\n"
        if "--yes" not in flags:
            return "Must specify --yes to rolling-update.\n"
        for name in outdated - self._account.blocked_groups:
            cluster.running_groups[name] = cluster.groups[name]
        if blocked := outdated & self._account.blocked_groups:
            raise ToolError(f'Error: failed to drain node "i-{min(blocked)}-0"')
        return ""

    def validate_cluster(self, names: list[str], flags: Flags, call: Call) -> None:
        self._account.require_login(call, *flags.get("--kubeconfig", ()))
        self._account.require_api()

    def delete_instancegroup(self, names: list[str], flags: Flags, call: Call) -> None:
        self.get_instancegroup(names, flags, call)
        assert "--yes" in flags, "kops would ask."
        for each in (self._cluster.groups, self._cluster.running_groups):
            each.pop(names[0], None)
        if names[0] in self._account.node_groups:
            self._account.delete_node_group(names[0])


def _list_owners(spec: dict[str, Any]) -> list[str]:
    """Return who has an IAM role. An update deletes the roles of all others."""
    if not spec.get("iam", {}).get("useServiceAccountExternalPermissions"):
        return ["masters"]
    enabled = [n for k, n in _CONTROLLERS.items() if k in spec and spec[k].get("enabled", True)]
    accounts = "aws-cloud-controller-manager", *enabled
    return ["masters", *(f"{name}.kube-system.sa" for name in accounts)]


def _get_release(call: Call) -> str:
    return call.settings.get("FAKE_KOPS_VERSION", KOPS_PATCH)
