"""An AWS mock in which the real eksctl creates and changes clusters. ``run_mock_aws`` starts it.

It adds what moto lacks: EKS resources in templates, an Auto Scaling group for each managed node
group, and a Node for each instance in a real kube-apiserver. All clusters share that server. Each
has its own path on a proxy, which shows only its nodes and its receipts.
"""

from __future__ import annotations

import base64
import http.client
import json
import re
import ssl
import sys
import threading
from pathlib import Path
from typing import Any, Final
from urllib.parse import urlencode, urlsplit

from moto.autoscaling.models import FakeAutoScalingGroup, autoscaling_backends
from moto.cloudformation.models import Stack, cloudformation_backends
from moto.core import DEFAULT_ACCOUNT_ID
from moto.core.common_models import CloudFormationModel
from moto.logs.models import logs_backends
from werkzeug.serving import make_server
from werkzeug.wrappers import Request, Response

from advisor.catalog import bundled
from tests.support.control_plane import ControlPlane
from tests.support.mock_aws import serve_mock_aws
from tests.support.mock_eks import Document, EksError, MockEks, UrlPath

REGION: Final = "eu-central-1"
SOLD_OUT_TYPE: Final = "m5n.xlarge"
"""The stack of a node group with this instance type is rolled back."""
NEW_ROLE: Final = f"arn:aws:iam::{DEFAULT_ACCOUNT_ID}:role/new"
"""The first stack with an access entry for this role is rolled back, as if IAM were behind."""
_RECEIPTS: Final = "k8s-advisor-steps"
_CLUSTER_LABEL: Final = "alpha.eksctl.io/cluster-name"


class KubernetesProxy:
    """Stands for the EKS endpoints: it takes an EKS token, and calls the API server as admin."""

    def __init__(self, kubeconfig: Path) -> None:
        config, folder = json.loads(kubeconfig.read_text()), kubeconfig.parent
        self._port = urlsplit(config["clusters"][0]["cluster"]["server"]).port
        self._token, self.certificate = config["users"][0]["user"]["token"], folder / "tls.crt"
        self.client = ControlPlane(folder, self._port, self._token)
        keys = (str(self.certificate), str(folder / "tls.key"))
        server = make_server("127.0.0.1", 0, self._forward, threaded=True, ssl_context=keys)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.url = f"https://127.0.0.1:{server.port}"

    @Request.application
    def _forward(self, request: Request) -> Response:
        if not request.headers.get("Authorization", "").startswith("Bearer k8s-aws-v1."):
            return Response(status=401)
        _, cluster, path = request.path.split("/", 2)
        query, receipts = request.args.to_dict(), f"{_RECEIPTS}-{cluster}"
        path = path.replace(_RECEIPTS, receipts)
        data = request.data.replace(_RECEIPTS.encode(), receipts.encode())
        if path == "api/v1/nodes":
            selectors = (query.get("labelSelector"), f"{_CLUSTER_LABEL}={cluster}")
            query["labelSelector"] = ",".join(filter(None, selectors))
        if query.get("watch"):  # with etcd idle, the cache never reaches the latest revision
            query.setdefault("resourceVersion", "0")
        headers = {name: request.headers.get(name, "") for name in ("Accept", "Content-Type")}
        headers["Authorization"] = f"Bearer {self._token}"
        context = ssl.create_default_context(cafile=self.certificate)
        connection = http.client.HTTPSConnection("127.0.0.1", self._port, context=context)
        connection.request(request.method, f"/{path}?{urlencode(query)}", data, headers)
        reply = connection.getresponse()
        body = iter(lambda: reply.read1(65536), b"")
        return Response(body, reply.status, content_type=reply.getheader("Content-Type"))


class EksWithNodes(MockEks):
    """EKS, whose node groups have as many Ready nodes as their Auto Scaling groups ask for."""

    def __init__(self, proxy: KubernetesProxy) -> None:
        super().__init__(REGION)
        self._proxy, self._nodes, self._failed_stacks = proxy, set[str](), list[str]()
        self._unknown_roles = {NEW_ROLE}
        self._scaling_groups = autoscaling_backends[DEFAULT_ACCOUNT_ID][REGION].autoscaling_groups

    def _route(self, request: Request, path: UrlPath) -> Document:
        if path == ("cluster-versions",):
            support = {"status": "STANDARD_SUPPORT", "versionStatus": "STANDARD_SUPPORT"}
            versions = [
                {"clusterVersion": f"1.{minor}", "defaultVersion": minor == 36, **support}
                for minor in range(33, 38)
            ]
            return {"clusterVersions": versions}
        if path == ("addons", "configuration-schemas"):
            return {"configurationSchema": "{}"}
        reply = super()._route(request, path)
        for key in {"namespace", "serviceAccount"} & request.args.keys():
            reply["associations"] = [
                a for a in reply["associations"] if a[key] == request.args[key]
            ]
        return reply

    def _update(self, path: UrlPath, changes: Document) -> Document:
        if "node-groups" in path:
            group = self._find(path)
            _update_labels_and_taints(group, changes.pop("labels", {}), changes.pop("taints", {}))
            sizes = group["scalingConfig"] | changes.get("scalingConfig", {})
            if not sizes["minSize"] <= sizes["desiredSize"] <= sizes["maxSize"]:
                raise EksError(400, "InvalidParameterException", f"Invalid sizes: {sizes}")
            self._scaling_groups[_name_scaling_group(group)].desired_capacity = sizes["desiredSize"]
        return super()._update(path, changes)

    def create_cluster(self, cluster: Document, stack_id: str) -> Document:
        cluster["tags"] = {tag["key"]: tag["value"] for tag in cluster.get("tags", ())}
        if cluster.get("logging", {}).get("clusterLogging", {}).get("enabledTypes"):
            logs = logs_backends[DEFAULT_ACCOUNT_ID][REGION]
            logs.create_log_group(f"/aws/eks/{cluster['name']}/cluster", {})
        cluster["logging"] = {"clusterLogging": []}
        self._create(("clusters",), cluster)
        authority = base64.b64encode(self._proxy.certificate.read_bytes()).decode()
        cluster["certificateAuthority"] = {"data": authority}
        cluster["endpoint"] = f"{self._proxy.url}/{cluster['name']}"
        return {
            "Ref": cluster["name"],
            "Arn": cluster["arn"],
            "Endpoint": cluster["endpoint"],
            "CertificateAuthorityData": authority,
            "ClusterSecurityGroupId": cluster["resourcesVpcConfig"]["clusterSecurityGroupId"],
        }

    def create_node_group(self, group: Document, stack_id: str) -> Document:
        if SOLD_OUT_TYPE in group["instanceTypes"]:
            self._failed_stacks.append(stack_id)
        else:
            self._create(("clusters", group["clusterName"], "node-groups"), group)
            name, sizes = _name_scaling_group(group), group["scalingConfig"]
            group["resources"] = {"autoScalingGroups": [{"name": name}]}
            properties = {
                "MinSize": sizes["minSize"],
                "DesiredCapacity": sizes["desiredSize"],
                "MaxSize": sizes["maxSize"],
                "VPCZoneIdentifier": group["subnets"],
                "LaunchTemplate": {
                    "LaunchTemplateId": group["launchTemplate"]["id"],
                    "Version": "1",
                },
            }
            FakeAutoScalingGroup.create_from_cloudformation_json(
                name, {"Properties": properties}, DEFAULT_ACCOUNT_ID, REGION
            )
        return {"Ref": f"{group['clusterName']}/{group['nodegroupName']}"}

    def delete_node_group(self, physical_id: str) -> None:
        cluster, _, name = physical_id.partition("/")
        if group := self._resources["clusters", cluster, "node-groups"].pop(name, None):
            del self._scaling_groups[_name_scaling_group(group)]

    def create_access_entry(self, entry: Document, stack_id: str) -> Document:
        path, role = ("clusters", entry["clusterName"], "access-entries"), entry["principalArn"]
        if role in self._unknown_roles:
            self._unknown_roles.remove(role)
            self._failed_stacks.append(stack_id)
        else:
            entry["tags"] = {tag["key"]: tag["value"] for tag in entry.get("tags", ())}
            self._create(path, entry)
            for policy in entry.pop("accessPolicies", ()):
                self._create((*path, role, "access-policies"), policy)
        return {"Ref": f"{role}|{entry['clusterName']}"}

    def delete_access_entry(self, physical_id: str) -> None:
        role, _, cluster = physical_id.partition("|")
        self._resources["clusters", cluster, "access-entries"].pop(role, None)
        self._resources.pop(("clusters", cluster, "access-entries", role, "access-policies"), None)

    def settle(self) -> None:
        """Do at once what AWS does in the minutes after a request."""
        stacks = cloudformation_backends[DEFAULT_ACCOUNT_ID][REGION].stacks
        while self._failed_stacks:
            stacks[self._failed_stacks.pop()].status = "ROLLBACK_COMPLETE"
        wanted = {}
        for path, groups in self._resources.items():
            for group in groups.values() if path[-1] == "node-groups" else ():
                name = _name_scaling_group(group)
                count = self._scaling_groups[name].desired_capacity
                group["scalingConfig"]["desiredSize"] = count
                wanted |= {f"{name}-{number}": group for number in range(count)}
        client = self._proxy.client
        for name in wanted.keys() - self._nodes:
            client.request("POST", "/api/v1/nodes", _build_node(name, wanted[name]))
        for name in self._nodes - wanted.keys():
            client.request("DELETE", f"/api/v1/nodes/{name}")
        client.close()
        self._nodes = set(wanted)


def _name_scaling_group(group: Document) -> str:
    return f"eks-{group['clusterName']}-{group['nodegroupName']}"


def _update_labels_and_taints(group: Document, labels: Document, taints: Document) -> None:
    try:
        for key in labels.get("removeLabels", ()):
            del group["labels"][key]
        for taint in taints.get("removeTaints", ()):
            group["taints"].remove(taint)
    except (KeyError, ValueError):
        raise EksError(400, "InvalidParameterException", "Nothing to remove") from None
    group["labels"] |= labels.get("addOrUpdateLabels", {})
    listed = (*group.get("taints", ()), *taints.get("addOrUpdateTaints", ()))
    group["taints"] = list({(each["key"], each["effect"]): each for each in listed}.values())


def _build_node(name: str, group: Document) -> Document:
    size = bundled().require_instance_type(group["instanceTypes"][0])
    capacity = {"cpu": str(size.vcpus), "memory": f"{int(size.memory_gib * 1_004_313)}Ki"}
    return {
        "metadata": {"name": name, "labels": group["labels"]},
        "status": {"capacity": capacity, "conditions": [{"type": "Ready", "status": "True"}]},
    }


def _to_api_names(value: Any, parent: str = "") -> Any:
    if isinstance(value, list):
        return list(map(_to_api_names, value))
    if isinstance(value, dict) and parent not in ("Labels", "Tags"):
        return {key[0].lower() + key[1:]: _to_api_names(each, key) for key, each in value.items()}
    return value


def _add_resource_type(resource_type: str, create, delete=None) -> type:
    """moto finds the types among the direct subclasses of its model."""

    class Resource(CloudFormationModel):
        __module__ = "moto.eks.models"  # moto takes the service from this
        cloudformation_type = staticmethod(lambda: resource_type)
        cloudformation_name_type = staticmethod(str)
        has_cfn_attr = staticmethod(bool)

        def __init__(self, attributes: Document) -> None:
            self.physical_resource_id = attributes["Ref"]
            self.get_cfn_attribute = attributes.__getitem__

        @classmethod
        def create_from_cloudformation_json(cls, _name, resource, *_where, **stack):
            return cls(create(_to_api_names(resource["Properties"]), stack["StackId"]))

        def delete(self, *_where) -> None:
            delete(self.physical_resource_id)

    return Resource


def _expand_short_attributes(template: str) -> str:
    return re.sub(r'("Fn::GetAtt": ?)"(\w+)\.(\w+)"', r'\1["\2", "\3"]', template)


def _adapt_moto() -> None:
    parse_template, has_template = Stack._parse_template, Stack.has_template

    def parse_short_attributes(stack: Stack) -> None:
        stack.template = _expand_short_attributes(stack.template)
        parse_template(stack)

    def has_expanded_template(stack: Stack, template: str) -> bool:
        """Compare like with like, so that a change set without changes fails, as in AWS."""
        return has_template(stack, _expand_short_attributes(template))

    def set_count_without_instances(group: FakeAutoScalingGroup, count: int) -> None:
        group.desired_capacity = count

    Stack._parse_template, Stack.has_template = parse_short_attributes, has_expanded_template
    FakeAutoScalingGroup.set_desired_capacity = set_count_without_instances


if __name__ == "__main__":
    _adapt_moto()
    eks = EksWithNodes(KubernetesProxy(Path(sys.argv[1])))
    resource_types = (
        _add_resource_type("AWS::EKS::Cluster", eks.create_cluster),
        _add_resource_type("AWS::EKS::Nodegroup", eks.create_node_group, eks.delete_node_group),
        _add_resource_type(
            "AWS::EKS::AccessEntry", eks.create_access_entry, eks.delete_access_entry
        ),
    )
    serve_mock_aws({REGION: eks}.__getitem__, eks.settle)
