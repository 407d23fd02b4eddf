"""An upgrade's script asks wherever its pasted blocks leave something to the user."""

from dataclasses import replace

from advisor.formats.exporting.cluster_steps.common import RUN_KUBECTL
from advisor.formats.steps.calls import call_function, call_program
from advisor.formats.steps.step import Consent, Mode, Prose, Step
from advisor.formats.steps.summary import list_notice_texts
from advisor.report.upgrade.commands import list_steps
from advisor.upgrade.commands import UpgradeCommand, list_commands, list_standalone_commands
from advisor.upgrade.eks_commands import EKS_UPGRADE, EksCommands
from advisor.upgrade.stages import (
    CHECK_NODES,
    Host,
    Stage,
    build_procedure,
    explain_step,
    group_into_stages,
    review_output,
)
from tests.support.tables import named_cases
from tests.support.tool_models.bash import list_calls, run_in_shell

LINE = "kops roll"
ROLL = Step("Roll", [call_program("kops", "roll")], LINE)
NOTE = "`kops roll`: why."


@named_cases(
    "step, consent, fields, blocks",
    {
        "no remark": (explain_step(ROLL, ""), Consent.NONE, {}, [LINE, LINE]),
        "a remark": (explain_step(ROLL, "why"), Consent.NONE, {"why": "why"}, [NOTE, LINE, LINE]),
        "a warning": (
            explain_step(ROLL, "why", is_warning=True),
            Consent.PERSON,
            {"why": "why", "is_warning": True},
            [NOTE, LINE, LINE],
        ),
        "a preview": (
            review_output(ROLL, "why"),
            Consent.REVIEW,
            {"why": "why", "ends_block": True},
            [NOTE, LINE, "Then run:", LINE],
        ),
        "prose": (
            replace(ROLL, parts=[*ROLL.parts, Prose("Review:", Consent.REVIEW)]),
            Consent.REVIEW,
            {"ends_block": True},
            [LINE, "Review:", LINE],
        ),
        "a wait": (
            replace(ROLL, mode=Mode.UNTIL_CONFIRMED),
            Consent.NONE,
            {"ends_block": True},
            [LINE, "Then run:", LINE],
        ),
    },
)
def test_where_the_script_asks_and_a_block_ends(step, consent, fields, blocks):
    stage = Stage([step, ROLL])
    commands, procedure = list_commands(stage, {}), build_procedure([stage], {})
    assert replace(commands[0], subject="") == UpgradeCommand(LINE, **fields)
    assert list(list_steps(commands)) == blocks
    assert procedure.steps[0].consent is consent
    assert list_notice_texts(procedure) == ([NOTE] if consent is Consent.PERSON else [])


def test_a_script_starts_with_the_warnings_and_asks_for_the_management_cluster():
    stage = Stage([ROLL], Host.MANAGEMENT_CLUSTER, ["It erases data."])
    assert [notice.prose for notice in build_procedure([stage], {}).notices] == [
        Prose("It erases data.", Consent.PERSON),
        Prose("The management cluster must be the current kubectl context.", Consent.PERSON),
    ]
    assert list_commands(stage, {})[0].introduction == "It erases data."


def test_a_manual_step_names_its_host_and_stays_one_block():
    calls = [call_program("first"), *ROLL.calls]
    step = explain_step(replace(ROLL, parts=calls, mode=Mode.MANUAL), "why")
    (shown,) = build_procedure([Stage([step], Host.FIRST_CONTROL_PLANE_NODE)], {}).steps
    assert [part.text for part in shown.parts[:2]] == ["On the first control plane node:", NOTE]
    assert shown.parts[2:] == calls


def test_a_function_and_its_variables_are_defined_once_and_only_when_needed():
    step = Step("Read", [RUN_KUBECTL.extend("get")])
    commands = list_commands(Stage([ROLL, step, step]), {"KUBE": ("-a",), "REGION": "unused"})
    assert [each.line.split()[0] for each in commands] == [
        *("kops", "KUBE=(-a)", "run_kubectl()", "run_kubectl", "run_kubectl")
    ]


def test_steps_outside_a_stage_run_on_the_workstation():
    nodes = Stage([ROLL], Host.WORKER_NODES)
    stages = group_into_stages([ROLL, ROLL, nodes, CHECK_NODES])
    assert list(stages) == [Stage([ROLL, ROLL]), nodes, Stage([CHECK_NODES])]


def test_a_json_command_runs_without_the_earlier_ones():
    calls = [call_function(EKS_UPGRADE, "upgrade_default_addon", name) for name in "ab"]
    stage = Stage([Step("", calls)])
    _, last = list_standalone_commands(stage, {"CLUSTER": "shop", "REGION": "eu-west-1"})
    run = run_in_shell(str, [last.line])
    assert run.find("eksctl update addon --cluster shop --region eu-west-1 --name b")


def test_a_json_command_selects_the_cluster_that_it_changes():
    eks = EksCommands("shop", ())
    steps = [eks.upgrade_karpenter("1.8.0", with_chart=each) for each in (True, False)]
    commands = list_standalone_commands(Stage([*steps, eks.restart_fargate_pods()]), {})
    starts = [line.partition(" && ")[0] for line in list_calls(each.line for each in commands)]
    assert starts == ["select_context aws eks update-kubeconfig --name shop"] * 3
