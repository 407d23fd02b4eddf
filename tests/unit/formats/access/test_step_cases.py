"""Which commands a change of roles needs, and which entries a template then has."""

from __future__ import annotations

import shutil
import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
import yaml

from advisor.catalog import bundled
from advisor.formats.aws.steps.access import AccessChange, grant_creator_access
from advisor.formats.aws.steps.cluster import build_variables
from advisor.formats.aws.writing.access_entries import list_access_entries
from advisor.formats.aws.writing.stacks.logical_ids import get_entry_logical_id, get_entry_parameter
from advisor.formats.aws.writing.stacks.steps import Stack
from advisor.formats.cloudformation.access_edits import align_entries, identify_access_resources
from advisor.formats.cloudformation.eks.access import (
    build_access_conditions,
    build_access_resources,
)
from advisor.formats.cloudformation.eks.cluster import build_admin_access_entry
from advisor.formats.cloudformation.planner.access import plan_access_update
from advisor.formats.cloudformation.reading.reader import run_template_import
from advisor.formats.eksctl import WRITTEN_FOR
from advisor.formats.eksctl.access import build_access_entries
from advisor.formats.eksctl.access_edits import align_access
from advisor.formats.eksctl.draft import EksctlExportContext
from advisor.formats.eksctl.planner.access import AccessPlanner
from advisor.formats.eksctl.planner.running_cluster import ConfigFile
from advisor.formats.eksctl.planner.state import ClusterState
from advisor.formats.exporting.comments import strip_comments
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.history import History
from advisor.formats.kops.access_edits import align_mappings
from advisor.formats.steps.blocks import list_pasted_lines
from advisor.formats.steps.calls import call_program
from advisor.formats.steps.step import Procedure, Step
from advisor.formats.terraform.planner.access import look_up_other_access
from advisor.formats.terraform.planner.folder import plan_change
from advisor.model.design import Design
from tests.support.access_designs import ADMINS, AUDITORS, OIDC, build_design, grant
from tests.support.fake_tools.access_account import FakeAccessAccount, select_entries
from tests.support.fake_tools.toolbox import Toolbox
from tests.unit.formats.access.test_reading_and_edits import (
    entry,
    policy,
    read,
    write_cloudformation,
    write_module,
)

ADMIN, VIEW = [grant(AUDITORS, "admin")], [grant(AUDITORS, "view")]
CHECK = "Check that you and an admin keep access"
CREATE, DELETE = (f"{verb} the access entry of auditors" for verb in ("Create", "Delete"))
GRANT, PROMOTE = (f"Grant AmazonEKS{name}Policy to auditors" for name in ("View", "ClusterAdmin"))
REVOKE, DEMOTE = (f"Remove AmazonEKS{n}Policy from auditors" for n in ("View", "ClusterAdmin"))
SAVE, GROUPS = "Save the Kubernetes groups", "Set the Kubernetes groups of auditors"
UNGROUP = "Remove auditors from its Kubernetes groups"


def build_resources(design: Design) -> dict[str, Any]:
    own = build_access_resources(ExportDraft(design, bundled()))
    return strip_comments(build_admin_access_entry() | own)


def plan_eksctl(design: Design, history: History, entries: Any = None) -> list[Step]:
    config = {"accessConfig": {"accessEntries": entries or build_access_entries(design)}}
    draft = EksctlExportContext(design, bundled(), WRITTEN_FOR)
    planner = AccessPlanner(ClusterState(draft, [ConfigFile("cluster.yaml", config)], {}), history)
    return [*planner.check_lockout(), *planner.grant_access(), *planner.remove_access()]


def plan_stack(design: Design, history: History) -> list[Step]:
    template = {"Resources": build_resources(design)}
    update = plan_access_update(design, template, Stack("it"), history)
    execution = [Step("", update.before_execution)] if update.before_execution else []
    return [*update.before, *execution, *update.after]


def plan_terraform(design: Design, history: History) -> list[Step]:
    plan = plan_change(ExportDraft(design, bundled()), history)
    return [step for step in (*plan.apply, *plan.clean_up) if step.once or step.deletes]


def plan_twice(plan: Callable[..., list[Step]], before: Design, after: Design, *more: Any) -> Any:
    history = History()
    assert plan(before, history) == []
    return plan(after, History(history.entries), *more)


def list_titles(steps: list[Step]) -> list[str]:
    return [step.title for step in steps if step.title]


def list_programs(steps: list[Step]) -> list[Any]:
    return [call.words[0] for step in steps for call in step.calls]


def join_steps(steps: list[Step], design: Design) -> str:
    return " &&\n".join(list_pasted_lines(Procedure(steps, variables=build_variables(design))))


@pytest.mark.parametrize("plan", [plan_eksctl, plan_stack, plan_terraform])
@pytest.mark.parametrize(
    ("before", "after", "titles"),
    [
        pytest.param(VIEW, VIEW, [], id="unchanged"),
        pytest.param([], VIEW, [CREATE, SAVE, GROUPS, GRANT], id="added"),
        pytest.param(
            VIEW, [grant(AUDITORS, "view", "shop")], [SAVE, GROUPS, GRANT], id="other namespaces"
        ),
        pytest.param(VIEW, ADMIN, [SAVE, GROUPS, PROMOTE, REVOKE], id="promoted"),
        pytest.param(ADMIN, VIEW, [CHECK, SAVE, GROUPS, GRANT, DEMOTE], id="demoted"),
        pytest.param(VIEW, [], [CHECK, DELETE, REVOKE, UNGROUP], id="removed"),
    ],
)
def test_the_steps_of_a_change(plan: Any, before: Any, after: Any, titles: list[str]) -> None:
    steps = plan_twice(plan, build_design("eksctl", before), build_design("eksctl", after))
    omitted = [] if plan is plan_eksctl else [CREATE, DEMOTE, DELETE]
    if plan is not plan_stack:
        omitted.append(SAVE)
    assert list_titles(steps) == [title for title in titles if title not in omitted]
    assert ("require_any_admin" in list_programs(steps)) == (before == ADMIN)
    assert ("warn_of_kept_admins" in list_programs(steps)) == (before == ADMIN)


def test_eksctl_keeps_an_entry_that_the_file_still_has() -> None:
    designs = build_design("eksctl", VIEW), build_design("eksctl", [])
    assert list_titles(plan_twice(plan_eksctl, *designs, [entry(AUDITORS)])) == [
        CHECK,
        REVOKE,
        UNGROUP,
    ]


@pytest.mark.parametrize(("client", "count"), [("1234567890", 0), ("other", 1), (None, 0)])
def test_a_stack_loses_its_provider_first_only_for_a_replacement(client: Any, count: int) -> None:
    after = build_design("eksctl", [], OIDC | {"identity.oidc.client_id": client})
    steps = plan_twice(plan_stack, build_design("eksctl", [], OIDC), after)
    assert list_programs(steps) == ["remove_identity_provider"] * count


@pytest.mark.parametrize(
    ("caller", "destroyed", "stops"),
    [
        ("auditors", "aws_eks_access_entry", True),
        ("auditors", "aws_eks_access_policy_association", True),
        ("auditors", "aws_iam_role", False),
        ("auditors2", "aws_eks_access_entry", False),
    ],
)
def test_a_plan_that_locks_out_its_user_stops(caller: str, destroyed: str, stops: bool) -> None:
    designs = build_design("eksctl", ADMIN), build_design("eksctl", [grant(ADMINS, "admin")])
    steps = [step for step in plan_twice(plan_terraform, *designs) if step.title == CHECK]
    check = 'aws() { echo "$CALLER"; }; tofu() { echo "$PLANNED"; }; ' + join_steps(
        steps, designs[1]
    )
    variables = {
        "CALLER": f"arn:aws:sts::111122223333:assumed-role/{caller}/me",
        "PLANNED": f'  # {destroyed}.admins["{AUDITORS}"] will be destroyed',
    }
    done = subprocess.run(["bash", "-c", check], env=variables, capture_output=True, check=False)
    assert (done.returncode, b"your role" in done.stderr) == (stops, stops)


@pytest.mark.parametrize("shell", list(filter(shutil.which, ("bash", "zsh"))))
@pytest.mark.parametrize(
    ("admins", "loses", "stops"),
    [([AUDITORS], "yes", True), ([AUDITORS], "no", False), ([ADMINS, AUDITORS], "yes", False)],
)
def test_the_last_admin_stays(shell: str, admins: list[str], loses: str, stops: bool) -> None:
    def plan(design: Design, history: History) -> list[Step]:
        change = AccessChange(design, list_access_entries(design), history)
        return list(change.check_lockout(lambda _: call_program("echo", loses)))

    designs = build_design("eksctl", ADMIN), build_design("eksctl", [])
    check = f"aws() {{ echo {' '.join(admins)}; }}; "
    check += join_steps(plan_twice(plan, *designs), designs[1])
    done = subprocess.run([shell, "-c", check], capture_output=True, check=False)
    assert (done.returncode, b"No cluster admin" in done.stderr) == (stops, stops)


@pytest.mark.parametrize(
    ("admin", "exists", "expected"),
    [
        ("", "false", ["role"]),
        ("", "true", []),
        (ADMINS, "false", ["parameter", "role"]),
        (ADMINS, "true", ["parameter"]),
        (AUDITORS, "false", ["parameter"]),
        (AUDITORS, "true", []),
    ],
)
def test_a_stack_has_one_entry_for_each_principal(admin: str, exists: str, expected: Any) -> None:
    design = build_design("eksctl", VIEW)
    template = {"Resources": build_resources(design), "Conditions": build_access_conditions(design)}
    values = {"AdminRoleArn": admin, get_entry_parameter(AUDITORS): exists}
    names = {"AdminAccess": "parameter", get_entry_logical_id(AUDITORS): "role"}
    assert [names[name] for name in select_entries(template, values)] == expected


@pytest.mark.parametrize(
    ("stated", "was_listed", "is_listed", "counts"),
    [
        pytest.param({"KubernetesGroups": ["a"]}, True, True, (1, 1), id="kept"),
        pytest.param({"KubernetesGroups": ["a"]}, True, False, (1, 0), id="has groups"),
        pytest.param({"AccessPolicies": [1, 2]}, True, False, (1, 0), id="has other policies"),
        pytest.param({"AccessPolicies": [1]}, True, False, (1, None), id="removed"),
        pytest.param({"KubernetesGroups": ["k8s-advisor:view"]}, True, False, (1, None), id="ours"),
        pytest.param({}, False, True, (0, 1), id="added to the user's entry"),
        pytest.param(None, False, True, (None, 1), id="added"),
        pytest.param(None, True, False, (1, None), id="not in the template"),
    ],
)
def test_the_policies_of_a_template_edit(
    stated: Any, was_listed: bool, is_listed: bool, counts: Any
) -> None:
    name = get_entry_logical_id(AUDITORS)
    base, wanted = (
        build_resources(build_design("eksctl", VIEW * listed)) for listed in (was_listed, is_listed)
    )
    names = {} if stated is None else {name: "Own"}
    align_entries({"Own": {"Properties": stated}}, base, wanted, names)
    found = (each.get(name) for each in (base, wanted))
    assert tuple(each and len(each["Properties"]["AccessPolicies"]) for each in found) == counts
    assert "Condition" not in wanted.get(name, {})


@pytest.mark.parametrize(
    ("stated", "stays"),
    [
        (entry(AUDITORS, policy("View"), type="STANDARD"), False),
        (entry(AUDITORS, policy("View"), kubernetesGroups=["k8s-advisor:view"]), False),
        (entry(AUDITORS, policy("View"), policy("AdminView")), True),
        (entry(AUDITORS, policy("View"), kubernetesGroups=["ops"]), True),
    ],
)
def test_an_eksctl_entry_with_other_access_stays(stated: Any, stays: bool) -> None:
    own = stated | {"accessPolicies": list(stated["accessPolicies"])}
    base = {"accessConfig": {"accessEntries": build_access_entries(build_design("eksctl", VIEW))}}
    ours: Any = {"accessConfig": {}}
    align_access({"accessConfig": {"accessEntries": [own]}}, base, ours)
    groups = stated.get("kubernetesGroups", [])
    emptied = {"principalARN": AUDITORS, "accessPolicies": [], "kubernetesGroups": groups}
    assert ours["accessConfig"]["accessEntries"] == [emptied] * stays


@pytest.mark.parametrize(
    ("stated", "wanted", "expected"),
    [
        (["system:masters"], ["k8s-advisor:view"], [["k8s-advisor:view"]]),
        (["system:masters"], ["k8s-advisor:admin", "x"], [["system:masters", "x"]]),
        (["k8s-advisor:admin"], ["k8s-advisor:admin", "x"], [["k8s-advisor:admin", "x"]]),
        (["system:masters", "ops"], None, [[]]),
        (["system:masters"], None, None),
    ],
)
def test_the_groups_of_a_kops_edit(stated: Any, wanted: Any, expected: Any) -> None:
    def build_spec(groups: Any) -> Any:
        mappings = [{"arn": AUDITORS, "groups": groups}]
        return {"authentication": {"aws": {"identityMappings": mappings}}} if groups else {}

    exports = ([{"spec": build_spec(groups)}] for groups in (["k8s-advisor:admin"], wanted))
    base, ours = (each[0]["spec"] for each in align_mappings(build_spec(stated), *exports))
    assert base == build_spec(stated[:1])
    mappings = ours.get("authentication", {}).get("aws", {}).get("identityMappings")
    assert (mappings and [mapping["groups"] for mapping in mappings]) == expected


def test_the_entry_of_a_service_linked_role_is_not_named() -> None:
    arn = "arn:aws:iam::111122223333:role/aws-service-role/eks.amazonaws.com/AWSServiceRoleForEKS"
    design = read(write_module(entry(arn, policy("ClusterInsights"))), "main.tf").design
    assert (design.identity.roles, design.origin.other_access) == ((), ())


@pytest.mark.parametrize(
    ("roles", "stays_admin", "count"), [(VIEW, False, 1), (VIEW, True, 0), (ADMIN, False, 0)]
)
def test_only_a_creator_that_loses_admin_access_needs_its_policies(
    roles: Any, stays_admin: bool, count: int
) -> None:
    design = build_design("eksctl", roles, {"identity.creator_admin": stays_admin})
    assert len(list(grant_creator_access(design, list_access_entries(design)))) == count


def test_terraform_is_told_the_other_groups_of_the_entries_that_exist(tmp_path: Path) -> None:
    account = FakeAccessAccount(ADMINS)
    account.create_entry(AUDITORS, {}, ["k8s-advisor:edit", "on call"])
    account.create_entry(ADMINS, {}, ["unmanaged"])
    toolbox = Toolbox(tmp_path / "bin")
    toolbox.tools["aws"] = account
    design = build_design("terraform")
    lookup = join_steps(list(look_up_other_access(design, [])), design)
    script = f"{lookup} && printenv TF_VAR_other_kubernetes_groups"
    run = toolbox.run(["bash", "-c", script], tmp_path, {}, "")
    assert " ".join(run.output.split()) == f'{{"{AUDITORS}"=[ "on call" ],}}'
    assert list(look_up_other_access(build_design("terraform", ADMIN), [])) == []


def test_an_entry_of_a_template_is_identified_by_its_principal() -> None:
    template = yaml.safe_load(write_cloudformation(entry({"Ref": "Nodes"}), entry(AUDITORS)))
    found = identify_access_resources(run_template_import([template], bundled()))
    assert list(found) == [(("access", AUDITORS), "Entry1")]


@pytest.mark.parametrize("tags", [{}, {"cost-center": "007"}])
def test_eksctl_tags_the_stack_of_a_new_entry(tags: dict[str, str]) -> None:
    design = build_design("eksctl", [grant(AUDITORS, "view")], {"account.tags": tags})
    before = build_design("eksctl", [])
    config = plan_twice(plan_eksctl, before, design)[0].calls[0].words[-1]
    assert ('"tags": {"cost-center": "007"}' in config) == bool(tags)
    assert AUDITORS in config


def test_admins_are_not_counted_while_the_design_keeps_one() -> None:
    kept = [grant(ADMINS, "admin")]
    before, after = build_design("eksctl", kept + ADMIN), build_design("eksctl", kept)
    programs = set(list_programs(plan_twice(plan_eksctl, before, after)))
    assert "keep_own_access" in programs
    assert not programs & {"list_remaining_admins", "require_any_admin"}
