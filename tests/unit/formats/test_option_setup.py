"""What each option of a platform question says about its setup, held against the exported files."""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import combinations

import pytest

from advisor import decisions, presets
from advisor.catalog import bundled
from advisor.cli.creating.dialogue import print_manual_answers
from advisor.decisions import Decision
from advisor.evaluate import evaluate
from advisor.formats.answer_setup import assess_setup
from advisor.formats.writing import export
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.setup import Setup
from advisor.recommend import OptionRow
from advisor.recommend.answers.applying import get_question
from advisor.recommend.answers.patches import apply_patch, build_patch
from advisor.recommend.options.setup import add_setup, is_platform_question
from advisor.report.wording.effects import describe_option
from advisor.report.wording.setup import explain_setup
from advisor.rules import RuleBook
from advisor.session import Session

CATALOG = bundled()
RULES = RuleBook.bundled(CATALOG)

CLUSTERS = [
    ("ha-kops", "kops"),
    ("eks-standard", "eksctl"),
    ("eks-standard", "terraform"),
    ("eks-standard", "cloudformation"),
    ("ha-kops", "capa"),
    ("ha-kops", "kubeadm"),
    ("eks-standard", "capa"),
    ("ha-kops", "cloudformation"),
]

FEW_ADDONS = {
    "observability.metrics": "team",
    "observability.logging": "team",
    "platform.gitops": "team",
    "platform.backup_provider": "team",
    "security.secrets_delivery": "team",
}
"""An export without these takes half the time."""

NEEDS_NOTHING = {
    "authentication": ("iam", "certificates"),
    "creator-admin": (True,),
    "node-upgrades": ("rolling-update", "managed", "drift"),
    "secrets-delivery": ("kubernetes",),
    "upgrade-strategy": ("in-place",),
    "volume-encryption": (True,),
    "volume-type": ("gp3",),
}
"""The options that some tool provides by default. So does every option that asks for nothing."""


def open_session(preset: str, tool: str | None = None, **answers: object) -> Session:
    design = presets.load(preset)
    if tool:
        design = paths.replace(design, {"provisioner.tool": tool, "provisioner.version": None})
    session = Session(design, lambda each: evaluate(each, CATALOG, RULES, CATALOG.as_of))
    for question, value in answers.items():
        session.answer(get_question(question.replace("_", "-")), value)
    return session


def render_deployable_files(design: Design) -> str:
    """Return what acts on a cluster: no comments, documents or record of the design."""
    found = export(design.provisioner.tool.value, design, CATALOG)
    files = [each for each in (*found.files, *found.deployment_files) if each.name[-3:] != ".md"]
    text = "\n".join((found.text, *(f"{each.name}\n{each.text}" for each in files)))
    return re.sub(r"(?m)^ *#.*\n| +# .*", "", text)


def list_untruths(session: Session, decision: Decision, current: str) -> Iterator[str]:
    """The nodes stay as they are, so that a change of nodes cannot pass for an option's effect."""
    design, setups, files = session.design, {}, {}
    for option in session.list_options(decision):
        if option.switches_to:
            continue
        answered = design
        if option.value != paths.get(design, decision.path):
            patch = build_patch(design, decision.path, option.value)
            answered = apply_patch(design, patch, keep=())
        setup = assess_setup(answered, decision.path, CATALOG)
        assert setup is not None
        name, kind = f"{decision.id}={option.value}", setup.kind
        setups[name] = kind
        files[name] = current if answered is design else render_deployable_files(answered)
        if kind.is_left_out:
            row = session.preview(decision, option.value)
            is_shown = row.setup == setup or row.option.switches_to
            if row.change_text.startswith(("-", "ends")) or not (is_shown and setup.note):
                yield f"{name} has the change {row.change_text!r} and the setup {row.setup}"
        may_need_nothing = (False, "none", "team", *NEEDS_NOTHING.get(decision.id, ()))
        if kind is Setup.NOTHING_TO_INSTALL and option.value not in may_need_nothing:
            yield f"{name} asks for something, but is said to need nothing"
    yield from compare_files(setups, files)


def compare_files(setups: dict[str, Setup], files: dict[str, str]) -> Iterator[str]:
    installed = (Setup.INSTALLED, Setup.PARTLY_MANUAL)
    for one, other in combinations(setups, 2):
        kinds = {setups[one], setups[other]}
        # An option that is left out can fall back to an installed one, as gp3a does to gp3.
        is_fallback = len({*files.values()}) > 1 and any(kind.is_left_out for kind in kinds)
        is_explained = is_fallback or Setup.NO_EFFECT in kinds
        if files[one] == files[other] and kinds & {*installed} and not is_explained:
            yield f"{one} ({setups[one]}) has the same files as {other} ({setups[other]})"
    for name in (name for name, kind in setups.items() if kind is Setup.NO_EFFECT):
        if [*files.values()].count(files[name]) == 1:
            yield f"{name} is said to have no effect, but changes a file"


@pytest.mark.long
@pytest.mark.parametrize("has_few_addons", [True, False])
@pytest.mark.parametrize(("preset", "tool"), CLUSTERS)
def test_every_option_says_what_the_export_does(preset, tool, has_few_addons) -> None:
    session = open_session(preset, tool)
    if has_few_addons:
        session.replace(paths.replace(session.design, FEW_ADDONS), "Fewer add-ons")
    offered = decisions.list_offered_decisions(session.design)
    questions = [each for each in offered if is_platform_question(each, session.design)]
    assert {"mesh", "logging", "authentication"} <= {each.id for each in questions}
    current = render_deployable_files(session.design)
    assert [text for each in questions for text in list_untruths(session, each, current)] == []


def preview(preset: str, question: str, value: object) -> OptionRow:
    return open_session(preset).preview(get_question(question), value)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("preset", "question", "value", "start", "explanation"),
    [
        ("eks-standard", "delivery", "argo-rollouts", "set up by the export", ""),
        ("eks-standard", "delivery", "none", "current answer · nothing to install", ""),
        ("eks-standard", "delivery", "flagger", "manual step", "Manual step: set up progressive"),
        (
            "eks-standard",
            "secrets-delivery",
            "secrets-store-csi",
            "set up by the export, with a manual step",
            "Set up by the export, with a manual step: Give each application",
        ),
        ("ha-kops", "etcd-backup", False, "no effect with kops", "No effect with kops: etcd-man"),
    ],
)
def test_an_option_names_its_setup(
    preset: str, question: str, value: object, start: str, explanation: str
) -> None:
    row = preview(preset, question, value)
    assert f"{describe_option(row)} · ".startswith(f"{start} · ")
    assert explain_setup(row).startswith(explanation)
    assert bool(explain_setup(row)) == bool(explanation)


@pytest.mark.parametrize(
    ("question", "is_platform"),
    [
        ("mesh", True),
        ("etcd-backup", True),
        ("etcd-topology", False),
        ("git-url", False),
        ("ip-family", False),
    ],
)
def test_platform_questions(question: str, is_platform: bool) -> None:
    assert is_platform_question(get_question(question), presets.load("ha-kops")) is is_platform


def test_an_architecture_option_has_no_setup() -> None:
    assert preview("eks-standard", "nat", "single").setup is None


def test_a_tool_without_an_export_has_no_setup() -> None:
    design = paths.replace(presets.load("ha-kops"), {"provisioner.tool": "kube-aws"})
    assert assess_setup(design, "mesh.kind", CATALOG) is None


def test_leaving_a_priced_backend_for_a_manual_one_has_an_unknown_cost() -> None:
    session = open_session("eks-standard", logging="cloudwatch")
    loki, nothing = (session.preview(get_question("logging"), v) for v in ("loki", "none"))
    assert (loki.change_text, loki.change_usd) == ("unknown", None)
    assert loki.compare_cost_with(nothing).describe_in_sentence() == "cost unknown"
    assert nothing.change_text.startswith("-$")


def test_ending_a_usage_charge_is_no_saving_either() -> None:
    session = open_session("eks-standard", tracing="x-ray")
    assert session.preview(get_question("tracing"), "opentelemetry").change_text == "unknown"


def test_a_manual_option_that_ends_no_charge_keeps_its_price() -> None:
    assert preview("eks-standard", "serverless", "knative").change_usd == 0


def test_an_option_without_effect_costs_the_same() -> None:
    assert preview("ha-kops", "etcd-backup", False).change_usd == 0


def test_an_option_without_effect_is_not_recommended() -> None:
    advice = open_session("ha-kops").advise(get_question("etcd-backup"))
    assert advice.recommendation is not None
    assert advice.recommendation.value is True


@pytest.mark.slow
def test_a_budget_is_not_met_by_a_manual_step() -> None:
    session = open_session("eks-standard", logging="cloudwatch")
    budget = int(session.evaluation.bill.total) - 1
    session.replace(paths.replace(session.design, {"goals.monthly_budget_usd": budget}), "Budget")
    advice = session.advise(get_question("logging"))
    assert advice.recommendation is not None
    assert advice.recommendation.value not in ("loki", "opensearch", "vendor")


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("question", "value", "reason", "alternative"),
    [
        ("serverless", "none", "Deployments with an HPA", "Choose Knative if"),
        ("mesh", "none", "Most clusters need no mesh", "Choose Istio"),
        ("delivery", "none", "A rolling update is built in", "Choose Argo Rollouts"),
        ("authentication", "iam", "IAM reuses the roles", "Choose "),
        ("tracing", "none", "A tracing backend", "Choose OpenTelemetry"),
        ("upgrade-strategy", "in-place", "An in-place upgrade", "Choose Blue/green"),
        ("policy-engine", "none", "Pod Security Standards", "Choose "),
    ],
)
def test_a_platform_question_has_a_recommendation(
    question: str, value: str, reason: str, alternative: str
) -> None:
    found = open_session("eks-standard").advise(get_question(question)).recommendation
    assert found is not None
    assert found.value == value
    assert found.reason.startswith(reason)
    assert found.runner_up.startswith(alternative)


@pytest.mark.parametrize(
    ("preset", "changes", "kind"),
    [
        ("ha-kops", {"network.cni": "cilium"}, Setup.NO_EFFECT),
        ("eks-standard", {"network.network_policy_agent": True}, Setup.NO_EFFECT),
        ("eks-standard", {"network.network_policy_agent": False}, Setup.NOTHING_TO_INSTALL),
    ],
)
def test_some_cnis_enforce_policies_unasked(
    preset: str, changes: dict[str, object], kind: Setup
) -> None:
    design = paths.replace(presets.load(preset), {"security.network_policy": False, **changes})
    setup = assess_setup(design, "security.network_policy", CATALOG)
    assert setup is not None
    assert setup.kind is kind


@pytest.mark.parametrize(
    ("path", "value", "kind"),
    [
        ("observability.alerting", "external", Setup.MANUAL),
        ("observability.alerting", "none", Setup.NOTHING_TO_INSTALL),
        ("platform.backup_tool", True, Setup.MANUAL),
        ("platform.backup_tool", False, Setup.NOTHING_TO_INSTALL),
    ],
)
def test_what_depends_on_the_teams_addons_is_manual(path: str, value: object, kind: Setup) -> None:
    design = paths.replace(presets.load("eks-standard"), {**FEW_ADDONS, path: value})
    setup = assess_setup(design, path, CATALOG)
    assert setup is not None
    assert setup.kind is kind


def test_an_unknown_setup_leaves_the_price() -> None:
    row = open_session("eks-standard", logging="cloudwatch").preview(
        get_question("logging"), "none"
    )
    assert add_setup(row, None).change_usd == row.change_usd


def test_ask_names_only_the_changed_answers_that_leave_a_step(
    capsys: pytest.CaptureFixture[str],
) -> None:
    session = open_session("eks-standard", tracing="x-ray")
    opened = session.design
    session.answer(get_question("policy-engine"), "kyverno")
    for question, value in (("serverless", "knative"), ("tracing", "x-ray"), ("gitops", "flux")):
        session.answer(get_question(question), value, fix=True)
    print_manual_answers(session, opened)
    printed = capsys.readouterr().out
    assert printed.startswith("Serverless platform: Knative. Manual step: set up")
    assert [line for line in printed.splitlines()[1:] if not line.startswith(" ")] == []
