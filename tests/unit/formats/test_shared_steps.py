"""The steps that every target gets: guards, NodePools, stacks and standbys."""

import os
import re
import subprocess
from dataclasses import replace

import pytest

from advisor.actions.editing.rollout import guard_rollout
from advisor.catalog import bundled
from advisor.changes.guards import build_transition
from advisor.formats.aws.steps.vpc_endpoints import create_vpc_endpoint
from advisor.formats.bundle.protection_stacks import WEB_ACL_OUTPUT
from advisor.formats.editing.rollout import Rollout
from advisor.formats.exporting.change_plan import ChangePlan, FolderPlan
from advisor.formats.exporting.change_steps import add_steps, get_own_files
from advisor.formats.exporting.folder_scripts import render_folder_scripts
from advisor.formats.exporting.history import History
from advisor.formats.exporting.result import Export
from advisor.formats.exporting.standbys import create_standbys
from advisor.formats.steps.blocks import list_definitions
from advisor.formats.steps.calls import call_program
from advisor.formats.steps.step import Notice, Phase, Procedure, Prose, Step
from advisor.formats.writing import export
from tests.support.tables import EKSCTL, build_design, named_cases, workers
from tests.unit.formats.steps.sandbox import LIFECYCLE, render_folder

KARPENTER = workers(kind="karpenter") | {"autoscaling.engine": "karpenter"}
APPLY, CLEAN_UP = (Step(name, [call_program(name)]) for name in ("apply", "clean-up"))
CONFIRM_DRAIN = 'test "${OLD_NODES_DRAINED-}" = yes'
STANDBY = {"regions.mode": "warm-standby", "regions.additional": ["us-west-2"]}


def list_commands(steps):
    return [call.format() for step in steps for call in step.calls]


def run_call(call, stubs, folder=None, **variables):
    script = "\n".join((*list_definitions(Procedure(), [call]), stubs, call.format()))
    return subprocess.run(
        ["bash", "-c", script], cwd=folder, env=os.environ | variables, capture_output=True,
        text=True, check=False,
    )  # fmt: skip


def plan_after_node_pool(changes):
    first = History()
    for kind in ("EC2NodeClass", "NodePool"):
        first.track(kind, "old")
    exported = Export("eksctl", "", (), design=build_design(EKSCTL | changes))
    add_steps(exported, ChangePlan([]), first)
    plan = ChangePlan([APPLY], [CLEAN_UP])
    return add_steps(exported, plan, History(first.entries)).folder_plan.procedure


@named_cases(
    "changes, warning, guard",
    {
        "Karpenter stays": (KARPENTER, "These steps delete any of these NodePools", []),
        "Karpenter goes too": ({}, "Stop if any of these NodePools", [CONFIRM_DRAIN]),
    },
)
def test_a_retired_node_pool_is_deleted_last_and_before_its_class(changes, warning, guard):
    procedure = plan_after_node_pool(changes)
    (notice,), steps = procedure.notices, procedure.steps
    assert notice.prose.text.startswith(warning)
    assert list_commands(steps) == [
        *guard,
        "apply",
        "clean-up",
        "run_kubectl delete nodepool/old --ignore-not-found",
        "run_kubectl delete ec2nodeclass/old --ignore-not-found",
    ]
    assert [step.deletes for step in steps[-2:]] == [("NodePool", "old"), ("EC2NodeClass", "old")]
    assert all(step.once.lasts_whole_run for step in steps[:-4])


@pytest.mark.parametrize(
    ("failing", "error", "answer"),
    [
        ("nothing", "", "yes\n"),
        ("crd nodepools.karpenter.sh", "(NotFound)", "no\n"),
        ("nodepool/old", "(NotFound)", "no\n"),
        ("crd nodepools.karpenter.sh", "(Forbidden)", ""),
        ("nodepool/old", "(Forbidden)", ""),
    ],
)
def test_an_unreadable_node_pool_is_not_missing(failing, error, answer):
    stub = f"run_kubectl() {{ echo '{error}' >&2; [[ $* != 'get {failing}' ]]; }}"
    done = run_call(plan_after_node_pool(KARPENTER).steps[-2].check, stub)
    assert (done.stdout, done.returncode == 0) == (answer, bool(answer))


@named_cases(
    "before, after, undrained, guard",
    {
        "Karpenter goes": (KARPENTER, {}, (), [CONFIRM_DRAIN]),
        "Karpenter stays": (KARPENTER, KARPENTER, (), []),
        "Auto Mode takes over": (KARPENTER, workers(kind="auto-mode"), (), [CONFIRM_DRAIN]),
        "the tool deletes first": ({}, {}, ("Drain it.",), [CONFIRM_DRAIN]),
    },
)
def test_own_files_get_the_guards_of_a_folder(before, after, undrained, guard):
    designs = (build_design(EKSCTL | changes) for changes in (before, after))
    transition = build_transition(*designs, bundled(), None, running=True)
    rollout = Rollout.from_procedure(Procedure([APPLY]))._replace(undrained_groups=undrained)
    guarded = guard_rollout(rollout, transition)
    assert guarded.commands == (*guard, "apply")
    assert bool(guarded.notes) == bool(guard)


def test_retired_stacks_are_deleted_unless_they_hold_a_key_or_subnets():
    changes = EKSCTL | {"storage.snapshots": False, "security.secrets_encryption": False}
    exported, first = export("eksctl", build_design(changes), bundled()), History()
    exported.plan_change(get_own_files(exported), first)
    for role in ("backups", "web ACL", "secrets key", "network"):
        first.track("stack", role)
    retirement = exported.plan_change(get_own_files(exported), History(first.entries)).retirement
    backups, web_acl = retirement.deletions
    assert (backups.deletes, web_acl.deletes) == (("stack", "backups"), ("stack", "web ACL"))
    assert [(call.words[0], call.words[2]) for call in (*backups.calls, *web_acl.calls)] == [
        ("delete_stack", "shop-backups"),
        ("detach_web_acl", WEB_ACL_OUTPUT),
        ("delete_stack", "shop-web-acl"),
    ]
    teardown = retirement.scripts["teardown.sh"].partition("stacks of earlier exports")[2]
    assert re.findall(r"delete_stack (\S+)", teardown) == ["shop-backups", "shop-web-acl"]
    kept = re.findall(r"stack (\S+)\. It holds", " ".join(retirement.teardown))
    assert kept == ["shop-secrets-key", "shop-network"]


@named_cases(
    "previous, is_created",
    {
        "an edit adds it": ({}, True),
        "an earlier release had it": (STANDBY, False),
        "the folder had no record": (None, False),
    },
)
def test_a_change_creates_only_a_new_standby(previous, is_created):
    history, first = History(()), History()
    first.track("setting", "any")
    if previous is not None:
        history = History(first.entries, build_design(previous))
    for _ in range(2):  # a later export must keep the step
        creation, *change = create_standbys(["us-west-2"], history)
        assert (creation.phase, creation.once) == (Phase.CREATION, None)
        assert [bool(step.once) for step in change] == ([True] if is_created else [])
        history = History(history.entries, build_design(STANDBY))


@named_cases(
    "lookup, variables, arguments, code",
    {
        "new": ("echo no", {"YES": "yes"}, ["--create --yes"], 0),
        "resumed": ("echo yes", {}, [""], 0),
        "finished": ("echo yes", {"ERROR": "ParameterNotFound"}, [], 0),
        "an unreadable mark": ("echo yes", {"ERROR": "AccessDenied"}, [], 1),
        "failed": ("echo no", {"CODE": "3"}, ["--create"], 3),
        "unreadable": ("false", {}, [], 1),
        "through change.sh": ("echo no", {"AS_CHANGE_SCRIPT": "yes"}, [], 0),
    },
)
def test_the_script_of_a_standby_creates_or_resumes(tmp_path, lookup, variables, arguments, code):
    folder = tmp_path / "regions/us-west-2"
    (folder / "apply").mkdir(parents=True)
    stubs = 'set_up() { echo noise; }; aws() { echo "$ERROR"; [[ -z $ERROR && $* == */dr/* ]]; }'
    (folder / "apply/library.sh").write_text(render_folder().library + stubs)
    (folder / "apply/steps.sh").write_text(f"CLUSTER=dr; cluster_exists() {{ {lookup}; }}")
    (folder / "apply.sh").write_text('#!/bin/sh\necho "$KUBECONFIG: ran $*"; exit "${CODE:-0}"')
    (folder / "apply.sh").chmod(0o755)
    (step,) = create_standbys(["us-west-2"], History())
    kubectl = 'kubectl() { echo "$*" >&2; echo primary; }'
    files = {"KUBECONFIG": "temporary", "USER_KUBECONFIG": "own"}
    done = run_call(step.calls[0], kubectl, tmp_path, **files, **variables)
    assert (re.findall("own: ran (.*)", done.stdout), done.returncode) == (arguments, code)
    assert ("use-context primary" in done.stderr) == bool(arguments)


def test_a_second_edit_with_the_same_warning_shows_it_again():
    plan = FolderPlan(Procedure(), LIFECYCLE)
    first = Export("eksctl", "m6i", (), folder_plan=plan, change_warnings=("it replaces nodes.",))
    keys = [
        re.findall(r"notice-\w+", "".join(file.text for file in render_folder_scripts(each)))
        for each in (first, first, replace(first, text="m7i"))
    ]
    assert keys[0] == keys[1] != keys[2]


def test_only_the_first_export_with_a_notice_prints_it():
    entries, printed = None, []
    for settings in (1, 1, 2):
        history, plan = History(entries), ChangePlan([], notes=[Notice(Prose("Read."), settings)])
        printed.append(add_steps(Export("kops", "", ()), plan, history).folder_plan.new_notices)
        entries = history.entries
    assert printed == [["Read."], [], ["Read."]]


def test_the_check_of_an_endpoint_is_defined_if_a_program_finds_the_vpc():
    step = create_vpc_endpoint("s3", APPLY.calls, call_program("echo", "vpc-1"))
    assert "has_vpc_endpoint()" in "\n".join(list_definitions(Procedure(), [step.check]))
