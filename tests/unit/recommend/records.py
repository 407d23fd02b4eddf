"""Small designs, and evaluations whose cost, findings and outcomes a test states itself."""

from dataclasses import replace
from decimal import Decimal
from functools import cache

from advisor.catalog import bundled
from advisor.cost.charges import Category, Charge
from advisor.cost.estimate import Bill
from advisor.decisions import Option
from advisor.model import paths
from advisor.model.derived_fields import record_given_fields, record_held_fields
from advisor.model.gaps import Gap, GapKind
from advisor.plan.resources import ResourceRole
from advisor.recommend.answers.applying import Answer, get_question
from advisor.recommend.answers.given import Given
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.budget import fit_budget
from advisor.recommend.options.option_rows import OptionRow
from advisor.recommend.ranking.ordering import Candidate
from advisor.rules import Finding, Findings, Severity
from advisor.rules.rule import State
from advisor.scenarios import Outcome, ScenarioResult, ScenarioResults
from advisor.scenarios.definitions import load_scenarios
from advisor.scenarios.outcomes import Impact
from advisor.sizing.unschedulable import UnschedulableWorkloadError
from tests.support.tables import EKS, A, B, build_design, workers
from tests.support.versions import KUBERNETES
from tests.unit.recommend.sessions import get_context

CATALOG = bundled()

ENGINE, MANAGED, TOOL = "autoscaling.engine", "control_plane.managed", "provisioner.tool"
NAT, ZONES, BUDGET = "network.nat.mode", "placement.zones", "goals.monthly_budget_usd"

NO_ZONE_GOAL = {"goals.survive_zone_loss": False}
STAGING = NO_ZONE_GOAL | {"goals.environment": "staging"}
DEVELOPMENT = NO_ZONE_GOAL | {"goals.environment": "development"}
ONE_ZONE, TWO_ZONES = {ZONES: [A]}, {ZONES: [A, B]}
KARPENTER = {ENGINE: "karpenter"} | workers(kind="karpenter")
AUTO_MODE = {ENGINE: "auto-mode"} | workers(kind="auto-mode")
SPOT = workers(spot_percent=100)
IMPORTED = {"origin.tool": "eksctl"}
EXISTS = {"origin.exists": True}
TAINTS = [{"key": "dedicated"}]


def kops(*changes):
    """Return a production cluster with 100 pods and three m6i.large workers, after ``changes``."""
    values = {path: value for each in changes for path, value in each.items()}
    return build_design({"kubernetes.version": KUBERNETES} | values)


def eks(*changes):
    """Return the same cluster on EKS, with CloudFormation."""
    return kops(EKS, *changes)


def assumed(*fields):
    """Return the change that makes a design an import which does not show ``fields``."""
    return {"origin.assumed": dict.fromkeys(fields)}


def group(name, instance_type="m6i.large", **fields):
    usual = {"kind": "managed-node-group", "image_family": "al2023"}
    return {"name": name, "instance_types": [instance_type]} | usual | fields


def groups(*pools):
    return {"nodes.pools": list(pools)}


def pods(**fields):
    """Return the change that lists one workload of three pods."""
    shape = {"name": "app", "replicas": 3, "cpu_millicores": 500, "memory_mib": 512}
    return {"workload.shapes": [shape | fields]}


def requests(count):
    """Return the totals of ``count`` pods with 0.2 vCPUs and 0.4 GiB."""
    return {
        "workload.pods": count,
        "workload.cpu_requests_vcpus": count / 5,
        "workload.memory_requests_gib": count * 2 / 5,
    }


def reject_workload(*_, **__):
    raise UnschedulableWorkloadError(eks(pods()).workload.shapes[0], "no node has its GPU", "")


def mark(design, *given, held=()):
    """Return ``design`` as if today's rules had derived everything but ``given``."""
    return record_held_fields(record_given_fields(design, given), held)


def read(design, fields):
    """Return the values of ``fields``, to compare with the expected ones."""
    return {path: paths.get_plain(design, path) for path in fields}


def ask(question, value, pool=None):
    return Answer(get_question(question), value, pool)


_EVALUATIONS, _DERIVATIONS = {}, {}


def evaluate(design):
    key = design.model_dump_json()
    if key not in _EVALUATIONS:
        _EVALUATIONS[key] = get_context().evaluate(design)
    return _EVALUATIONS[key]


@cache
def get_derivation_context():
    return DerivationContext(evaluate, CATALOG, get_context().rules)


def give(*answers):
    """Return the answers for 30 pods in production, with further ones by field."""
    values = {"workload.pods": 30} | {p: value for each in answers for p, value in each.items()}
    return Given(kops(), frozenset(values), values)


def derive(*answers):
    given = give(*answers)
    key = repr(given.values)
    if key not in _DERIVATIONS:
        _DERIVATIONS[key] = fit_budget(given, get_derivation_context())
    return _DERIVATIONS[key]


def derived(*answers, then=None):
    """Return the derived design for ``give(*answers)``, with the manual edits ``then``."""
    design = derive(*answers).design
    return paths.replace(design, then) if then else design


def finding(rule, severity, path="", **fields):
    blank = Finding(
        rule,
        Severity(severity),
        "network",
        f"Title of {rule}",
        "",
        "",
        "",
        path,
        (),
        (),
        State.FIRES,
    )
    return replace(blank, **fields)


ERROR, OTHER_ERROR = finding("NET-901", "error"), finding("NET-902", "error")
WARNING, OTHER_WARNING = finding("NET-903", "warning"), finding("NET-904", "warning")
ADVICE = finding("NET-905", "advice")
UNREAD_MODULE = Gap(GapKind.MODULE, "module.vpc", "it was not downloaded")


def line(usd, **fields):
    """Return an hourly charge for the network. None leaves it without a price."""
    usual = {
        "amount": None if usd is None else Decimal(str(usd)),
        "role": ResourceRole.NETWORK,
        "category": Category.NAT,
        "charge": Charge.NAT_HOURS,
        "description": "VPN",
        "reason": "VPN has no price",
    }
    return evaluate(eks()).bill.lines[0]._replace(**usual | fields)


def node_line(usd, name="workers"):
    return line(usd, role=ResourceRole.WORKERS, category=Category.NODES, group=name)


class _StatedResults(ScenarioResults):
    def __init__(self, real, design, outcomes):
        super().__init__(design, real.catalog, real.parameters)
        self._outcomes = outcomes

    def __getitem__(self, scenario):
        stated = self._outcomes.get(scenario, "unaffected")
        pair = (stated, "unaffected") if isinstance(stated, str) else stated
        workloads, api = (Impact(Outcome(each), f"it is {each}") for each in pair)
        return ScenarioResult(load_scenarios()[scenario], workloads, api, workloads)

    def at_level(self, level):
        return self


def sketch(usd=1000, design=None, *, fired=(), refused=(), lines=(), omitted=(), **outcomes):
    """Return an evaluation that costs ``usd`` plus ``lines``, and is flawless unless stated.

    ``zone="down"`` states the outcome for the workloads, and a pair adds that for the API.
    """
    design = design or eks()
    real = evaluate(design)
    bill = Bill(design.placement.region, (line(usd), *lines), Decimal(730), omitted=tuple(omitted))
    return replace(
        real,
        design=design,
        bill=bill,
        findings=Findings(tuple(fired), (), (), refused=tuple(refused)),
        scenarios=_StatedResults(real.scenarios, design, outcomes),
    )


def candidate(name, usd=1000, design=None, *, objection=None, scope=None, **stated):
    options = {"scope": scope} if scope else {}
    return Candidate(name, sketch(usd, design, **stated), objection, **options)


def option_row(question, value, evaluation, baseline=None, *, option=None, **fields):
    """Return the row of an option that leads to ``evaluation``; None for a rejected one."""
    decision = get_question(question)
    row = OptionRow(
        Option(value, str(value), **option or {}),
        decision.path,
        False,
        baseline or sketch(),
        evaluation,
        evaluation and evaluation.design,
        decision=decision,
    )
    return replace(row, **fields)
