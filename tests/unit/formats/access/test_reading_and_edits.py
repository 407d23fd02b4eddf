"""Imports read roles and OIDC. What a design cannot hold stays in the files, and is named."""

from __future__ import annotations

import json
from typing import Any

import pytest
import yaml

from advisor.actions.editing.rewrite import OriginalFile
from advisor.catalog import bundled
from advisor.formats.edit_risks import list_edit_risks
from advisor.formats.editing.user_edits import rebase_edits, record_imported_values
from advisor.formats.import_result import ImportResult
from advisor.formats.importer import import_file
from advisor.formats.writing import export
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from tests.support.access_designs import (
    ADMINS,
    AUDITORS,
    DEVELOPERS,
    OIDC,
    TARGETS,
    build_design,
    grant,
)

POLICY = "arn:aws:eks::aws:cluster-access-policy/AmazonEKS{}Policy"
USER = "arn:aws:iam::111122223333:user/alice"
ISSUER = "https://login.example.com"


def read(text: str, name: str = "cluster.yaml") -> ImportResult:
    return import_file(text.encode(), name, catalog=bundled())


def list_roles(design: Design) -> list[dict[str, Any]]:
    return design.model_dump(mode="json")["identity"]["roles"]


def edit(text: str, target: str, changes: dict[str, Any]) -> str:
    file = OriginalFile(text, target, bundled())
    return file.edit_to_match(paths.replace(file.design, changes))


def policy(name: str, *namespaces: str) -> dict[str, Any]:
    scope = {"type": "namespace", "namespaces": namespaces} if namespaces else {"type": "cluster"}
    return {"policyARN": POLICY.format(name), "accessScope": scope}


def entry(arn: str, *policies: Any, **more: Any) -> dict[str, Any]:
    return {"principalARN": arn, "accessPolicies": policies, **more}


def write_eksctl(*entries: Any, **more: Any) -> str:
    config = {
        "apiVersion": "eksctl.io/v1alpha5",
        "kind": "ClusterConfig",
        "metadata": {"name": "billing", "region": "eu-west-1", "version": "1.36"},
        "accessConfig": {"authenticationMode": "API", "accessEntries": entries},
        "managedNodeGroups": [{"name": "general", "instanceType": "m7i.xlarge"}],
    }
    return yaml.safe_dump(json.loads(json.dumps(config | more)))


def write_cloudformation(*entries: Any, **resources: Any) -> str:
    subnets = ["subnet-0a", "subnet-0b"]
    cluster = {
        "Name": "billing",
        "Version": "1.36",
        "RoleArn": f"{AUDITORS}-cluster",
        "ResourcesVpcConfig": {"SubnetIds": subnets},
        "AccessConfig": {"AuthenticationMode": "API"},
    }
    nodes = {"ClusterName": {"Ref": "Eks"}, "NodeRole": f"{AUDITORS}-node", "Subnets": subnets}
    resources["Eks"] = {"Type": "AWS::EKS::Cluster", "Properties": cluster}
    resources["Nodes"] = {"Type": "AWS::EKS::Nodegroup", "Properties": nodes}
    for number, each in enumerate(entries):
        text = json.dumps(each | {"clusterName": {"Ref": "Eks"}}).replace("ARN", "Arn")
        properties = json.loads(text.replace("kubernetesUsername", "username"), object_hook=_title)
        resources[f"Entry{number}"] = {"Type": "AWS::EKS::AccessEntry", "Properties": properties}
    return yaml.safe_dump(json.loads(json.dumps({"Resources": resources})))


def _title(mapping: dict[str, Any]) -> dict[str, Any]:
    return {key[0].upper() + key[1:]: value for key, value in mapping.items()}


def write_module(*entries: Any, more: str = "") -> str:
    inputs = {
        f"e{number}": {
            "principal_arn": each["principalARN"],
            "type": each.get("type"),
            "user_name": each.get("kubernetesUsername"),
            "kubernetes_groups": each.get("kubernetesGroups"),
            "policy_associations": {
                f"p{n}": {"policy_arn": own["policyARN"], "access_scope": own["accessScope"]}
                for n, own in enumerate(each["accessPolicies"])
            },
        }
        for number, each in enumerate(entries)
    }
    return f"""module "eks" {{
  source = "terraform-aws-modules/eks/aws"
  version = "~> 21.0"
  name = "billing"
  access_entries = {json.dumps(inputs)}
  {more}
}}
"""


SOURCES = {"eksctl": write_eksctl, "cloudformation": write_cloudformation, "module": write_module}


@pytest.mark.slow(except_first=True)
@pytest.mark.long(except_first=True)
@pytest.mark.parametrize("target", TARGETS)
def test_an_export_reads_back_with_the_same_answers(target: str) -> None:
    design = build_design(target, changes=OIDC)
    exported = export(target, design, bundled())
    found = read(exported.text, exported.file).design
    for path in ("identity.roles", "identity.oidc", "identity.authentication"):
        assert paths.get(found, path) == paths.get(design, path)
        assert not is_assumed(found.origin.assumed, path)
    assert found.origin.other_access == ()
    plain = export(target, build_design(target, []), bundled())
    assert len(found.origin.gaps) == len(read(plain.text, plain.file).design.origin.gaps)


@pytest.mark.parametrize("source", SOURCES)
def test_entries_become_roles_or_are_named(source: str) -> None:
    text = SOURCES[source](
        entry(ADMINS, policy("ClusterAdmin"), policy("AdminView")),
        entry(DEVELOPERS, policy("Admin", "shop"), policy("Edit"), policy("View", "dev-*")),
        entry(AUDITORS, policy("Admin"), policy("ClusterAdmin", "shop"), kubernetesGroups=["ops"]),
        entry(USER, policy("View"), kubernetesUsername="alice"),
        entry(f"{AUDITORS}-nodes", policy("View"), type="EC2"),
    )
    design = read(text, "main.tf" if source == "module" else "cluster.yaml").design
    assert list_roles(design) == [
        grant(ADMINS, "admin"),
        grant(DEVELOPERS, "admin", "shop"),
        grant(DEVELOPERS, "edit"),
    ]
    assert set(design.origin.other_access) == {
        f"AmazonEKSAdminViewPolicy for {ADMINS}",
        f"AmazonEKSViewPolicy in dev-* for {DEVELOPERS}",
        f"AmazonEKSAdminPolicy for {AUDITORS}",
        f"AmazonEKSClusterAdminPolicy in shop for {AUDITORS}",
        f"the Kubernetes group ops for {AUDITORS}",
        f"AmazonEKSViewPolicy for {USER}",
        f"the Kubernetes username alice for {USER}",
    }
    assert not is_assumed(design.origin.assumed, "identity.roles")


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("source", "unknown"),
    [
        ("eksctl", entry("arn:aws:iam::${ACCOUNT_ID}:role/ops", policy("Edit"))),
        ("eksctl", entry("arn:aws:iam::111122223333:role/${ROLE}", policy("Edit"))),
        ("eksctl", entry("${ROLE_ARN}", policy("Edit"))),
        ("eksctl", entry(DEVELOPERS, policy("Edit", "${NAMESPACE}"))),
        ("eksctl", entry(DEVELOPERS, policy("Edit", "shop", "team-${TEAM}"))),
        ("cloudformation", entry({"Fn::ImportValue": "role"}, policy("Edit"))),
        ("cloudformation", entry(DEVELOPERS, policy("Edit", {"Fn::ImportValue": "namespace"}))),
        ("module", entry("${data.aws_iam_role.ops.arn}", policy("Edit"))),
        ("module", entry(DEVELOPERS, policy("${data.external.it.result.name}"))),
        ("module", entry(DEVELOPERS, kubernetesGroups="${data.external.it.result}")),
    ],
)
def test_an_unknown_entry_grants_nothing_and_is_named(source: str, unknown: Any) -> None:
    text = SOURCES[source](entry(AUDITORS, policy("View")), unknown)
    design = read(text, "main.tf" if source == "module" else "cluster.yaml").design
    assert list_roles(design) == [grant(AUDITORS, "view")]
    assert is_assumed(design.origin.assumed, "identity.roles")
    assert design.origin.other_access
    assert "0000" not in str(design.origin.other_access)


def test_a_policy_for_an_entry_from_elsewhere_is_read() -> None:
    association = f"""resource "aws_eks_access_policy_association" "creator" {{
  cluster_name = module.eks.cluster_name
  principal_arn = "{AUDITORS}"
  policy_arn = "{POLICY.format("View")}"
  access_scope {{ type = "cluster" }}
}}
"""
    text = write_module() + association
    assert list_roles(read(text, "main.tf").design) == [grant(AUDITORS, "view")]
    elsewhere = text.replace("module.eks.cluster_name", '"other"')
    assert list_roles(read(elsewhere, "main.tf").design) == []


def test_the_provider_of_the_module_is_read_as_far_as_it_is_known() -> None:
    settings = f'issuer_url = "{ISSUER}", client_id = data.external.it.id, groups_claim = "g"'
    provider = f'identity_providers = {{ a = {{ {settings}, username_prefix = "oidc:" }} }}'
    design = read(write_module(more=provider), "main.tf").design
    oidc = design.identity.oidc
    assert (design.identity.authentication, oidc.issuer_url, oidc.client_id) == (
        "oidc",
        ISSUER,
        None,
    )
    assert is_assumed(design.origin.assumed, "identity.oidc.client_id")
    client, groups = design.origin.other_access
    assert client.startswith("the OIDC client id (")
    assert groups == 'OIDC groups with the default prefix, where an export has "oidc:"'


@pytest.mark.long
@pytest.mark.parametrize("target", ["eksctl", "cloudformation"])
def test_an_edit_keeps_the_access_that_a_design_cannot_hold(target: str) -> None:
    text = SOURCES[target](
        entry(USER, policy("ClusterAdmin")),
        entry(ADMINS, policy("View"), policy("AdminView")),
        entry(DEVELOPERS, policy("Edit", "shop"), kubernetesGroups=["dev"]),
        entry(AUDITORS, policy("View")),
        entry(f"{AUDITORS}2", kubernetesGroups=["ops"]),
    )
    before = read(text).design
    changed = [
        grant(ADMINS, "admin"),
        grant(DEVELOPERS, "edit", "billing"),
        grant(f"{AUDITORS}2", "view"),
        grant(f"{AUDITORS}3", "view"),
    ]
    for roles in (changed, []):
        edited = edit(text, target, {"identity.roles": roles})
        after = read(edited).design
        assert (list_roles(after), after.origin.other_access) == (roles, before.origin.other_access)
        assert f"{AUDITORS}\n" not in edited
        assert edited.count(f"{AUDITORS}2") == 1


@pytest.mark.parametrize("source", SOURCES)
def test_only_the_groups_that_belong_to_a_policy_are_part_of_the_role(source: str) -> None:
    groups = ["k8s-advisor:edit:shop", "k8s-advisor:edit:billing"]
    text = SOURCES[source](entry(DEVELOPERS, policy("Edit", "shop"), kubernetesGroups=groups))
    design = read(text, "main.tf" if source == "module" else "cluster.yaml").design
    assert list_roles(design) == [grant(DEVELOPERS, "edit", "shop")]
    assert design.origin.other_access == (f"the Kubernetes group {groups[1]} for {DEVELOPERS}",)


def list_groups(text: str) -> dict[str, Any]:
    document = yaml.safe_load(text)
    if "Resources" not in document:
        entries = document["accessConfig"]["accessEntries"]
        return {each["principalARN"]: each.get("kubernetesGroups") for each in entries}
    entries = [each["Properties"] for each in document["Resources"].values()]
    return {e["PrincipalArn"]: e.get("KubernetesGroups") for e in entries if "PrincipalArn" in e}


@pytest.mark.slow
@pytest.mark.parametrize("target", ["eksctl", "cloudformation"])
def test_an_edit_sets_the_groups_of_the_roles_that_it_changes(target: str) -> None:
    text = SOURCES[target](
        entry(ADMINS, policy("View"), kubernetesGroups=["k8s-advisor:view"]),
        entry(DEVELOPERS, policy("Edit", "a"), kubernetesGroups=["k8s-advisor:edit:a", "dev"]),
        entry(AUDITORS, policy("View")),
        entry(f"{AUDITORS}2", kubernetesGroups=["ops"]),
        entry(f"{AUDITORS}4", policy("View"), kubernetesGroups=["k8s-advisor:view", "ops"]),
    )
    roles = [
        grant(ADMINS, "admin"),
        grant(DEVELOPERS, "edit", "b"),
        *(grant(f"{AUDITORS}{number}", "view") for number in ("", 2, 3)),
    ]
    assert list_groups(edit(text, target, {"identity.roles": roles})) == {
        ADMINS: [],
        DEVELOPERS: ["dev", "k8s-advisor:edit:b"],
        AUDITORS: None,
        f"{AUDITORS}2": ["ops", "k8s-advisor:view"],
        f"{AUDITORS}3": ["k8s-advisor:view"],
        f"{AUDITORS}4": ["ops"],
    }


@pytest.mark.slow
def test_an_edit_keeps_the_groups_that_a_template_computes() -> None:
    groups = {"Fn::Split": [",", "dev,ops"]}
    text = write_cloudformation(entry(DEVELOPERS, policy("View"), kubernetesGroups=groups))
    edited = edit(text, "cloudformation", {"identity.roles": [grant(DEVELOPERS, "edit")]})
    assert list_groups(edited) == {DEVELOPERS: groups}


@pytest.mark.slow
def test_a_changed_eksctl_provider_keeps_its_other_settings_and_gets_a_new_name() -> None:
    own = {"type": "oidc", "issuerURL": ISSUER, "usernamePrefix": "-", "requiredClaims": {"a": "b"}}
    text = write_eksctl(identityProviders=[own | {"name": "okta", "clientID": "old"}])
    assert read(text).design.origin.other_access == (
        'OIDC usernames with the prefix "-", where an export has "oidc:"',
        "the required claims of the OIDC provider",
    )
    edited = yaml.safe_load(edit(text, "eksctl", {"identity.oidc.client_id": "new"}))
    (provider,) = edited["identityProviders"]
    assert provider.pop("name").startswith("oidc-")
    assert provider == own | {"clientID": "new"}
    assert "identityProviders" not in edit(text, "eksctl", {"identity.authentication": "iam"})


@pytest.mark.long
def test_a_template_gets_a_provider_and_says_how_it_is_replaced() -> None:
    text = edit(write_cloudformation(), "cloudformation", OIDC)
    changed = edit(text, "cloudformation", {"identity.oidc.client_id": "new"})
    assert read(changed).design.identity.oidc.client_id == "new"
    assert "disassociate the old one first" in str(list_edit_risks("cloudformation", text, changed))
    with_role = edit(text, "cloudformation", {"identity.roles": [grant(AUDITORS, "view")]})
    assert "has an access entry already" in str(list_edit_risks("cloudformation", text, with_role))


def write_kops(*mappings: Any, changes: Any = None) -> str:
    exported = export("kops", build_design("kops", [], changes), bundled())
    cluster, *groups = yaml.load_all(exported.text, yaml.CSafeLoader)
    settings = {"backendMode": "CRD", "identityMappings": list(mappings)}
    cluster["spec"]["authentication"] = {"aws": settings}
    return yaml.dump_all([cluster, *groups], Dumper=yaml.CSafeDumper)


def mapping(arn: str, *groups: str) -> dict[str, Any]:
    return {"arn": arn, "username": "someone", "groups": list(groups)}


MAPPINGS = (
    mapping(USER, "system:masters"),
    mapping(DEVELOPERS, "system:masters"),  # no session has a path
    mapping(AUDITORS, "system:masters", "ops"),
    mapping(f"{AUDITORS}2", "k8s-advisor:view", "k8s-advisor:view:shop", "k8s-advisor:root"),
    mapping(f"{AUDITORS}3", "k8s-advisor:edit:shop"),
)


def test_identity_mappings_become_roles_or_are_named() -> None:
    design = read(write_kops(*MAPPINGS)).design
    assert list_roles(design) == [
        grant(AUDITORS, "admin"),
        grant(f"{AUDITORS}3", "edit", "shop"),
        grant(f"{AUDITORS}2", "view"),
    ]
    assert design.origin.other_access == (
        f"the identity mapping for {USER}",
        f"the identity mapping for {DEVELOPERS}",
        f"the Kubernetes group ops for {AUDITORS}",
        f"the Kubernetes group k8s-advisor:root for {AUDITORS}2",
    )


@pytest.mark.long
@pytest.mark.parametrize("changes", [None, OIDC], ids=["iam", "oidc"])
def test_a_kops_edit_takes_system_masters_away_and_keeps_other_mappings(changes: Any) -> None:
    text = write_kops(*MAPPINGS, changes=changes)
    others = read(text).design.origin.other_access
    for roles in ([grant(ADMINS, "admin"), grant(AUDITORS, "view")], []):
        edited = edit(text, "kops", {"identity.roles": roles})
        after = read(edited).design
        assert (list_roles(after), after.origin.other_access) == (roles, others)
        assert f"{AUDITORS}3" not in edited


@pytest.mark.parametrize("has_baseline", [True, False])
@pytest.mark.parametrize("added", [[], [grant(ADMINS, "admin")]], ids=["unedited", "added"])
def test_an_import_of_an_earlier_release_keeps_the_roles_of_its_file(
    has_baseline: bool, added: Any
) -> None:
    provider = {"name": "a", "type": "oidc", "issuerURL": ISSUER, "clientID": "k"}
    text = write_eksctl(entry(AUDITORS, policy("View")), identityProviders=[provider])
    current = read(text)
    stored = paths.replace(current.design, {"identity.roles": [], "identity.oidc": {}})
    stored = record_imported_values(stored, stored) if has_baseline else stored
    rebased = rebase_edits(paths.replace(stored, {"identity.roles": added}), current, text).design
    assert list_roles(rebased) == [*added, grant(AUDITORS, "view")]
    assert rebased.identity.oidc == current.design.identity.oidc


def test_a_role_that_the_user_removed_does_not_come_back() -> None:
    text = write_eksctl(entry(AUDITORS, policy("View")), entry(ADMINS, policy("View")))
    current = read(text)
    roles = [grant(AUDITORS, "edit")]
    stored = record_imported_values(current.design, current.design)
    edited = paths.replace(stored, {"identity.roles": roles})
    assert list_roles(rebase_edits(edited, current, text).design) == roles
