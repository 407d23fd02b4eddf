"""A fake of the eksctl 0.230 commands that create, update and delete a cluster.

The Go oracle checks the config itself, and that the real cluster stack has ``STACK_EXPORTS``.
"""

from __future__ import annotations

import json
from fnmatch import fnmatchcase
from typing import Any

from tests.support.fake_tools.access_account import name_entry_stack, read_eksctl_policies
from tests.support.fake_tools.aws import Stack, load_documents
from tests.support.fake_tools.call import Call, ToolError, parse_flags
from tests.support.fake_tools.eks import Cluster
from tests.support.fake_tools.eks_account import FakeEksAccount
from tests.support.fake_tools.node_groups import NodeGroup

STACK_EXPORTS = ("VPC", "SubnetsPrivate", "SharedNodeSecurityGroup")
STAGES = (
    "cluster stack", "access entries", "network add-ons", "node groups", "node group stack",
    "add-ons", "pod roles", "pod association", "karpenter",
)  # fmt: skip
"""Where ``FAKE_STAGE`` makes a creation fail. A stack is rolled back."""

_COMMON_FLAGS = "-f,--config-file= -c,--cluster= -r,--region= --timeout="
_POD = "--namespace= --service-account-name="
_COMMAND_FLAGS = {
    "create cluster": "--without-nodegroup",
    "create nodegroup": "--include=",
    "scale nodegroup": "-n,--name= -N,--nodes= -m,--nodes-min= -M,--nodes-max= -w,--wait",
    "delete nodegroup": "-n,--name= -w,--wait --parallel=",
    "create addon": "--force --wait",
    "update addon": "--force --wait",
    "delete addon": "--name= --preserve",
    "create accessentry": "--principal-arn=",
    "delete accessentry": "--principal-arn=",
    "create podidentityassociation": f"{_POD} --well-known-policies= --permission-policy-arns=",
    "update podidentityassociation": "",
    "delete podidentityassociation": _POD,
    "create iamserviceaccount": "--approve --override-existing-serviceaccounts --include=",
    "update iamserviceaccount": "--approve --include=",
    "create fargateprofile": "",
    "delete fargateprofile": "--name= -w,--wait",
    "associate identityprovider": "-w,--wait",
    "utils enable-secrets-encryption": "--key-arn=",
    "utils update-cluster-vpc-config": (
        "--private-access= --public-access= --public-access-cidrs= --approve"
    ),
    "delete cluster": "--disable-nodegroup-eviction -w,--wait",
}
_WITHOUT_STATE = {
    "drain nodegroup": "-n,--name= --parallel=",
    "upgrade nodegroup": "--name= --wait --kubernetes-version= --release-version=",
    "update auto-mode-config": "--drain-all-nodegroups",
    "utils associate-iam-oidc-provider": "--approve",
    "utils update-cluster-logging": "--enable-types= --disable-types= --approve",
}
_NETWORK_ADDONS = ("vpc-cni", "kube-proxy", "eks-pod-identity-agent")

Flags = dict[str, list[str]]
Config = dict[str, Any]


class FakeEksctl:
    """Answers each command with the method of that name."""

    def __init__(self, account: FakeEksAccount) -> None:
        self._account, self._failing_stage = account, ""

    def __call__(self, call: Call) -> str:
        command, known = " ".join(call.arguments[:2]), _COMMAND_FLAGS | _WITHOUT_STATE
        if command == "version":
            return "0.230.0\n"
        if command not in known:
            raise ToolError(f'Error: unknown command "{command}" for "eksctl"')
        _, flags = parse_flags(call.arguments[2:], f"{_COMMON_FLAGS} {known[command]}")
        files = flags.get("--config-file")
        if files and flags.keys() & {"--cluster", "--region", "--name"}:
            raise ToolError("Error: cannot use that flag when --config-file/-f is set")
        config = load_documents(call.read_file(files[0]))[0] if files else {}
        if "${" in config.get("vpc", {}).get("cidr", ""):
            raise ToolError("Error: loading config file: invalid CIDR address")
        name = config["metadata"]["name"] if files else flags["--cluster"][0]
        if not command.endswith(" cluster") and not (self._cluster and self._cluster.name == name):
            raise ToolError(f"Error: ResourceNotFoundException: No cluster found for name: {name}")
        self._failing_stage = call.settings.get("FAKE_STAGE", "")
        if command in _COMMAND_FLAGS:
            getattr(self, command.replace(" ", "_").replace("-", "_"))(config, flags)
        if command == "create cluster":
            self._account.log_in(call)
        return ""

    @property
    def _cluster(self) -> Cluster:
        return self._account.cluster

    def _reach(self, stage: str, stack: Stack | None = None) -> None:
        assert stage in STAGES
        if stage == self._failing_stage:
            if stack:
                stack.status = "ROLLBACK_COMPLETE"
            raise ToolError(f"Error: failed to create the {stage}")

    def _name_stack(self, *parts: str) -> str:
        return "-".join(("eksctl", self._cluster.name, *parts))

    def _create_stack(self, name: str, outputs: Any = ()) -> Stack:
        if name in self._account.stacks:
            raise ToolError(f"Error: AlreadyExistsException: Stack [{name}] already exists")
        self._account.stacks[name] = Stack({"Resources": {}, "Outputs": dict(outputs)})
        return self._account.stacks[name]

    def create_cluster(self, config: Config, flags: Flags) -> None:
        self._create_control_plane(config)
        self._reach("access entries")
        self.create_accessentry(config, flags)
        try:
            cluster = self._account.require_api()
        except ToolError:
            raise ToolError("Error: timed out waiting for the control plane") from None
        self._reach("network add-ons")
        logging = config.get("cloudWatch", {}).get("clusterLogging", {})
        cluster.log_retention = logging.get("logRetentionInDays")
        addons = {each["name"]: each for each in config.get("addons", ())}
        cluster.addons |= {name: addons[name] for name in _NETWORK_ADDONS if name in addons}
        self.associate_identityprovider(config, flags)
        self.create_fargateprofile(config, flags)
        self.create_iamserviceaccount(config, {"--approve": []})
        self._reach("node groups")
        if "--without-nodegroup" not in flags:
            self.create_nodegroup(config, flags)
        self._reach("add-ons")
        cluster.addons |= addons
        self._reach("pod roles")
        self.create_podidentityassociation(config, flags)
        self._reach("karpenter")
        if "karpenter" in config:
            name = cluster.name
            self._create_stack(self._name_stack("karpenter"))
            self._account.iam_roles |= {
                f"eksctl-{name}-iamservice-role",
                f"eksctl-KarpenterNodeRole-{name}",
            }
        cluster.is_public &= "privateCluster" not in config

    def _create_control_plane(self, config: Config) -> None:
        name, vpc = config["metadata"]["name"], config["vpc"]
        if "privateCluster" in config and "clusterEndpoints" in vpc:
            raise ToolError("Error: vpc.clusterEndpoints cannot be set for a fully-private cluster")
        if not config.get("secretsEncryption", {"keyARN": "arn:"})["keyARN"].startswith("arn:"):
            raise ToolError("Error: invalid ARN in secretsEncryption.keyARN")
        stack = f"eksctl-{name}-cluster"
        outputs = {key: {"Export": {"Name": f"{stack}::{key}"}} for key in STACK_EXPORTS}
        self._reach("cluster stack", self._create_stack(stack, outputs))
        # A fully private cluster has a public endpoint until the end of this command.
        access = vpc.get("clusterEndpoints", {})
        cluster = Cluster(
            name, stack, access.get("publicAccess", True), [*vpc.get("extraCIDRs", ())]
        )
        cluster.is_private = access.get("privateAccess", "privateCluster" in config)
        cluster.allowlist = vpc.get("publicAccessCIDRs", cluster.allowlist)
        cluster.has_nodes = "autoModeConfig" in config
        cluster.key = config.get("secretsEncryption", {}).get("keyARN", "")
        admin = config.get("accessConfig", {}).get("bootstrapClusterCreatorAdminPermissions", True)
        self._account.add_cluster(cluster, is_creator_admin=admin)

    def create_nodegroup(self, config: Config, flags: Flags) -> None:
        """It skips a group that has a stack, even one that was rolled back."""
        cluster, patterns = self._account.require_api(), ",".join(flags.get("--include", "*"))
        for group in (*config.get("managedNodeGroups", ()), *config.get("nodeGroups", ())):
            name, stack = group["name"], self._name_stack("nodegroup", group["name"])
            is_included = any(fnmatchcase(name, pattern) for pattern in patterns.split(","))
            if not is_included or stack in self._account.stacks:
                continue
            self._reach("node group stack", self._create_stack(stack))
            if not self._can_nodes_join(config):
                self._account.stacks[stack].status = "ROLLBACK_COMPLETE"
                raise ToolError("Error: NodeCreationFailure: Unhealthy nodes in the cluster")
            sizes = (group[key] for key in ("minSize", "desiredCapacity", "maxSize"))
            types = group.get("instancesDistribution", group).get("instanceTypes")
            instance_type = types[0] if types else group["instanceType"]
            is_managed = group in config.get("managedNodeGroups", ())
            self._account.node_groups[name] = NodeGroup(*sizes, instance_type, "", is_managed)
            cluster.has_nodes = True

    def _can_nodes_join(self, config: Config) -> bool:
        needed = {each["name"] for each in config.get("addons", ())} & {"vpc-cni", "kube-proxy"}
        uses_pod_identity = config.get("addonsConfig", {}).get("autoApplyPodIdentityAssociations")
        services = (e["ServiceName"] for e in self._account.list_resources("EC2::VPCEndpoint"))
        if "privateCluster" in config and uses_pod_identity and ".eks-auth" not in str([*services]):
            return False
        return needed <= self._cluster.addons.keys()

    def scale_nodegroup(self, config: Config, flags: Flags) -> None:
        if (name := flags["--name"][0]) not in self._account.node_groups:
            raise ToolError("Error: ResourceNotFoundException: No node group found")
        sizes = (flags.get(f"--nodes{end}", [None])[0] for end in ("-min", "", "-max"))
        self._account.resize_node_group(name, *sizes)

    def delete_nodegroup(self, config: Config, flags: Flags) -> None:
        self._account.require_api()  # it drains the nodes
        account, name = self._account, flags["--name"][0]
        if is_running := name in account.node_groups:
            for node in account.list_instances(name):
                account.drain_node(node)
            account.delete_node_group(name)
        if not (account.stacks.pop(self._name_stack("nodegroup", name), None) or is_running):
            raise ToolError(f"Error: nodegroup with name {name} not found")

    def create_addon(self, config: Config, flags: Flags) -> None:
        """It waits for CoreDNS only if the config has nodes (waitForAddonToBeActive)."""
        groups = (*config.get("managedNodeGroups", ()), *config.get("nodeGroups", ()))
        expects_nodes = any(group["desiredCapacity"] for group in groups)
        for addon in config["addons"]:
            self._cluster.addons.setdefault(addon["name"], addon)
            if addon["name"] == "coredns" and expects_nodes and not self._cluster.has_nodes:
                raise ToolError('Error: timed out waiting for addon "coredns" to become active')

    def update_addon(self, config: Config, flags: Flags) -> None:
        for addon in config["addons"]:
            self._require_addon(addon["name"])
            self._cluster.addons[addon["name"]] = addon

    def delete_addon(self, config: Config, flags: Flags) -> None:
        self._require_addon(flags["--name"][0])
        self._cluster.delete_addon(flags["--name"][0])

    def _require_addon(self, name: str) -> None:
        if name not in self._cluster.addons:
            raise ToolError("Error: ResourceNotFoundException: No addon found")

    def create_accessentry(self, config: Config, flags: Flags) -> None:
        entries = [{"principalARN": role} for role in flags.get("--principal-arn", ())]
        for entry in entries or config.get("accessConfig", {}).get("accessEntries") or ():
            role, groups = entry["principalARN"], entry.get("kubernetesGroups", ())
            stack = self._create_stack(name_entry_stack(self._cluster.name, role))
            stack.parameters["eksctl's access entry"] = role
            if role in self._account.entries:
                stack.status = "ROLLBACK_COMPLETE"
            self._account.create_entry(role, read_eksctl_policies(entry), groups)

    def delete_accessentry(self, config: Config, flags: Flags) -> None:
        role = flags["--principal-arn"][0]
        stack = self._account.stacks.pop(name_entry_stack(self._cluster.name, role), None)
        if self._account.entries.pop(role, stack) is None:
            raise ToolError("Error: ResourceNotFoundException: The principalArn was not found")

    def create_podidentityassociation(self, config: Config, flags: Flags) -> None:
        listed = config.get("iam", {}).get("podIdentityAssociations", ())
        pods = {(each["namespace"], each["serviceAccountName"]): each for each in listed}
        for pod in pods if config else [_read_pod(flags)]:
            if "eks-pod-identity-agent" not in self._cluster.addons and not self._cluster.has_nodes:
                raise ToolError("Error: the eks-pod-identity-agent addon must be installed")
            stack = self._create_stack(self._name_stack("podidentityrole", *pod))
            _put_role(stack, pods.get(pod, {}).get("permissionPolicy"))
            self._reach("pod association")
            self._cluster.associations.add(pod)

    def update_podidentityassociation(self, config: Config, flags: Flags) -> None:
        if not (listed := config.get("iam", {}).get("podIdentityAssociations")):
            raise ToolError("Error: no iam.podIdentityAssociations specified in the config file")
        for each in listed:
            pod = each["namespace"], each["serviceAccountName"]
            if pod not in self._cluster.associations:
                raise ToolError("Error: pod identity association does not exist")
            if stack := self._account.stacks.get(self._name_stack("podidentityrole", *pod)):
                _put_role(stack, each.get("permissionPolicy"))
            elif "roleARN" not in each:
                raise ToolError("Error: roleARN is required since eksctl did not create the role")

    def delete_podidentityassociation(self, config: Config, flags: Flags) -> None:
        self._account.stacks.pop(self._name_stack("podidentityrole", *_read_pod(flags)), None)
        self._cluster.delete_association(*_read_pod(flags))

    def create_iamserviceaccount(self, config: Config, flags: Flags) -> None:
        for each in config.get("iam", {}).get("serviceAccounts", ()):
            parts = each["metadata"]["namespace"], each["metadata"]["name"]
            stack = self._name_stack("addon-iamserviceaccount", *parts)
            if "--approve" in flags and stack not in self._account.stacks:
                _put_role(self._create_stack(stack, {"Role1": {}}), each.get("attachPolicy"))

    def update_iamserviceaccount(self, config: Config, flags: Flags) -> None:
        """It skips a service account without a stack."""
        self._account.require_api()
        listed = config.get("iam", {}).get("serviceAccounts", ())
        accounts = {"{namespace}/{name}".format(**each["metadata"]): each for each in listed}
        for name in flags.get("--include", accounts):
            if name not in accounts:
                raise ToolError(f'Error: no iamserviceaccounts match include glob filter "{name}"')
            stack = self._name_stack("addon-iamserviceaccount", *name.split("/"))
            if "--approve" in flags and stack in self._account.stacks:
                _put_role(self._account.stacks[stack], accounts[name].get("attachPolicy"))

    def create_fargateprofile(self, config: Config, flags: Flags) -> None:
        for profile in config.get("fargateProfiles", ()):
            self._cluster.fargate_profiles.add(profile["name"])
            self._cluster.has_nodes = True

    def delete_fargateprofile(self, config: Config, flags: Flags) -> None:
        if flags["--name"][0] not in self._cluster.fargate_profiles:
            raise ToolError("Error: ResourceNotFoundException: No Fargate Profile found")
        self._cluster.fargate_profiles.remove(flags["--name"][0])

    def associate_identityprovider(self, config: Config, flags: Flags) -> None:
        for provider in config.get("identityProviders", ()):
            self._account.add_provider(provider["name"])

    def utils_enable_secrets_encryption(self, config: Config, flags: Flags) -> None:
        cluster = self._account.require_api()  # it rewrites the existing Secrets
        if self._account.updates:
            raise ToolError("Error: ResourceInUseException: Cluster has an update in progress")
        if not flags["--key-arn"][0].startswith("arn:"):
            raise ToolError("Error: invalid ARN in secretsEncryption.keyARN")
        cluster.key = flags["--key-arn"][0]

    def utils_update_cluster_vpc_config(self, config: Config, flags: Flags) -> None:
        if "--approve" not in flags:
            return
        values = (flags.get(f"--{kind}-access", [None])[0] for kind in ("public", "private"))
        self._account.set_endpoints(*values)
        for cidrs in flags.get("--public-access-cidrs", ()):
            self._cluster.allowlist = cidrs.split(",")

    def delete_cluster(self, config: Config, flags: Flags) -> None:
        account, prefix = self._account, f"eksctl-{config['metadata']['name']}-"
        if self._cluster:
            account.require_api()  # it looks for load balancers first
        if blocked := account.list_roles_with_stack_policies():
            raise ToolError(f"Error: Cannot delete {min(blocked)}, must delete policies first")
        for name in [name for name in reversed(account.stacks) if name.startswith(prefix)]:
            account.delete_stack(name)
            if "--wait" in flags and name in account.stacks:
                raise ToolError(f"Error: failed to delete cluster: {account.failed_stacks[name]}")


def _put_role(stack: Stack, policy: Config | None) -> None:
    """Record a pod's role with its inline policy, but without eksctl's well-known ones."""
    document = json.loads(json.dumps(policy, sort_keys=True))  # Go writes a map in key order
    policies = [{"PolicyName": "Policy1", "PolicyDocument": document}] if policy else []
    role = {"Type": "AWS::IAM::Role", "Properties": {"Policies": policies}}
    stack.template["Resources"]["Role1"] = role


def _read_pod(flags: Flags) -> tuple[str, str]:
    return flags["--namespace"][0], flags["--service-account-name"][0]
