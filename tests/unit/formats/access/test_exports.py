"""What each target exports for roles and OIDC, and what it leaves to the user."""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import Any

import pytest
import yaml

from advisor import api, presets
from advisor.catalog import bundled
from advisor.changes.update_behavior import get_update_behavior
from advisor.formats.aws.writing.access_entries import describe_creator_removal, list_access_entries
from advisor.formats.coverage import State
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.exporting.user_access import assess_oidc, get_oidc_login
from advisor.formats.kops.role_mappings import (
    build_identity_mappings,
)
from advisor.formats.writing import coverage_of, export
from advisor.model import paths
from tests.support.access_designs import (
    ADMINS,
    AUDITORS,
    DEVELOPERS,
    EKS_TARGETS,
    OIDC,
    ROLES,
    TARGETS,
    build_design,
    grant,
)
from tests.support.exported_folders import update_export_directory, write_export_directory
from tests.support.step_scripts import find_misnamed_steps, shellcheck

CONFIG_MAP = {"identity.eks_auth_mode": "CONFIG_MAP"}


def list_manual_notes(target: str, design: Any) -> dict[str, str]:
    return {
        each.path: each.note
        for each in coverage_of(target, design, bundled())
        if each.state is State.NOT_EXPRESSIBLE and each.path.startswith("identity.")
    }


def test_a_role_has_one_entry_with_a_policy_for_each_of_its_permissions() -> None:
    entries = list_access_entries(build_design("eksctl"))
    assert {e.arn: [(p.name, p.scope, p.namespaces) for p in e.policies] for e in entries} == {
        ADMINS: [("AmazonEKSClusterAdminPolicy", "cluster", ())],
        DEVELOPERS: [
            ("AmazonEKSAdminPolicy", "namespace", ("sandbox",)),
            ("AmazonEKSEditPolicy", "namespace", ("billing", "shop")),
        ],
        AUDITORS: [("AmazonEKSViewPolicy", "cluster", ())],
    }


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("target", EKS_TARGETS)
def test_config_map_mode_names_each_role_and_exports_none(target: str) -> None:
    design = build_design(target, ROLES[2:], CONFIG_MAP)
    notes = list_manual_notes(target, design)
    assert notes["identity.roles[0].arn"].startswith(
        f"give {DEVELOPERS} edit access to namespaces billing, shop in the aws-auth ConfigMap"
    )
    assert f"{AUDITORS} view access to the cluster" in notes["identity.roles[1].arn"]
    assert "cluster-access-policy" not in export(target, design, bundled()).text


@pytest.mark.parametrize("target", ["capa", "kubeadm", "cloudformation"])
def test_other_targets_name_each_answer_as_a_manual_step(target: str) -> None:
    design = paths.replace(presets.load("ha-kops"), OIDC | {"identity.roles": ROLES[1:2]})
    notes = list_manual_notes(target, design)
    assert f"{DEVELOPERS} admin access to namespace sandbox " in notes["identity.roles[0].arn"]
    assert "1234567890" in notes["identity.oidc.client_id"]


@pytest.mark.parametrize(
    ("changes", "note"),
    [
        ({}, "--group oidc:GROUP"),
        ({"groups_claim": None}, "--user oidc:USER"),
        ({"issuer_url": None}, "set identity.oidc.issuer_url, and"),
        ({"client_id": None}, "set identity.oidc.client_id, and"),
    ],
)
def test_oidc_names_the_bindings_or_what_is_missing(changes: dict[str, Any], note: str) -> None:
    settings = OIDC | {f"identity.oidc.{name}": value for name, value in changes.items()}
    assert note in assess_oidc(build_design("kops", [], settings), "here").note


def test_a_provider_is_exported_only_for_oidc_authentication() -> None:
    design = build_design("kops", [], OIDC | {"identity.authentication": "iam"})
    assert get_oidc_login(design) is None
    assert "to oidc" in list_manual_notes("kops", design)["identity.oidc.issuer_url"]
    assert not any("oidc" in p for p in list_manual_notes("kops", build_design("kops", [], OIDC)))


@pytest.mark.slow
@pytest.mark.parametrize("target", TARGETS)
def test_the_readme_has_the_bindings_of_oidc_users_as_a_step(target: str) -> None:
    exported = export(target, build_design(target, changes=OIDC), bundled())
    readme = list_files_with_readme(exported)[-1].text
    assert "create an RBAC binding for each group" in readme.partition("## Manual steps")[2]
    assert "No IAM role can log in" not in readme


@pytest.mark.parametrize(
    ("roles", "has_admin", "spares_roles"),
    [([], False, False), (ROLES[1:], False, True), (ROLES, True, True)],
)
def test_removing_the_creator_spares_a_listed_role(
    roles: Any, has_admin: bool, spares_roles: bool
) -> None:
    step = describe_creator_removal(list_access_entries(build_design("eksctl", roles)))
    assert ("use a listed admin role" in step, "keep its entry" in step) == (
        has_admin,
        spares_roles,
    )


def test_a_kops_mapping_has_no_path_and_all_groups_of_its_role() -> None:
    assert build_identity_mappings(build_design("kops", ROLES[1:3])) == [
        {
            "arn": "arn:aws:iam::111122223333:role/developers",
            "username": f"{DEVELOPERS}:{{{{SessionName}}}}",
            "groups": [
                "k8s-advisor:admin:sandbox",
                "k8s-advisor:edit:billing",
                "k8s-advisor:edit:shop",
            ],
        }
    ]


def test_kops_keeps_its_audit_log_beside_oidc_and_roles() -> None:
    design = build_design("kops", changes=OIDC | {"security.audit_log": True})
    spec = next(yaml.load_all(export("kops", design, bundled()).text, yaml.CSafeLoader))["spec"]
    server = spec["kubeAPIServer"]
    assert (server["oidcUsernamePrefix"], server["oidcGroupsPrefix"]) == ("oidc:", "oidc:")
    assert "auditLogPath" in server
    assert len(spec["authentication"]["aws"]["identityMappings"]) == 3


@pytest.mark.slow
def test_a_shorter_list_deletes_the_last_mappings(tmp_path: Path) -> None:
    for roles in (ROLES, ROLES[:1]):
        write_export_directory(export("kops", build_design("kops", roles), bundled()), tmp_path)
    script = (tmp_path / "apply/steps.sh").read_text()
    assert [f"Delete iam-identity-mapping-{n}" in script for n in range(3)] == [False, True, True]


def test_each_kops_cluster_has_its_own_kubeconfig_user() -> None:
    exported = export("kops", build_design("kops"), bundled())
    (note,) = (line for line in exported.header if "set-credentials" in line)
    cluster = note.partition("token,-i,")[2].split()[0]
    assert f"set-credentials {cluster}-iam " in note
    assert f"--user {cluster}-iam " in note


@pytest.mark.parametrize(("target", "changes"), [("capa", {}), ("eksctl", CONFIG_MAP)])
def test_a_manual_step_on_eks_names_the_groups_of_its_role(target: str, changes: Any) -> None:
    notes = list_manual_notes(target, build_design(target, ROLES[::2], changes))
    assert "k8s-advisor" not in notes["identity.roles[0].arn"]
    assert notes["identity.roles[1].arn"].endswith(
        "k8s-advisor:edit:billing, k8s-advisor:edit:shop"
    )


@pytest.mark.slow
@pytest.mark.parametrize("stays_admin", [True, False])
def test_terraform_gives_a_listed_creator_its_groups(stays_admin: bool) -> None:
    design = build_design("terraform", changes={"identity.creator_admin": stays_admin})
    commands = export("terraform", design, bundled()).commands
    assert sum(" set_access_groups " in line for line in commands) == (0 if stays_admin else 2)


@pytest.mark.long
def test_the_change_script_of_terraform_is_no_gap_in_its_folder(tmp_path: Path) -> None:
    write_export_directory(export("terraform", build_design("terraform"), bundled()), tmp_path)
    assert "other_kubernetes_groups" in (tmp_path / "apply/steps.sh").read_text()
    gaps = api.load(str(tmp_path)).design.origin.gaps
    assert "outside Terraform" not in str(gaps)


@pytest.mark.long
@pytest.mark.parametrize("target", TARGETS)
def test_the_change_steps_are_named_and_pass_shellcheck(target: str, tmp_path: Path) -> None:
    for roles, client in ((ROLES, "old"), ([grant(f"{AUDITORS}+=,.@2", "view")], "new")):
        design = build_design(target, roles, OIDC | {"identity.oidc.client_id": client})
        if target == "kops":
            design = paths.replace(design, {"identity.roles": [ROLES[0], *roles[-1:]]})
        update = update_export_directory(
            export(target, design, bundled()), tmp_path / "a", bundled()
        )
    assert find_misnamed_steps(update.export.folder_plan.procedure) == []
    assert (
        shellcheck(
            ["".join(path.read_text() for path in sorted(tmp_path.glob("a/apply/*")))], tmp_path
        )
        == ""
    )


@cache
def build_cluster(tool: str) -> Any:
    return build_design(tool, [], {"provisioner.tool": tool})


@pytest.mark.parametrize(
    ("tool", "before", "path", "behavior"),
    [
        ("terraform", {}, "identity.roles", "in place"),
        ("eksctl", CONFIG_MAP, "identity.roles", "manual"),
        ("capa", {}, "identity.roles", "manual"),
        ("kops", {"identity.authentication": "iam"}, "identity.roles", "in place"),
        ("kops", OIDC, "identity.roles", "rolls the machines"),
        ("kops", OIDC | {"identity.roles": ROLES[:1]}, "identity.roles", "in place"),
        ("kops", OIDC, "identity.oidc.client_id", "rolls the machines"),
        ("eksctl", OIDC, "identity.oidc.client_id", "in place"),
    ],
)
def test_how_a_change_is_applied(tool: str, before: Any, path: str, behavior: str) -> None:
    old = paths.replace(build_cluster(tool), before)
    new = paths.replace(old, {path: list(ROLES) if path == "identity.roles" else "other"})
    assert get_update_behavior(old, new, path).value == behavior


@pytest.mark.parametrize(
    ("authorization", "roles", "oidc", "is_named"),
    [
        ("always-allow", ROLES, {}, True),
        ("always-allow", [], OIDC, True),
        ("always-allow", ROLES[:1], {}, False),
        ("rbac", ROLES, OIDC, False),
    ],
)
def test_kops_without_rbac_says_that_every_user_is_an_admin(
    authorization: str, roles: Any, oidc: dict[str, str], is_named: bool
) -> None:
    design = build_design("kops", roles, oidc | {"identity.authorization": authorization})
    assert ("identity.authorization" in list_manual_notes("kops", design)) == is_named
