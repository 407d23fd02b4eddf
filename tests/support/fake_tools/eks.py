"""The API of one fake EKS cluster: who can reach it, its settings and its parts."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from ipaddress import ip_address, ip_network
from typing import Any

from tests.support.fake_tools.access_account import CLUSTER_ADMIN, FakeAccessEntries
from tests.support.fake_tools.aws import STARTED_UPDATE, Response, fail
from tests.support.fake_tools.aws_cli import AwsCommand
from tests.support.fake_tools.call import Call, ToolError
from tests.support.fake_tools.node_groups import FakeNodeGroups, NodeGroup
from tests.support.fake_tools.toolbox import PUBLIC_ADDRESS

CREATOR = "arn:aws:iam::111122223333:role/creator"


@dataclass
class Cluster:
    """``stack`` also has the VPC. ``admitted`` has the CIDRs with a rule for port 443."""

    name: str
    stack: str
    is_public: bool
    admitted: list[str]
    is_private: bool = True
    allowlist: list[str] = field(default_factory=lambda: ["0.0.0.0/0"], compare=False)
    is_protected: bool = False
    has_nodes: bool = False
    key: str = ""
    log_retention: int | None = None
    endpoints: set[str] = field(default_factory=set)
    """The gateway endpoints that no stack owns."""
    rules: dict[str, Response] = field(default_factory=dict)
    """The security group rules that no stack owns, by ID."""
    addons: dict[str, Any] = field(default_factory=dict)
    associations: set[tuple[str, str]] = field(default_factory=set)
    """The namespace and service account of each pod identity association."""
    fargate_profiles: set[str] = field(default_factory=set)

    def delete_addon(self, name: str) -> None:
        """Delete an add-on with its association. Only that of external-dns is modeled."""
        del self.addons[name]
        self.associations.discard((name, name))

    def delete_association(self, namespace: str, name: str) -> None:
        if namespace == name and name in self.addons:
            raise ToolError(f"Error: cannot delete {name} as it is in use by addon {name}")
        self.associations.discard((namespace, name))


class FakeEks(FakeAccessEntries, FakeNodeGroups):
    """``operator`` is the address of the user's host, once ``is_connected`` to the VPC."""

    def __init__(self, operator: str) -> None:
        super().__init__(CREATOR)
        self.operator, self.is_connected = operator, False
        self.cluster: Cluster | None = None

    def add_cluster(self, cluster: Cluster, *, is_creator_admin: bool) -> None:
        self.cluster = cluster
        if is_creator_admin:
            self.create_entry(self.caller, {CLUSTER_ADMIN: []})

    def remove_cluster(self) -> None:
        self.cluster = None
        for parts in (self.entries, self._owned, self.node_groups, self.providers):
            parts.clear()

    def has_private_route(self) -> bool:
        cidrs = (*self.cluster.admitted, *(r["CidrIpv4"] for r in self.cluster.rules.values()))
        is_admitted = any(ip_address(self.operator) in ip_network(cidr) for cidr in cidrs)
        return self.is_connected and self.cluster.is_private and is_admitted

    def require_api(self) -> Cluster:
        """Fail as a Kubernetes client does if the operator cannot use the API."""
        if self.cluster is None:
            raise ToolError("Unable to connect to the server: no such host")
        allowed = map(ip_network, self.cluster.allowlist if self.cluster.is_public else ())
        if not (any(ip_address(PUBLIC_ADDRESS) in c for c in allowed) or self.has_private_route()):
            raise ToolError("Unable to connect to the server: i/o timeout")
        if self.caller not in self.entries:
            raise ToolError("error: You must be logged in to the server (Unauthorized)")
        return self.cluster

    def _get_cluster(self, command: AwsCommand) -> Cluster:
        name = command.get("name") or command.get("cluster-name")
        if self.cluster is None or self.cluster.name != name:
            fail(command, "ResourceNotFoundException", f"No cluster found for name: {name}.")
        return self.cluster

    def eks_describe_cluster(self, command: AwsCommand, call: Call) -> Response:
        cluster = self._get_cluster(command)
        found = super().eks_describe_cluster(command, call)["cluster"] | {
            "name": cluster.name,
            "status": "ACTIVE",
            "deletionProtection": cluster.is_protected,
            "certificateAuthority": {"data": "Q0E="},
            "encryptionConfig": [{"provider": {"keyArn": cluster.key}}] if cluster.key else None,
        }
        found["resourcesVpcConfig"] |= {
            "endpointPublicAccess": cluster.is_public,
            "endpointPrivateAccess": cluster.is_private,
            "publicAccessCidrs": cluster.allowlist,
        }
        return {"cluster": found}

    def eks_update_kubeconfig(self, command: AwsCommand, call: Call) -> None:
        self._get_cluster(command)
        self.log_in(call, command.get("kubeconfig"))

    def eks_wait_cluster_active(self, command: AwsCommand, call: Call) -> None:
        self._get_cluster(command)

    def eks_update_cluster_config(self, command: AwsCommand, call: Call) -> Response:
        cluster = self._get_cluster(command)
        if not self.start_update(command, call):
            return STARTED_UPDATE
        if access := dict(
            re.findall(r"endpoint(\w+)Access=(\w+)", command.get("resources-vpc-config"))
        ):
            self.set_endpoints(access.get("Public"), access.get("Private"))
        if command.options.keys() & {"deletion-protection", "no-deletion-protection"}:
            cluster.is_protected = "deletion-protection" in command.options
        return STARTED_UPDATE

    def set_endpoints(self, public: str | None, private: str | None) -> None:
        """Each is ``true``, ``false``, or None to keep it."""
        is_public = public == "true" if public else self.cluster.is_public
        is_private = private == "true" if private else self.cluster.is_private
        if not (is_public or is_private):
            raise ToolError("Error: Kubernetes API access must have one of public or private")
        self.cluster.is_public, self.cluster.is_private = is_public, is_private

    def eks_create_access_entry(self, command: AwsCommand, call: Call) -> None:
        self._get_cluster(command)
        role = command.get("principal-arn").rpartition("/")[2]
        if role.startswith("eksctl-") and role not in self.iam_roles:
            fail(command, "InvalidParameterException", "The specified principalArn is invalid")
        self.create_entry(command.get("principal-arn"), {})

    def eks_delete_access_entry(self, command: AwsCommand, call: Call) -> None:
        self._get_entry(command)
        del self.entries[command.get("principal-arn")]

    def eks_list_addons(self, command: AwsCommand, call: Call) -> Response:
        return {"addons": list(self._get_cluster(command).addons)}

    def eks_describe_addon(self, command: AwsCommand, call: Call) -> Response:
        name = command.get("addon-name")
        if name not in self._get_cluster(command).addons:
            fail(command, "ResourceNotFoundException", f"No addon: {name} found in cluster")
        return {"addon": {"addonName": name, "addonVersion": "v1.0.0", "status": "ACTIVE"}}

    def eks_delete_addon(self, command: AwsCommand, call: Call) -> None:
        self.eks_describe_addon(command, call)
        self.cluster.delete_addon(command.get("addon-name"))

    def eks_wait_addon_deleted(self, command: AwsCommand, call: Call) -> None:
        if command.get("addon-name") in self._get_cluster(command).addons:
            raise ToolError("Waiter AddonDeleted failed: Max attempts exceeded", 255)

    def eks_delete_pod_identity_association(self, command: AwsCommand, call: Call) -> None:
        by_id = {f"a-{each[1]}": each for each in self._get_cluster(command).associations}
        if command.get("association-id") not in by_id:
            fail(command, "ResourceNotFoundException", "No association found")
        self.cluster.delete_association(*by_id[command.get("association-id")])

    def eks_list_fargate_profiles(self, command: AwsCommand, call: Call) -> Response:
        return {"fargateProfileNames": sorted(self._get_cluster(command).fargate_profiles)}

    def eks_describe_fargate_profile(self, command: AwsCommand, call: Call) -> Response:
        if command.get("fargate-profile-name") not in self._get_cluster(command).fargate_profiles:
            fail(command, "ResourceNotFoundException", "No Fargate Profile found")
        return {"fargateProfile": {"status": "ACTIVE"}}

    def eks_list_pod_identity_associations(self, command: AwsCommand, call: Call) -> Response:
        found = [
            {"associationId": f"a-{name}", "namespace": namespace, "serviceAccount": name}
            for namespace, name in sorted(self._get_cluster(command).associations)
            if command.get("namespace") in ("", namespace)
            and command.get("service-account") in ("", name)
        ]
        return {"associations": found}

    # Node groups

    def _get_node_group(self, command: AwsCommand) -> NodeGroup:
        self._get_cluster(command)
        name = command.get("nodegroup-name")
        if name not in self.node_groups or not self.node_groups[name].is_managed:
            fail(command, "ResourceNotFoundException", f"No node group found for name: {name}.")
        return self.node_groups[name]

    def eks_list_nodegroups(self, command: AwsCommand, call: Call) -> Response:
        self._get_cluster(command)
        return {"nodegroups": [name for name, each in self.node_groups.items() if each.is_managed]}

    def eks_describe_nodegroup(self, command: AwsCommand, call: Call) -> Response:
        group = self._get_node_group(command)
        sizes = {"minSize": group.min, "desiredSize": group.desired, "maxSize": group.max}
        resources = {"autoScalingGroups": [{"name": command.get("nodegroup-name")}]}
        found = {"status": "ACTIVE", "scalingConfig": sizes, "resources": resources}
        found["nodeRole"] = "arn:aws:iam::111122223333:role/NodeRole"
        if group.taints:
            found["taints"] = [{"key": key} for key in group.taints]
        return {"nodegroup": found}

    def eks_delete_nodegroup(self, command: AwsCommand, call: Call) -> None:
        self._get_node_group(command)
        self.delete_node_group(command.get("nodegroup-name"))

    def eks_update_nodegroup_config(self, command: AwsCommand, call: Call) -> Response:
        sizes = dict(re.findall(r"(\w+)Size=(\w+)", command.get("scaling-config")))
        self._get_node_group(command)
        if self.start_update(command, call):
            name = command.get("nodegroup-name")
            self.resize_node_group(name, *map(sizes.get, ("min", "desired", "max")))
        return STARTED_UPDATE

    # Logs

    def logs_describe_log_groups(self, command: AwsCommand, call: Call) -> Response:
        if self.cluster is None:
            return {"logGroups": []}
        name, days = f"/aws/eks/{self.cluster.name}/cluster", self.cluster.log_retention
        return {"logGroups": [{"logGroupName": name, "retentionInDays": days}]}

    def logs_put_retention_policy(self, command: AwsCommand, call: Call) -> None:
        self.cluster.log_retention = int(command.get("retention-in-days"))

    # Security group rules

    def _list_rules(self) -> dict[str, Response]:
        own = (_build_rule(cidr, 443) for cidr in self.cluster.admitted)
        return {rule["SecurityGroupRuleId"]: rule for rule in own} | self.cluster.rules

    def ec2_describe_security_group_rules(self, command: AwsCommand, call: Call) -> Response:
        return {"SecurityGroupRules": list(self._list_rules().values())}

    def ec2_authorize_security_group_ingress(self, command: AwsCommand, call: Call) -> None:
        rule = _read_rule(command)
        if rule["SecurityGroupRuleId"] in self._list_rules():
            fail(command, "InvalidPermission.Duplicate", "The specified rule already exists")
        self.cluster.rules[rule["SecurityGroupRuleId"]] = rule

    def ec2_revoke_security_group_ingress(self, command: AwsCommand, call: Call) -> None:
        ids = command.options.get("security-group-rule-ids")
        for name in ids or [_read_rule(command)["SecurityGroupRuleId"]]:
            if name not in (rules := self._list_rules()):
                fail(command, "InvalidPermission.NotFound", "The specified rule does not exist")
            if not self.cluster.rules.pop(name, None):
                self.cluster.admitted.remove(rules[name]["CidrIpv4"])

    # VPC endpoints outside a stack

    def ec2_create_vpc_endpoint(self, command: AwsCommand, call: Call) -> None:
        assert self.cluster is not None
        if command.get("service-name") in self.cluster.endpoints:
            fail(command, "RouteAlreadyExists", "The route table already has such a route")
        self.cluster.endpoints.add(command.get("service-name"))

    def ec2_describe_vpc_endpoints(self, command: AwsCommand, call: Call) -> Response:
        names = self.cluster.endpoints if self.cluster else ()
        wanted = [n for n in names if f"Name=service-name,Values={n}" in command.options["filters"]]
        return {"VpcEndpoints": [{"VpcEndpointId": name, "State": "available"} for name in wanted]}

    def ec2_delete_vpc_endpoints(self, command: AwsCommand, call: Call) -> None:
        assert self.cluster is not None
        self.cluster.endpoints -= set(command.options["vpc-endpoint-ids"])


def _read_rule(command: AwsCommand) -> Response:
    fields = dict(re.findall(r"(\w+)=([\w./:-]+)", command.get("ip-permissions")))
    cidr = fields.get("CidrIp") or fields.get("CidrIpv6") or command.get("cidr")
    port = int(fields.get("ToPort") or command.get("port"))
    return _build_rule(cidr, port) | {"Description": fields.get("Description")}


def _build_rule(cidr: str, last_port: int) -> Response:
    ports = {"IpProtocol": "tcp", "FromPort": 443, "ToPort": last_port, "IsEgress": False}
    return ports | {"SecurityGroupRuleId": f"sgr-{cidr}-{last_port}", "CidrIpv4": cidr}
