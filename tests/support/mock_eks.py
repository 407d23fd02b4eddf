"""An in-memory EKS API: moto has no add-ons, access entries or Pod Identity associations.

It stores what it is sent, adds the defaults of EKS and rejects duplicates. Of the other requests
that EKS rejects, it rejects only version changes that skip a minor version or exceed the skew.
As in EKS, a request that is repeated with its ``clientRequestToken`` takes effect once.
"""

from __future__ import annotations

import json
from collections import defaultdict
from itertools import count
from typing import Any, Final, NamedTuple
from urllib.parse import unquote, urlsplit

from moto.core import DEFAULT_ACCOUNT_ID
from moto.ec2.models import ec2_backends
from moto.sts.models import sts_backends
from werkzeug.wrappers import Request, Response

Document = dict[str, Any]
UrlPath = tuple[str, ...]


class Collection(NamedTuple):
    """The JSON keys that the API uses for one kind of resource."""

    item_key: str
    list_key: str
    id_key: str
    lists_documents: bool = False


_COLLECTIONS: Final = {
    "clusters": Collection("cluster", "clusters", "name"),
    "node-groups": Collection("nodegroup", "nodegroups", "nodegroupName"),
    "addons": Collection("addon", "addons", "addonName"),
    "fargate-profiles": Collection("fargateProfile", "fargateProfileNames", "fargateProfileName"),
    "access-entries": Collection("accessEntry", "accessEntries", "principalArn"),
    "access-policies": Collection(
        "associatedAccessPolicy", "associatedAccessPolicies", "policyArn", lists_documents=True
    ),
    "pod-identity-associations": Collection(
        "association", "associations", "associationId", lists_documents=True
    ),
    "capabilities": Collection(
        "capability", "capabilities", "capabilityName", lists_documents=True
    ),
    "identity-provider-configs": Collection("config", "identityProviderConfigs", "name"),
}
_FINISHED_UPDATE: Final = {"update": {"id": "update-1", "status": "Successful"}}
_TIMESTAMPS: Final = dict.fromkeys(("createdAt", "modifiedAt", "associatedAt"), 1_767_225_600)
_NOT_STORED: Final = ("clientRequestToken", "force", "resolveConflicts")
_CLUSTER_ADMIN: Final = "arn:aws:eks::aws:cluster-access-policy/AmazonEKSClusterAdminPolicy"
_DEFAULT_VERSION: Final = "1.36"


class EksError(Exception):
    """An error response. Its arguments are the HTTP status, the AWS error code and a message."""


class MockEks:
    """The EKS API of one region. Subnets and launch templates come from moto's EC2."""

    def __init__(self, region: str) -> None:
        self._ec2 = ec2_backends[DEFAULT_ACCOUNT_ID][region]
        self._arn_prefix = f"arn:aws:eks:{region}:{DEFAULT_ACCOUNT_ID}"
        self._resources: dict[UrlPath, dict[str, Document]] = defaultdict(dict)
        self._ids = count(1)
        self._replies: dict[tuple[UrlPath, str], Document] = {}

    def respond(self, request: Request) -> Response:
        # Split before decoding: an ARN in the path contains encoded slashes.
        segments = urlsplit(request.environ["RAW_URI"]).path.strip("/").split("/")
        try:
            body = self._route_once(request, tuple(map(unquote, segments)))
            status, headers = 200, {}
        except EksError as error:
            status, code, *details = error.args
            body = {"message": ": ".join((code, request.path, *details))}
            headers = {"x-amzn-ErrorType": code}
        return Response(json.dumps(body), status, headers, mimetype="application/json")

    def _route_once(self, request: Request, path: UrlPath) -> Document:
        # An SDK sends a request again if the connection breaks before it has read the reply.
        token = json.loads(request.data or "{}").get("clientRequestToken")
        if token is None:
            return self._route(request, path)
        if (path, token) not in self._replies:
            self._replies[path, token] = self._route(request, path)
        return self._replies[path, token]

    def _route(self, request: Request, path: UrlPath) -> Document:
        sent = json.loads(request.data or "{}")
        body = {key: value for key, value in sent.items() if key not in _NOT_STORED}
        match request.method, path:
            case _, ("addons", "supported-versions"):
                return _describe_addon_versions(request)
            case _, ("tags", _) | (*_, "insights"):
                return {"insights": []}
            case "GET", (*_, "updates", _):
                return _FINISHED_UPDATE
            case "POST", (*_, "update" | "updates" | "update-config" | "update-version" as action):
                versioned = {
                    "updates": self._update_cluster_version,
                    "update-version": self._update_node_group_version,
                }
                return versioned.get(action, self._update)(path[:-1], body)
            case "POST", (*_, "access-entries", _):
                self._update(path, body)
                return {"accessEntry": self._find(path)}
            case "POST", (*_, kind) if kind in _COLLECTIONS:
                return {_COLLECTIONS[kind].item_key: self._create(path, body, _find_role(request))}
            case "GET", (*_, kind) if kind in _COLLECTIONS:
                keys, items = _COLLECTIONS[kind], self._resources[path]
                return {keys.list_key: list(items.values() if keys.lists_documents else items)}
            case "GET" | "DELETE", (*_, kind, name) if kind in _COLLECTIONS:
                resource = self._find(path)
                if request.method == "DELETE":
                    del self._resources[path[:-1]][name]
                    self._resources.pop((*path, "access-policies"), None)
                return {_COLLECTIONS[kind].item_key: resource}
        raise EksError(400, "UnknownOperationException")

    def _find(self, path: UrlPath) -> Document:
        try:
            return self._resources[path[:-1]][path[-1]]
        except KeyError:
            raise EksError(404, "ResourceNotFoundException") from None

    def _update(self, path: UrlPath, changes: Document) -> Document:
        resource = self._find(path)
        changes.pop("podIdentityAssociations", None)  # sent as documents, returned as ARNs
        for key, value in changes.items():
            resource[key] = resource.get(key, {}) | value if isinstance(value, dict) else value
        return _FINISHED_UPDATE

    def _update_cluster_version(self, path: UrlPath, changes: Document) -> Document:
        current, version = self._find(path)["version"], changes["version"]
        if _minor(version) != _minor(current) + 1:
            raise _invalid(
                f"Unsupported Kubernetes minor version update from {current} to {version}"
            )
        allowed_skew = 3 if _minor(version) >= 28 else 2
        for name, group in self._resources[(*path, "node-groups")].items():
            if _minor(version) - _minor(group["version"]) > allowed_skew:
                raise _invalid(f"Nodegroup {name} must be updated before the cluster version")
        return self._update(path, {"version": version})

    def _update_node_group_version(self, path: UrlPath, changes: Document) -> Document:
        group, cluster = self._find(path), self._find(path[:2])
        if group["amiType"] == "CUSTOM":
            if "version" in changes or "releaseVersion" in changes:
                raise _invalid("You cannot specify the Kubernetes version with a custom AMI")
            return self._update(path, changes)
        version = changes.setdefault("version", cluster["version"])
        if not _minor(group["version"]) <= _minor(version) <= _minor(cluster["version"]):
            raise _invalid(f"Nodegroup version {version} is older than now or ahead of the cluster")
        return self._update(path, {"releaseVersion": _release_version(version)} | changes)

    def _create(self, path: UrlPath, resource: Document, caller: str = "") -> Document:
        kind, _, id_key, _ = _COLLECTIONS[path[-1]]
        name = resource.setdefault(id_key, f"a-{next(self._ids):017}")
        if kind == "associatedAccessPolicy":
            self._find(path[:-1])
        elif name in self._resources[path]:
            raise EksError(409, "ResourceInUseException")
        resource |= {"status": "ACTIVE", **_TIMESTAMPS}
        if kind == "cluster":
            self._complete_cluster(resource)
            self._add_creator_entry(resource, caller)
        else:
            resource["clusterName"] = self._find(path[:2])["name"]
            resource[f"{kind}Arn"] = f"{self._arn_prefix}:{kind.lower()}/{path[1]}/{name}"
        if kind == "nodegroup":
            self._complete_node_group(resource, self._find(path[:2]))
        elif kind == "accessEntry":
            if resource.setdefault("type", "STANDARD") == "STANDARD":
                resource.setdefault("username", _generate_username(name))
        elif kind == "addon":
            resource.setdefault("addonVersion", _addon_version(self._find(path[:2])["version"]))
            self._create_addon_associations(resource)
        self._resources[path][name] = resource
        return resource

    def _add_creator_entry(self, cluster: Document, role: str) -> None:
        config = cluster.get("accessConfig", {})
        has_entries = config.get("authenticationMode", "CONFIG_MAP") != "CONFIG_MAP"
        if role and has_entries and config.get("bootstrapClusterCreatorAdminPermissions", True):
            entries = ("clusters", cluster["name"], "access-entries")
            self._resources[entries][role] = {
                "principalArn": role,
                "type": "STANDARD",
                "username": _generate_username(role),
            }
            policy = {"policyArn": _CLUSTER_ADMIN, "accessScope": {"type": "cluster"}}
            self._resources[(*entries, role, "access-policies")][_CLUSTER_ADMIN] = policy

    def _complete_cluster(self, cluster: Document) -> None:
        name, vpc = cluster["name"], cluster["resourcesVpcConfig"]
        vpc["vpcId"] = self._ec2.get_subnet(vpc["subnetIds"][0]).vpc_id
        group = self._ec2.create_security_group(f"eks-cluster-sg-{name}", "EKS", vpc["vpcId"])
        vpc["clusterSecurityGroupId"] = group.id
        vpc.setdefault("endpointPublicAccess", True)
        vpc.setdefault("endpointPrivateAccess", False)
        vpc.setdefault("publicAccessCidrs", ["0.0.0.0/0"] if vpc["endpointPublicAccess"] else [])
        cluster.setdefault("version", _DEFAULT_VERSION)
        cluster.setdefault("upgradePolicy", {"supportType": "EXTENDED"})
        network = cluster.setdefault("kubernetesNetworkConfig", {})
        if network.setdefault("ipFamily", "ipv4") == "ipv6":
            network.setdefault("serviceIpv6Cidr", "fd00::/108")
        else:
            network.setdefault("serviceIpv4Cidr", "172.20.0.0/16")
        cluster |= {
            "arn": f"{self._arn_prefix}:cluster/{name}",
            "endpoint": "https://eks.invalid",
            "platformVersion": "eks.1",
            "certificateAuthority": {"data": "Y2E="},
            "identity": {"oidc": {"issuer": f"https://oidc.eks.invalid/id/{name}"}},
        }

    def _complete_node_group(self, group: Document, cluster: Document) -> None:
        version = group.setdefault("version", cluster["version"])
        if _minor(version) > _minor(cluster["version"]):
            raise _invalid(f"Nodegroup version {version} is ahead of the cluster")
        group.setdefault("releaseVersion", _release_version(version))
        group.setdefault("capacityType", "ON_DEMAND")
        group.setdefault("updateConfig", {"maxUnavailable": 1})
        group["resources"] = {"autoScalingGroups": []}
        if template := group.get("launchTemplate"):
            stored = self._ec2.get_launch_template(template["id"])
            template["name"] = stored.name
            if stored.latest_version().data.get("ImageId"):
                group["amiType"] = "CUSTOM"
        group.setdefault("amiType", "AL2023_x86_64_STANDARD")

    def _create_addon_associations(self, addon: Document) -> None:
        path = ("clusters", addon["clusterName"], "pod-identity-associations")
        owner = {"namespace": "kube-system", "ownerArn": addon["addonArn"]}
        addon["podIdentityAssociations"] = [
            self._create(path, association | owner)["associationArn"]
            for association in addon.get("podIdentityAssociations", [])
        ]


def _find_role(request: Request) -> str:
    """Return the role whose session has signed a request; "" for the tests' usual IAM user."""
    key = request.headers["Authorization"].partition("Credential=")[2].partition("/")[0]
    sessions = (s for account in sts_backends.values() for s in account["aws"].assumed_roles)
    return next((session.role_arn for session in sessions if session.access_key_id == key), "")


def _describe_addon_versions(request: Request) -> Document:
    minor = request.args.get("kubernetesVersion", _DEFAULT_VERSION)
    version = {
        "addonVersion": _addon_version(minor),
        "compatibilities": [{"clusterVersion": minor, "defaultVersion": True}],
    }
    return {"addons": [{"addonName": request.args.get("addonName"), "addonVersions": [version]}]}


def _minor(version: str) -> int:
    return int(version.split(".")[1])


def _release_version(version: str) -> str:
    return f"{version}.0-20260101"


def _generate_username(principal: str) -> str:
    """Return the username that EKS gives an access entry without one."""
    if ":role/" not in principal:
        return principal
    account = principal.partition(":role/")[0].replace(":iam:", ":sts:")
    return f"{account}:assumed-role/{principal.rpartition('/')[2]}/{{{{SessionName}}}}"


def _addon_version(version: str) -> str:
    return f"v{version}.0-eksbuild.1"


def _invalid(message: str) -> EksError:
    return EksError(400, "InvalidParameterException", message)
