"""No front end removes the last admin, and each says who loses access."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from advisor.catalog import bundled
from advisor.changes import list_losses
from advisor.changes.guards.access import require_remaining_admin
from advisor.errors import LastAdminError
from advisor.model import paths
from advisor.model.derived_fields import update_origin
from advisor.model.documents.baseline import record_baseline
from advisor.model.documents.document import read_design, write_design
from tests.cli import conftest as cli
from tests.support.access_designs import ADMINS, AUDITORS, OIDC, ROLES, build_design, grant
from tests.unit.formats.access.test_reading_and_edits import USER, entry, policy, write_eksctl

home, run = cli.home, cli.run
ADMIN, VIEWER = ROLES[:1], ROLES[3:]


def list_labels(before: Any, after: Any) -> set[str]:
    return {loss.label for loss in list_losses(before, after, bundled(), running=True)}


@pytest.mark.parametrize(
    ("target", "roles", "creator", "is_rejected"),
    [
        pytest.param("eksctl", (ADMIN, []), (False, False), True, id="removed"),
        pytest.param("eksctl", (ADMIN, ROLES[1:]), (False, False), True, id="namespace admin"),
        pytest.param(
            "eksctl", (ADMIN, [grant(AUDITORS, "admin")]), (False, False), False, id="other"
        ),
        pytest.param("eksctl", (ADMIN, []), (True, True), False, id="creator stays"),
        pytest.param("eksctl", (ADMIN, []), (True, False), True, id="creator goes too"),
        pytest.param("eksctl", (ADMIN, []), (False, True), True, id="creator was deleted"),
        pytest.param("eksctl", (VIEWER, VIEWER), (True, False), True, id="only viewers remain"),
        pytest.param("eksctl", (VIEWER, VIEWER), (False, False), False, id="never listed"),
        pytest.param("eksctl", (VIEWER, ADMIN), (True, False), False, id="handed over"),
        pytest.param("eksctl", ([], []), (True, False), False, id="manual step"),
        pytest.param("kops", (ADMIN, VIEWER), (True, True), True, id="kops has no creator"),
        pytest.param("kops", (VIEWER, []), (True, False), False, id="kops without admins"),
    ],
)
def test_the_last_admin_stays(target: str, roles: Any, creator: Any, is_rejected: bool) -> None:
    before, after = (
        build_design(target, listed, {"identity.creator_admin": stays})
        for listed, stays in zip(roles, creator, strict=True)
    )
    assert ("removes the last admin" in list_labels(before, after)) == is_rejected


def test_a_creator_that_is_only_assumed_is_no_admin() -> None:
    before = update_origin(build_design("eksctl"), assumed={"identity.creator_admin": None})
    with pytest.raises(LastAdminError, match="AWSReservedSSO_Admin") as raised:
        require_remaining_admin(before, paths.replace(before, {"identity.roles": []}))
    assert "set identity.creator_admin to true" in raised.value.hint


def test_roles_that_had_no_entries_or_another_cluster_are_no_admins() -> None:
    settings = {"identity.eks_auth_mode": "CONFIG_MAP", "identity.creator_admin": False}
    before = build_design("eksctl", ROLES, settings)
    assert "removes the last admin" not in list_labels(before, build_design("eksctl", [], settings))
    assert "needs access entries" not in list_labels(before, before)
    assert "needs access entries" in list_labels(before, build_design("eksctl"))
    assert "needs access entries" not in list_labels(before, build_design("eksctl", []))
    other = list_labels(build_design("eksctl"), build_design("kops", []))
    assert "removes the last admin" not in other


@pytest.mark.parametrize(
    ("before", "after", "is_lost"),
    [
        (("edit", "a"), [("edit", "a", "b")], False),
        (("edit", "a"), [("admin",)], False),
        (("view", "a", "b"), [("view", "a"), ("edit", "b")], False),
        (("edit", "a", "b"), [("edit", "a")], True),
        (("edit",), [("admin", "a")], True),
        (("edit",), [("view",)], True),
        (("view",), [], True),
    ],
)
def test_less_access_is_a_loss(before: Any, after: Any, is_lost: bool) -> None:
    old = build_design("eksctl", [*ADMIN, grant(AUDITORS, *before)])
    new = build_design("eksctl", [*ADMIN, *(grant(AUDITORS, *each) for each in after)])
    assert list_labels(old, new) == ({"removes access"} if is_lost else set())


@pytest.mark.parametrize(
    ("before", "changes", "is_lost"),
    [
        (OIDC, {"identity.oidc.client_id": "other"}, True),
        (OIDC, {"identity.authentication": "iam"}, True),
        (OIDC, {"title": "Other"}, False),
        ({"identity.authentication": "oidc"}, OIDC, False),
        (OIDC | {"identity.authentication": "iam"}, OIDC, False),
    ],
)
def test_changing_the_provider_is_a_loss(before: Any, changes: Any, is_lost: bool) -> None:
    old = build_design("eksctl", [], before)
    assert ("ends OIDC logins" in list_labels(old, paths.replace(old, changes))) == is_lost


@pytest.mark.long
def test_a_folder_whose_design_lost_its_admin_is_not_exported(run: Any, tmp_path: Path) -> None:
    source, folder = tmp_path / "design.yaml", tmp_path / "out"
    source.write_text(
        write_design(build_design("eksctl", ADMIN, {"identity.creator_admin": False}))
    )
    assert run("export", "terraform", str(source), "-o", str(folder)).code == 0
    (design,) = (file for file in folder.glob("*.yaml") if "permissions: admin" in file.read_text())
    design.write_text(design.read_text().replace("permissions: admin", "permissions: view"))
    before = (folder / "cluster.tf").read_text()
    result = run("export", "terraform", str(folder), "-o", str(folder), "--force")
    assert "Cannot remove the last cluster admin" in result.err
    assert (folder / "cluster.tf").read_text() == before


@pytest.mark.slow
def test_an_import_is_converted_with_its_roles_and_keeps_its_admin(
    run: Any, tmp_path: Path
) -> None:
    source, folder = tmp_path / "cluster.yaml", tmp_path / "out"
    text = write_eksctl(entry(ADMINS, policy("ClusterAdmin")), entry(USER, policy("View")))
    source.write_text(text)
    run("import", str(source), "--name", "billing")
    result = run("export", "terraform", "billing", "-o", str(folder))
    assert ADMINS in (folder / "cluster.tf").read_text()
    assert USER in result.out + result.err
    assert USER in (folder / "README.md").read_text()

    assert run("ask", "billing", "--answer", f"roles=view {ADMINS}", "--no-input").code == 0
    for output in (source, tmp_path / "other.yaml"):
        result = run("export", "eksctl", "billing", "-o", str(output))
        assert "Cannot remove the last cluster admin" in result.err
    assert source.read_text() == text


@pytest.mark.slow
@pytest.mark.parametrize("was_read", [True, False])
def test_a_conversion_names_the_roles_that_an_earlier_release_did_not_read(
    run: Any, tmp_path: Path, was_read: bool
) -> None:
    source, saved = tmp_path / "cluster.yaml", tmp_path / "design.yaml"
    source.write_text(write_eksctl(entry(ADMINS, policy("ClusterAdmin"))))
    run("import", str(source), "-o", str(saved))
    if not was_read:
        design = read_design(saved.read_text(), saved.name)
        saved.write_text(
            write_design(record_baseline(paths.replace(design, {"identity.roles": []})))
        )
    converted, edited = (run("export", each, str(saved)) for each in ("cloudformation", "eksctl"))
    assert (ADMINS in converted.out) == was_read
    assert ("import the file again" in " ".join(converted.err.split())) != was_read
    assert ADMINS in edited.out
    assert "leaves out" not in edited.err
