"""apply.sh creates, resumes and changes the cluster of each tool, whichever call fails."""

import random
import re
from functools import cache
from typing import NamedTuple

import pytest

from advisor import decisions
from advisor.catalog import bundled
from advisor.formats.bundle.regions import derive_regional_designs
from tests.support.access_designs import ADMINS, AUDITORS, DEVELOPERS, EKS_TARGETS, grant
from tests.support.applied_folders import TARGETS, AppliedFolder, is_read, list_writes
from tests.support.fake_tools.access_account import name_entry_stack
from tests.support.fake_tools.aws import Stack
from tests.support.fake_tools.eksctl import STAGES
from tests.support.fake_tools.node_groups import USER_KUBECONFIG, NodeGroup
from tests.support.fake_tools.toolbox import ScriptRun
from tests.support.field_edits import WORKERS, build_cluster
from tests.support.formatters import reformat_folder
from tests.support.second_regions import STORED_STANDBY

pytestmark = [pytest.mark.slow, pytest.mark.needs("kubectl")]

BASE = {
    f"{WORKERS}.group_per_zone": False,
    "identity.creator_admin": True,
    "identity.roles": [grant(ADMINS, "admin"), grant(AUDITORS, "view")],
}
PRIVATE = {"control_plane.endpoint.public": False, "control_plane.private_path": "bastion"}
INTERNAL = {"control_plane.endpoint.private": True, "control_plane.api_scheme": "internal"}
EDIT = {
    f"{WORKERS}.instance_types": ["m7i.2xlarge"],
    "identity.roles": [grant(ADMINS, "admin"), grant(DEVELOPERS, "view")],
    "observability.log_retention_days": 14,
}
CONVERGING = re.compile(
    r"\S+\.sh|kops replace|kops (rolling-)?update(?!.*--(admin|cloudonly|force|phase))"
    r"|aws cloudformation deploy.*--no-execute|tofu apply"
)
"""The calls that compare for themselves."""
RECEIPTS = re.compile(r"kubectl .*/kubeconfig .* apply ")
RETRIED = re.compile(r"update-kubeconfig|export kubeconfig|get configmap k8s-advisor-steps")
"""The first read of the receipts."""


class Journey(NamedTuple):
    """A run without a failure, and the snapshots around it."""

    folder: AppliedFolder
    before: bytes
    run: ScriptRun
    after: bytes
    state: dict


def build_design(target, changes=()):
    preset = "ha-kops" if target == "kops" else "eks-standard"
    return build_cluster(preset, target, BASE | dict(changes))


def build_private_design(target):
    return build_design(target, PRIVATE | (INTERNAL if target == "kops" else {}))


@pytest.fixture(scope="module")
def travel(tmp_path_factory):
    """Return the creation of a private cluster, or the change that also closes the API of EKS."""

    @cache
    def travel(target, kind):
        root = tmp_path_factory.mktemp(target)
        if kind == "creation":
            folder = AppliedFolder(root, target, build_private_design(target))
        else:
            folder = AppliedFolder(root, target, build_design(target))
            folder.apply("--create")
            folder.edit(EDIT | ({f"{WORKERS}.name": "next"} if target == "kops" else PRIVATE))
        folder.account.kubeconfigs.clear()
        before = folder.save()
        run = folder.apply(*list_options(kind))
        return Journey(folder, before, run, folder.save(), folder.read_state())

    return travel


def list_options(kind):
    return ["--create"] if kind == "creation" else []


def resume(folder):
    """Follow the advice of a failed run, on a host that has not logged in yet."""
    folder.account.kubeconfigs.clear()
    run = folder.run("./apply.sh --yes")
    if "To create it, run ./apply.sh --create" in run.output:
        return folder.run("./apply.sh --yes --create")
    return run


def find_faults(journey, kind, position, lost_reply, resumed):
    """``resumed`` collects the writes after which a run was resumed. Reads make no difference."""
    folder, call = journey.folder, journey.run.calls[position]
    folder.restore(journey.before)
    command = " ".join(("./apply.sh --yes", *list_options(kind)))
    run = folder.run(command, FAKE_FAILING_CALL=str(position), FAKE_LOST_REPLY=lost_reply)
    if not (RETRIED.search(call) and position < journey.run.find("preflight.sh")[0]):
        later = [each for each in run.calls[position + 1 :] if not is_read(each)]
        if call.startswith("eksctl create cluster"):  # it takes the temporary access back
            later = [each for each in later if "--public-access=false" not in each]
        if later or run.code != 1:
            yield f"it exits with {run.code} after {later[:1]}"
        elif not re.search(r"then run |needs ssm:", run.output):
            yield f"it does not say what to do: {run.output[-200:]}"
        done = run.calls if lost_reply else run.calls[:position] + run.calls[position + 1 :]
        writes = [each.partition(" -")[0] for each in done if not is_read(each)]
        if writes in resumed:
            return
        resumed.append(writes)
        run = resume(folder)
    state = folder.read_state()
    if run.code:
        yield f"the next run fails: {run.output[-300:]}"
    elif different := {key: state[key] for key in state if state[key] != journey.state[key]}:
        yield f"the next run leaves {different}"


@pytest.mark.long
@pytest.mark.parametrize("kind", ["creation", "change"])
@pytest.mark.parametrize("target", TARGETS)
def test_it_stops_at_each_failure_and_the_next_run_finishes(travel, target, kind, pytestconfig):
    journey = travel(target, kind)
    calls = journey.run.calls
    assert not journey.state["mark"]
    assert "finished" in journey.state["receipts"]
    assert journey.state["cluster"].is_public == ((target, kind) == ("kops", "change"))
    assert ("m6i.2xlarge" in str(journey.state["node groups"])) == (kind == "creation")
    assert (AUDITORS in journey.state["access entries"]) == (
        target != "kops" and kind == "creation"
    )
    before = [(position, "") for position in range(len(calls))]
    after = [(position, "yes") for position, call in enumerate(calls) if not is_read(call)]
    cases, resumed = before + after, []
    if not pytestconfig.getoption("exhaustive"):
        cases = map(random.Random(target + kind).choice, (before, after))
    faults = [
        f"{position} `{calls[position][:120]}` fails, lost reply {lost or 'no'}: {fault}"
        for position, lost in cases
        for fault in find_faults(journey, kind, position, lost, resumed)
    ]
    assert not faults, "\n".join(faults)


@pytest.mark.parametrize("kind", ["creation", "change"])
@pytest.mark.parametrize("target", TARGETS)
def test_a_second_run_changes_nothing_and_keeps_what_the_team_made(travel, target, kind):
    folder, _, _, after, _ = travel(target, kind)
    folder.restore(after)
    if kind == "change":
        # Only Terraform keeps the name of the group. The others have retired both names.
        add_by_hand(folder, "ours" if target == "terraform" else "workers", AUDITORS)
        if target in ("eksctl", "cloudformation"):  # Terraform restores what its state has
            del folder.account.entries[DEVELOPERS]
    state, run = folder.read_state(), folder.apply()
    assert folder.read_state() == state
    assert [call for call in list_writes(run) if not CONVERGING.match(call)] == []
    assert "Warning" not in run.output


def add_by_hand(folder, group, role):
    account, name = folder.account, folder.design.name
    account.node_groups[group] = NodeGroup(1, 1, 1)
    if folder.target == "kops":
        spec = {"role": "Node", "minSize": 1, "maxSize": 1}
        account.cluster.groups[group] = account.cluster.running_groups[group] = spec
        return
    account.create_entry(role, {})
    for stack in (f"eksctl-{name}-nodegroup-{group}", name_entry_stack(name, role)):
        account.stacks[stack] = Stack({"Resources": {}})


@pytest.mark.parametrize("kind", ["creation", "change"])
@pytest.mark.parametrize("target", TARGETS)
def test_a_plan_changes_nothing(travel, target, kind):
    folder, before, *_ = travel(target, kind)
    folder.restore(before)
    assert list_writes(folder.apply("--plan", *list_options(kind))) == []
    assert USER_KUBECONFIG not in folder.account.kubeconfigs


@pytest.mark.parametrize("target", TARGETS)
def test_change_script_changes_an_earlier_cluster_and_keeps_what_the_team_made(travel, target):
    journey, role = travel(target, "change"), "arn:aws:iam::111122223333:role/ours"
    folder = journey.folder
    folder.restore(journey.before)
    folder.kubectl.receipts.clear()
    add_by_hand(folder, "ours", role)
    run = folder.run("./change.sh", *["yes"] * 9)
    assert run.code == 0, run.output
    state = folder.read_state()
    assert state["node groups"].keys() == {*journey.state["node groups"], "ours"}
    assert target == "kops" or state["access entries"].keys() == {
        *journey.state["access entries"],
        role,
    }


@pytest.mark.parametrize("target", TARGETS)
def test_an_earlier_cluster_gets_no_step_of_a_creation_and_its_api_is_reported(travel, target):
    folder, _, _, after, _ = travel(target, "creation")
    folder.restore(after)
    folder.kubectl.receipts.clear()
    if target != "kops":  # as if the pasted commands had stopped halfway
        vars(folder.account.cluster).update(
            is_public=True, is_protected=False, key="", endpoints=set()
        )
    run = folder.apply()
    assert [c for c in list_writes(run) if not (CONVERGING.match(c) or RECEIPTS.match(c))] == []
    assert bool(re.search("Warning: .*public", run.output)) == (target != "kops")


@pytest.mark.parametrize("target", EKS_TARGETS)
def test_a_creation_never_succeeds_while_the_api_is_public(travel, target):
    folder, before, *_ = travel(target, "creation")
    folder.restore(before)
    folder.account.is_connected = False
    assert "your route" in folder.run("./apply.sh --yes --create").output
    assert not folder.account.cluster.is_public
    folder.account.is_connected = folder.account.cluster.is_public = True
    run = folder.run("./apply.sh --yes", FAKE_FAILURE="--public-access=false")
    assert run.code == folder.account.cluster.is_public == bool(folder.account.parameters_in_ssm)


STOPS = {"cluster stack", "node group stack", "pod association"}
"""eksctl cannot reuse the stack that these leave."""


@pytest.mark.long(except_for={"stage": ["quota", "network add-ons", "node group stack"]})
@pytest.mark.parametrize(
    ("target", "stage"),
    [(t, stage) for t in TARGETS for stage in (STAGES if t == "eksctl" else ["quota"])],
)
def test_a_half_failed_creation_resumes_or_says_what_to_delete(travel, target, stage):
    folder, before, _, _, state = travel(target, "creation")
    folder.restore(before)
    failure = {"FAKE_QUOTA": "VcpuLimitExceeded"} if stage == "quota" else {"FAKE_STAGE": stage}
    assert folder.run("./apply.sh --yes --create", **failure).code == 1
    assert not (folder.account.cluster and folder.account.cluster.is_public)
    run = resume(folder)
    if stage in STOPS or target == "cloudformation":
        assert run.code == 1
        assert re.search("delete[ -](cluster|stack|the stack)|remove the group", run.output)
        return
    assert run.code == 0, run.output
    assert folder.read_state() == state


@pytest.mark.long
@pytest.mark.parametrize("stop", ["early", "late"])
@pytest.mark.parametrize("target", TARGETS)
def test_a_creation_that_is_resumed_with_a_later_export_ends_as_that(
    travel, tmp_path, target, stop
):
    first = AppliedFolder(tmp_path, target, build_design(target))
    reformat_folder(first.path)
    failure = {"FAKE_FAILURE": "install.sh"}
    if stop == "early" and target != "cloudformation":
        failure = {"FAKE_STAGE": "access entries", "FAKE_QUOTA": "VcpuLimitExceeded"}
    assert first.run("./apply.sh --yes --create", **failure).code == 1
    folder, *_, state = travel(target, "change")
    folder.restore(first.save())
    folder.apply(REMOVE="yes")
    # The steps that only a change has get their receipts in the next run.
    assert folder.read_state() | {"receipts": []} == state | {"receipts": []}


@pytest.mark.long
def test_a_new_cluster_rejects_a_fixed_change_that_its_folder_had_before(tmp_path):
    first, second = ({"network.vpc_cidr": f"10.{number}.0.0/16"} for number in (0, 9))
    folder = AppliedFolder(tmp_path, "kops", build_design("kops", first))
    folder.edit(second)
    folder.edit(first)
    folder.apply("--create")
    folder.apply("--plan")
    folder.edit(second)
    assert "needs a new cluster" in folder.run("./apply.sh --yes").output


@pytest.mark.long
def test_the_plan_after_four_edits_has_at_most_six_steps(tmp_path):
    roles = [grant(ADMINS, "admin"), grant(AUDITORS, "admin")]
    changes = {"identity.roles": roles, f"{WORKERS}.group_per_zone": True}
    changes["network.peer_cidrs"] = ["172.31.0.0/22"]
    folder = AppliedFolder(tmp_path, "eksctl", build_design("eksctl", changes))
    answers = {"roles": roles[:1], "tags": {"team": "shop"}, "compliance": ["pci"], "waf": "block"}
    for question, answer in answers.items():
        folder.apply(*([] if folder.account.cluster else ["--create"]))
        decision = decisions.find_decision_by_id(question)
        folder.edit(decisions.build_answer_patch(decision, answer, folder.design))
    listed, planned = (
        re.findall(r"(?m)^\d+\. .*", folder.apply(option).output) for option in ("--list", "--plan")
    )
    assert len(planned) <= 6 < len(listed), planned
    assert not folder.account.cluster.is_public


@pytest.mark.long
def test_a_listed_step_creates_a_new_standby_and_leaves_a_finished_one_alone(tmp_path):
    folder = AppliedFolder(tmp_path, "cloudformation", build_design("cloudformation"))
    folder.edit(STORED_STANDBY)
    assert "Create the cluster in eu-west-1" in folder.run("./apply.sh --list").output
    # The fake account has one cluster, so only this step runs, without the primary's context.
    (folder.design,) = derive_regional_designs(folder.design, bundled())
    step = (
        ". apply/library.sh; . apply/steps.sh; kubectl() { :; }; SCRATCH=$TMPDIR YES=yes\n"
        "create_standby regions/eu-west-1"
    )
    first, second = folder.run(step), folder.run(step)
    assert (first.code, second.code) == (0, 0), first.output + second.output
    assert "finished" in folder.read_state()["receipts"]
    assert not list_writes(second)
