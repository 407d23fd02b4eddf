"""The real tools accept roles and OIDC, and the access that they set up is the listed one."""

from __future__ import annotations

import json
import time
from pathlib import Path
from typing import Any

import pytest
import yaml
from botocore import xform_name
from botocore.exceptions import ClientError

from advisor.catalog import bundled
from advisor.formats.aws.steps.cluster import build_variables
from advisor.formats.bundle.addon_files import SMOKE_OBJECTS
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.history import History
from advisor.formats.kops.role_mappings import build_identity_mappings
from advisor.formats.steps.blocks import list_pasted_lines
from advisor.formats.steps.lines import Command
from advisor.formats.steps.step import Procedure
from advisor.formats.terraform.planner.steps import ModuleState, plan_steps
from advisor.formats.writing import export
from advisor.model.design import Design
from tests.support import oracles
from tests.support.access_designs import (
    ACCOUNT,
    ADMINS,
    AUDITORS,
    DEVELOPERS,
    OIDC,
    ROLES,
    build_design,
    grant,
)
from tests.support.control_plane import run_control_plane
from tests.support.fake_tools.aws_cli import format_response, parse_command
from tests.support.fake_tools.call import ToolError
from tests.support.fake_tools.toolbox import Toolbox
from tests.support.mock_aws import connect_to_mock
from tests.support.opentofu import OpenTofu, run_opentofu
from tests.support.pasting import join_block
from tests.support.script_cluster.cluster import ScriptCluster

pytestmark = [pytest.mark.conformance, pytest.mark.long]

REGION = "eu-central-1"
PIPELINE = f"arn:aws:iam::{ACCOUNT}:role/pipeline"


@pytest.mark.needs("go")
@pytest.mark.parametrize("target", ["kops", "eksctl", "cloudformation"])
def test_the_tool_accepts_roles_and_oidc(target: str, tmp_path: Path) -> None:
    many = [grant(f"{PIPELINE}{number}", "view") for number in range(10)]
    exported = export(target, build_design(target, [*ROLES, *many], OIDC), bundled())
    verdict = getattr(oracles, target)({"access": exported}, tmp_path)["access"]
    assert verdict.accepted, verdict


def list_groups(target: str, design: Design) -> dict[str, list[str]]:
    """Return the groups of each role, as the target's own file has them."""
    if target == "kops":
        mappings = build_identity_mappings(design)
        return {each["username"].rpartition(":")[0]: each["groups"] for each in mappings}
    config = yaml.safe_load(export(target, design, bundled()).text)
    entries = config["accessConfig"]["accessEntries"]
    return {each["principalARN"]: each.get("kubernetesGroups", []) for each in entries}


class People:
    """The listed roles in a cluster, each with its groups."""

    def __init__(self, cluster: ScriptCluster, groups: dict[str, list[str]]) -> None:
        self._cluster, self._groups = cluster, groups

    def run(self, role: str, *arguments: str, piped: Any = None) -> str:
        """Return what kubectl prints, or its error."""
        user = [f"--as={role}", *(f"--as-group={group}" for group in self._groups[role])]
        try:
            return self._cluster.run_tool("kubectl", [*user, *arguments], json.dumps(piped))
        except ToolError as error:
            return str(error)

    def apply(self, role: str, namespace: str, manifest: Any) -> str:
        placed = manifest | {"metadata": {"name": "web", "namespace": namespace}}
        return self.run(role, "apply", "-f", "-", piped=placed)

    def may(self, role: str, verb: str, resource: str, namespace: str = "") -> bool:
        name, _, group = resource.partition(".")
        attributes = {"verb": verb, "group": group, "resource": name, "namespace": namespace}
        spec = {"groups": self._groups[role], "resourceAttributes": attributes}
        path = "/apis/authorization.k8s.io/v1/subjectaccessreviews"
        return self._cluster.api.request("POST", path, {"spec": spec})["status"]["allowed"]

    def wait_until(self, expected: bool, *request: str) -> None:
        """The aggregation of ClusterRoles takes several rounds."""
        deadline = time.monotonic() + 60
        while self.may(*request) != expected:
            assert time.monotonic() < deadline, request
            time.sleep(0.2)


GATEWAY_API = "gateway.networking.k8s.io"
ROUTE_PERMISSIONS = (
    (DEVELOPERS, "create", "targetgroupconfigurations.gateway.k8s.aws", True),
    (AUDITORS, "list", "targetgroupconfigurations.gateway.k8s.aws", True),
    (AUDITORS, "patch", "targetgroupconfigurations.gateway.k8s.aws", False),
    (DEVELOPERS, "create", "loadbalancerconfigurations.gateway.k8s.aws", False),
    (DEVELOPERS, "create", f"gateways.{GATEWAY_API}", False),
    (DEVELOPERS, "create", f"gatewayclasses.{GATEWAY_API}", False),
)


@pytest.mark.needs("etcd", "kube-apiserver", "kube-controller-manager", "kubectl", "go")
@pytest.mark.parametrize("target", ["kops", "eksctl"])
def test_the_listed_people_work_with_routes_under_pod_security(target: str, tmp_path: Path) -> None:
    """No access policy applies here, so the groups of an entry do all the work."""
    changes = {"load_balancing.kind": "alb", "load_balancing.ingress": "gateway-api-alb"}
    design = build_design(target, changes=changes | {"security.pod_security": "restricted"})
    with run_control_plane(
        controllers=["clusterrole-aggregation", "serviceaccount"], rbac=True
    ) as api:
        cluster = ScriptCluster(tmp_path, target, design, api)

        people = People(cluster, list_groups(target, design))
        billing = {"metadata": {"name": "billing", "labels": {"team": "billing"}}}
        existing = api.request("POST", "/api/v1/namespaces", billing)
        run = cluster.run("addons/install.sh", "access", "namespaces", "gateway-api-crds")
        assert run.code == 0, run.output
        assert "Namespace billing has no Pod Security label" in run.output
        assert "Namespace shop" not in run.output
        people.wait_until(True, DEVELOPERS, "get", f"httproutes.{GATEWAY_API}", "sandbox")
        people.wait_until(True, DEVELOPERS, "create", f"httproutes.{GATEWAY_API}", "sandbox")

        examples = yaml.safe_load_all((cluster.folder.path / SMOKE_OBJECTS).read_text())
        (route,) = (each for each in examples if each["kind"] == "HTTPRoute")
        route["spec"]["hostnames"] = ["web.example.com"]
        assert people.apply(DEVELOPERS, "shop", route).endswith("/web created\n")
        assert "forbidden" in people.apply(DEVELOPERS, "default", route)
        assert people.run(AUDITORS, "get", "httproutes", "-A", "-o", "name").endswith("/web\n")
        assert "forbidden" in people.apply(AUDITORS, "billing", route)
        for role, verb, resource, is_allowed in ROUTE_PERMISSIONS:
            assert people.may(role, verb, resource, "shop") == is_allowed, (role, verb, resource)

        # An admin's own manifest of the namespace does not take the label away.
        own = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}
        cluster.run_tool("kubectl", ["apply", "-f", "-"], json.dumps(own))
        container = {"name": "web", "image": "web", "securityContext": {"privileged": True}}
        pod = {"apiVersion": "v1", "kind": "Pod", "spec": {"containers": [container]}}
        assert 'violates PodSecurity "restricted' in people.apply(DEVELOPERS, "shop", pod)
        assert people.apply(DEVELOPERS, "billing", pod) == "pod/web created\n"

        cluster.run("addons/install.sh", "retired")
        cluster.export(build_design(target, ROLES[:1], changes))
        run = cluster.run("addons/install.sh", "retired")
        assert run.code == 0, run.output
        assert api.request("GET", "/api/v1/namespaces/billing") == existing
        assert api.request("GET", "/api/v1/namespaces/shop")["status"]["phase"] == "Active"
        assert "k8s-advisor" not in cluster.run_tool("kubectl", ["get", "rolebindings", "-A"])


@pytest.mark.needs("etcd", "kube-apiserver", "kube-controller-manager", "kubectl", "go")
def test_the_rbac_of_kops_grants_the_listed_permissions_and_no_more(tmp_path: Path) -> None:
    design = build_design("kops")
    with run_control_plane(controllers=["clusterrole-aggregation"], rbac=True) as api:
        cluster = ScriptCluster(tmp_path, "kops", design, api)
        people = People(cluster, list_groups("kops", design))
        run = cluster.run("addons/install.sh", "retired", "access")
        assert run.code == 0, run.output
        people.wait_until(True, AUDITORS, "list", "pods", "shop")
        people.wait_until(True, DEVELOPERS, "create", "pods", "shop")
        assert people.may(ADMINS, "delete", "nodes")
        assert not people.may(AUDITORS, "create", "pods", "shop")
        assert not people.may(AUDITORS, "get", "secrets", "shop")
        assert not people.may(DEVELOPERS, "list", "pods", "default")
        assert not people.may(DEVELOPERS, "list", "pods")

        cluster.export(build_design("kops", [ROLES[0], grant(DEVELOPERS, "edit", "billing")]))
        run = cluster.run("addons/install.sh", "retired", "access")
        assert run.code == 0, run.output
        people.wait_until(False, AUDITORS, "list", "pods", "shop")
        people.wait_until(False, DEVELOPERS, "create", "pods", "shop")
        assert people.may(DEVELOPERS, "create", "pods", "billing")
        assert api.request("GET", "/api/v1/namespaces/shop")["status"]["phase"] == "Active"


class Root:
    """The access blocks of a Terraform export, on a cluster that the auditors' role has created.

    The provider would wait for minutes after it has created a cluster itself.
    """

    def __init__(self, tofu: OpenTofu, folder: Path) -> None:
        self.tofu, self._folder, self._history = tofu, folder / "root", History()
        self._toolbox = Toolbox(folder / "bin")
        self._toolbox.tools |= {"aws": self._run_aws, "tofu": self._run_tofu}
        self._caller, self._variables = "", ()

    def apply(self, caller: str, roles: Any, *variables: str) -> Any:
        """Run the steps that apply the module."""
        design = build_design("terraform", roles)
        self._write_access_blocks(design)
        with connect_to_mock("sts", self.tofu.aws_url, REGION) as sts:
            session = sts.assume_role(RoleArn=caller, RoleSessionName="me")
        keys = [session["Credentials"][name] for name in ("AccessKeyId", "SecretAccessKey")]
        if not self._caller:
            self._create_cluster(keys)
        self._caller = session["AssumedRoleUser"]["Arn"]
        self.tofu.sign_in(*keys)
        state = ModuleState(ExportDraft(design, bundled()), REGION, replaces_nodes=False)
        steps = plan_steps(state, self._history).update
        self._history, self._variables = History(self._history.entries), variables
        lines = list_pasted_lines(Procedure(steps, variables=build_variables(design)))
        script = join_block(["tofu init", *(line for line in lines if isinstance(line, Command))])
        return self._toolbox.run(["bash", "-c", script], self._folder, {}, "")

    def _write_access_blocks(self, design: Any) -> None:
        files = {file.name: file.text for file in export("terraform", design, bundled()).apart}
        start = files["cluster.tf"].index('resource "aws_eks_access_entry" "admins"')
        blocks = files["cluster.tf"][start:].replace("aws_eks_cluster.", "data.aws_eks_cluster.")
        cluster = 'data "aws_eks_cluster" "this" {\n  name = var.cluster_name\n}\n'
        self._folder.mkdir(exist_ok=True)
        parts = (files["terraform.tf"], files["variables.tf"], cluster, blocks)
        (self._folder / "main.tf").write_text("\n".join(parts))

    def _create_cluster(self, keys: list[str]) -> None:
        url = self.tofu.aws_url
        with connect_to_mock("ec2", url, REGION) as ec2:
            subnets = [subnet["SubnetId"] for subnet in ec2.describe_subnets()["Subnets"]]
        with connect_to_mock("eks", url, REGION, *keys) as eks:
            eks.create_cluster(
                name="eks-standard",
                roleArn=PIPELINE,
                resourcesVpcConfig={"subnetIds": subnets},
                accessConfig={"authenticationMode": "API"},
            )
            with pytest.raises(eks.exceptions.ResourceInUseException):
                eks.create_access_entry(clusterName="eks-standard", principalArn=AUDITORS)

    def list_entries(self) -> dict[str, set[str]]:
        """Return the names of each principal's policies."""
        with connect_to_mock("eks", self.tofu.aws_url, REGION) as eks:
            cluster = {"clusterName": "eks-standard"}
            return {
                arn: {
                    policy["policyArn"].rpartition("/AmazonEKS")[2].removesuffix("Policy")
                    for policy in eks.list_associated_access_policies(**cluster, principalArn=arn)[
                        "associatedAccessPolicies"
                    ]
                }
                for arn in eks.list_access_entries(**cluster)["accessEntries"]
            }

    def describe_entry(self, role: str) -> dict[str, Any]:
        with connect_to_mock("eks", self.tofu.aws_url, REGION) as eks:
            found = eks.describe_access_entry(clusterName="eks-standard", principalArn=role)
        return {"kubernetesGroups": sorted(found["accessEntry"].get("kubernetesGroups", []))}

    def _run_aws(self, call: Any) -> str:
        if call.arguments[0] == "sts":
            return f"{self._caller}\n"
        command = parse_command(call.arguments)
        names = {xform_name(name, "-"): name for name in command.operation.input_shape.members}
        request = json.loads(command.get("cli-input-json", "{}"))
        request |= {names[key]: command.get(key) for key in command.options if key in names}
        if scope := request.get("accessScope"):
            kind, _, listed = scope.removeprefix("type=").partition(",namespaces=")
            request["accessScope"] = {
                "type": kind,
                "namespaces": listed.split(",") if listed else [],
            }
        with connect_to_mock("eks", self.tofu.aws_url, REGION) as eks:
            try:
                response = getattr(eks, xform_name(command.operation.name))(**request)
            except ClientError as error:
                raise ToolError(str(error), 254) from None
        return format_response(command, json.loads(json.dumps(response, default=str)))

    def _run_tofu(self, call: Any) -> str:
        length = 2 if call.arguments[0] == "state" else 1
        command, arguments = " ".join(call.arguments[:length]), call.arguments[length:]
        if command == "plan":
            passed = (f"{name.removeprefix('TF_VAR_')}={v}" for name, v in call.environment.items())
            arguments += [f"-var={each}" for each in (*passed, *self._variables)]
        done = self.tofu.run(self._folder, command, *arguments, check=False)
        if done.returncode:
            raise ToolError(done.stderr, done.returncode)
        return done.stdout


def expect_success(run: Any) -> None:
    assert run.code == 0, run.output


LISTED = {ADMINS: {"ClusterAdmin"}, DEVELOPERS: {"Admin", "Edit"}, AUDITORS: {"View"}}


@pytest.mark.needs("tofu")
def test_terraform_deploys_and_changes_with_a_listed_creator(tmp_path: Path) -> None:
    with run_opentofu() as tofu:
        root = Root(tofu, tmp_path)
        expect_success(root.apply(AUDITORS, ROLES))
        assert root.list_entries() == LISTED | {AUDITORS: {"ClusterAdmin", "View"}}
        entry = root.describe_entry(DEVELOPERS)
        assert (
            sorted(entry["kubernetesGroups"])
            == list_groups("kops", build_design("kops"))[DEVELOPERS]
        )
        with connect_to_mock("eks", tofu.aws_url, REGION) as eks:
            groups = ["on call", *entry["kubernetesGroups"]]
            eks.update_access_entry(
                clusterName="eks-standard", principalArn=DEVELOPERS, kubernetesGroups=groups
            )
        run = root.apply(ADMINS, ROLES[:2])
        expect_success(run)
        assert f'aws_eks_access_entry.admins["{DEVELOPERS}"] will be updated in-place' in run.output
        updated = root.describe_entry(DEVELOPERS)
        assert updated["kubernetesGroups"] == ["k8s-advisor:admin:sandbox", "on call"]
        expected = {ADMINS: {"ClusterAdmin"}, DEVELOPERS: {"Admin"}, AUDITORS: {"ClusterAdmin"}}
        assert root.list_entries() == expected


@pytest.mark.needs("tofu")
def test_terraform_adds_roles_to_a_running_cluster(tmp_path: Path) -> None:
    variable = f"admin_role_arns={json.dumps([ADMINS])}"
    with run_opentofu() as tofu:
        root = Root(tofu, tmp_path)
        expect_success(root.apply(AUDITORS, [], variable))
        expected = LISTED | {AUDITORS: {"ClusterAdmin", "View"}}
        for variables in ([variable], []):
            expect_success(root.apply(ADMINS, ROLES, *variables))
            assert root.list_entries() == expected
        run = root.apply(ADMINS, [*ROLES[1:], grant(PIPELINE, "admin")])
        assert "takes access from your role" in run.output
        assert root.list_entries() == expected
