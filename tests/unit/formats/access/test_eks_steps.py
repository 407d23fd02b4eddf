"""The commands of an export give each listed role its access, whoever runs them."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from advisor.catalog import bundled
from advisor.formats.exporting.change_steps import get_own_files
from advisor.formats.exporting.history import History
from advisor.formats.exporting.user_access import get_oidc_login
from advisor.formats.importer import import_file
from advisor.formats.steps.blocks import list_pasted_lines
from advisor.formats.steps.lines import Command
from advisor.formats.steps.step import Procedure
from advisor.formats.writing import export
from advisor.model.sections.company import RoleAccess
from tests.support.access_designs import (
    ADMINS,
    AUDITORS,
    DEVELOPERS,
    OIDC,
    ROLES,
    build_design,
    grant,
)
from tests.support.fake_tools.access_account import CLUSTER_ADMIN, FakeAccessAccount
from tests.support.fake_tools.toolbox import ScriptRun, Toolbox

pytestmark = pytest.mark.slow

PIPELINE = "arn:aws:iam::111122223333:role/pipeline"
ADMIN, VIEW = {CLUSTER_ADMIN: []}, {"AmazonEKSViewPolicy": []}
DEVELOP = {"AmazonEKSAdminPolicy": ["sandbox"], "AmazonEKSEditPolicy": ["billing", "shop"]}
LISTED = {ADMINS: ADMIN, DEVELOPERS: DEVELOP, AUDITORS: VIEW}
GROUPS = {
    DEVELOPERS: ["k8s-advisor:admin:sandbox", "k8s-advisor:edit:billing", "k8s-advisor:edit:shop"],
    AUDITORS: ["k8s-advisor:view"],
}
SIMPLE = {"security.secrets_encryption": False, "control_plane.deletion_protection": False}


class Cluster:
    """A folder that is exported again and again, and the account that it is applied to."""

    def __init__(self, folder: Path, target: str) -> None:
        self.account = FakeAccessAccount(PIPELINE)
        self._folder, self._target, self._history = folder, target, History()
        self._toolbox = Toolbox(folder / "bin")
        self._toolbox.tools |= {"aws": self.account, "eksctl": self.account.run_eksctl}

    def create(self, caller: str, roles: Any, changes: Any = None, parameter: str = "") -> None:
        commands = self._export(roles, changes)[0]
        if parameter:
            commands = [c.replace("-overrides ", f"-overrides {parameter} ") for c in commands]
        run = self._run(caller, commands)
        assert run.code == 0, run.output

    def try_change(self, caller: str, roles: Any, changes: Any = None) -> ScriptRun:
        return self._run(caller, self._export(roles, changes)[1])

    def change(self, caller: str, roles: Any, changes: Any = None) -> str:
        run = self.try_change(caller, roles, changes)
        assert run.code == 0, run.output
        return run.output

    def _export(self, roles: Any, changes: Any) -> tuple[list[str], list[str]]:
        design = build_design(self._target, roles, SIMPLE | (changes or {}))
        exported = export(self._target, design, bundled())
        (self._folder / exported.file).write_text(exported.text)
        plan = exported.plan_change(get_own_files(exported), self._history)
        self._history = History(self._history.entries, design)
        procedure = Procedure([*plan.apply, *plan.clean_up], (), plan.variables, plan.environment)
        steps = [line for line in list_pasted_lines(procedure) if isinstance(line, Command)]
        return [c for c in exported.file_steps if isinstance(c, Command)], steps

    def _run(self, caller: str, commands: list[str]) -> ScriptRun:
        self.account.caller = caller
        script = "set -u\n" + "\n".join(f"{{ {command}; }} || exit 1" for command in commands)
        return self._toolbox.run(["bash", "-c", script], self._folder, {"BUCKET": "b"}, "")


@pytest.fixture(params=["cloudformation", "eksctl"])
def cluster(request: pytest.FixtureRequest, tmp_path: Path) -> Cluster:
    return Cluster(tmp_path, request.param)


@pytest.mark.parametrize("creator", [PIPELINE, ADMINS, DEVELOPERS])
def test_the_creator_may_be_any_role(cluster: Cluster, creator: str) -> None:
    cluster.create(creator, ROLES)
    assert cluster.account.entries == LISTED | {creator: ADMIN}


def test_a_creator_that_will_be_no_admin_gets_its_listed_access(cluster: Cluster) -> None:
    cluster.create(DEVELOPERS, ROLES, {"identity.creator_admin": False})
    assert cluster.account.entries == LISTED | {DEVELOPERS: ADMIN | DEVELOP}
    assert cluster.account.list_groups() == GROUPS


@pytest.mark.parametrize("creator", [PIPELINE, DEVELOPERS])
def test_an_entry_keeps_its_other_groups_and_its_username(cluster: Cluster, creator: str) -> None:
    cluster.create(creator, ROLES)
    cluster.account.groups[DEVELOPERS].insert(0, "on call")
    cluster.account.usernames[DEVELOPERS] = "dev"
    for role, groups in (
        (grant(DEVELOPERS, "view", "shop"), ["on call", "k8s-advisor:view:shop"]),
        (grant(DEVELOPERS, "admin"), ["on call"]),
    ):
        cluster.change(ADMINS, [ROLES[0], role])
        assert cluster.account.list_groups() == {DEVELOPERS: groups}
        assert cluster.account.usernames[DEVELOPERS] == "dev"


@pytest.mark.long
def test_new_tags_keep_the_other_groups_of_an_entry_in_a_stack(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path, "cloudformation")
    cluster.create(PIPELINE, ROLES)
    cluster.account.groups[AUDITORS].insert(0, "ops")
    cluster.change(ADMINS, ROLES, {"account.tags": {"team": "shop"}})
    assert cluster.account.list_groups() == GROUPS | {AUDITORS: ["ops", "k8s-advisor:view"]}


def test_the_entries_of_an_earlier_release_gain_their_groups(
    cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    with monkeypatch.context() as earlier:
        earlier.setattr(RoleAccess, "list_groups", lambda *_, **__: {})
        cluster.create(PIPELINE, ROLES)
    assert cluster.account.list_groups() == {}
    cluster.account.groups[AUDITORS] = ["ops"]
    cluster.account.usernames[AUDITORS] = "lost with a new entry"
    for _ in range(2):
        cluster.change(ADMINS, ROLES)
        assert cluster.account.list_groups() == GROUPS | {AUDITORS: ["ops", "k8s-advisor:view"]}
    assert cluster.account.usernames[AUDITORS] == "lost with a new entry"
    assert cluster.account.entries == LISTED | {PIPELINE: ADMIN}


def test_another_role_adds_changes_and_removes_roles(cluster: Cluster) -> None:
    cluster.create(AUDITORS, [])
    cluster.change(PIPELINE, [*ROLES, grant(PIPELINE, "admin")])
    assert cluster.account.entries == LISTED | {AUDITORS: ADMIN | VIEW, PIPELINE: ADMIN}
    assert cluster.account.list_groups() == GROUPS

    roles = [ROLES[0], grant(DEVELOPERS, "edit", "shop"), grant(PIPELINE, "view")]
    expected = {
        ADMINS: ADMIN,
        DEVELOPERS: {"AmazonEKSEditPolicy": ["shop"]},
        PIPELINE: VIEW,
        AUDITORS: ADMIN,
    }
    for _ in range(2):
        assert "Warning" not in cluster.change(ADMINS, roles)
        assert cluster.account.entries == expected

    cluster.change(ADMINS, ROLES[:1])
    assert cluster.account.entries == {ADMINS: ADMIN, AUDITORS: ADMIN}
    assert cluster.account.list_groups() == {}


@pytest.mark.long
def test_the_creator_keeps_its_entry_when_it_is_no_longer_listed(cluster: Cluster) -> None:
    cluster.create(ADMINS, ROLES)
    assert f"Warning: {ADMINS} is still a cluster admin" in cluster.change(ADMINS, [])
    assert cluster.account.entries == {ADMINS: ADMIN}


@pytest.mark.parametrize("remaining", [[], [grant(ADMINS, "view")]], ids=["removed", "demoted"])
def test_a_role_cannot_take_its_own_access(cluster: Cluster, remaining: Any) -> None:
    cluster.create(PIPELINE, ROLES)
    run = cluster.try_change(ADMINS, remaining)
    assert (run.code, cluster.account.entries) == (1, LISTED | {PIPELINE: ADMIN})
    assert f"takes access from your role, {ADMINS}" in run.output


def test_the_last_admin_stays_if_the_creator_has_lost_its_entry(cluster: Cluster) -> None:
    cluster.create(PIPELINE, ROLES)
    del cluster.account.entries[PIPELINE]
    run = cluster.try_change(PIPELINE, ROLES[1:])
    assert (run.code, cluster.account.entries) == (1, LISTED)
    assert "No cluster admin would remain" in run.output


def test_the_provider_is_added_replaced_and_removed(cluster: Cluster) -> None:
    cluster.create(PIPELINE, [])
    for changes in (OIDC, OIDC | {"identity.oidc.client_id": "other"}, OIDC, OIDC):
        cluster.change(PIPELINE, [], changes)
        login = get_oidc_login(build_design("eksctl", [], changes))
        assert cluster.account.providers == [login.name]
    cluster.change(PIPELINE, [])
    assert cluster.account.providers == []


@pytest.mark.parametrize("creator", [PIPELINE, AUDITORS])
def test_the_admin_parameter_may_name_a_listed_role(tmp_path: Path, creator: str) -> None:
    cluster = Cluster(tmp_path, "cloudformation")
    cluster.create(creator, ROLES, parameter=f"AdminRoleArn={AUDITORS}")
    assert cluster.account.entries == LISTED | {creator: ADMIN, AUDITORS: ADMIN}


@pytest.mark.long
def test_the_role_of_the_admin_parameter_is_listed_later(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path, "cloudformation")
    cluster.create(PIPELINE, [], parameter=f"AdminRoleArn={ADMINS}")
    cluster.change(ADMINS, ROLES)
    assert cluster.account.entries == LISTED | {PIPELINE: ADMIN}


def test_a_listed_role_creates_the_stack_after_a_failed_change_set(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path, "cloudformation")
    cluster.account.has_failed_change_set = True
    cluster.create(ADMINS, ROLES)
    assert cluster.account.entries == LISTED


def test_another_listed_role_repeats_the_first_deployment(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path, "cloudformation")
    many = [grant(f"{PIPELINE}{number}", "view") for number in range(10)]
    for caller in (AUDITORS, ADMINS):
        cluster.create(caller, [*ROLES, *many])
    viewers = {role["arn"]: VIEW for role in many}
    assert cluster.account.entries == LISTED | viewers | {AUDITORS: ADMIN}


@pytest.mark.long
@pytest.mark.parametrize("flag", ["true", "false", "true # not: false"])
def test_the_creator_of_an_imported_config_gets_one_entry(tmp_path: Path, flag: str) -> None:
    key = "bootstrapClusterCreatorAdminPermissions"
    text = export("eksctl", build_design("eksctl", ROLES, SIMPLE), bundled()).text
    text = text.replace(f"{key}: true", f"# {key}: false\n  {key}: {flag}")
    design = import_file(text.encode(), "cluster.yaml", catalog=bundled()).design
    exported, cluster = export("eksctl", design, bundled()), Cluster(tmp_path, "eksctl")
    (tmp_path / exported.file).write_text(text)
    run = cluster._run(ADMINS, [c for c in exported.file_steps if isinstance(c, Command)])
    assert run.code == 0, run.output
    assert cluster.account.entries == LISTED
