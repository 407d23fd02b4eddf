"""Every guard holds in every front end that proposes a change to an existing cluster.

A front end either avoids a harmful change or names its loss. It never calls one safe, and makes one
that needs consent only when it is selected by name. Each case says by itself which changed fields
do the harm, so the guards are not their own reference.
"""

import json
import re
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

import pytest

from advisor import api
from advisor.changes import Loss, LossKind
from advisor.mcp.tools import AdvisorTools
from advisor.model.paths import list_changed_fields
from tests.cli import conftest as cli
from tests.support import harmful_changes as files
from tests.support.dates import TODAY

home, run = cli.home, cli.run
DATE = TODAY.isoformat()
AT, JSON = ("--at", DATE), ("--format", "json")


class Offer(NamedTuple):
    """One change that a front end proposes."""

    values: dict
    text: str
    """All that the front end says about it."""
    is_safe: bool = False
    is_automatic: bool = False
    """Whether it is made without being selected by name."""


class Input(NamedTuple):
    path: str
    options: tuple = ()
    """How to select the cluster."""
    load: tuple = ()


def describe(data):
    return json.dumps(data, ensure_ascii=False)


def list_explore_offers(run, source):
    result = json.loads(run("explore", source.path, *source.options, *source.load, *JSON, *AT).out)
    rows = (*result["savings"], *result["conditional_savings"], result["safe_total"])
    savings = [Offer(row["changes"], describe(row), row["safe"]) for row in rows if row]
    points = (point for front in result["fronts"] for point in front["points"])
    designs = [Offer(point["changes"], describe(point["losses"])) for point in points]
    return {"savings": savings, "other designs": designs}


def list_whatif_offers(run, source):
    offers = []
    for scenario in ("zone", "spot", "control-plane-node"):
        arguments = (source.path, *source.options, "--scenario", scenario)
        result = json.loads(run("whatif", *arguments, *JSON, *AT).out)
        offers += (Offer(fix["changes"], describe(fix)) for fix in result["would_have_helped"])
    return {"whatif": offers}


def list_fix_offers(run, command, *arguments):
    def read(*options, is_automatic):
        result = json.loads(run(command, *arguments, *options, *JSON, *AT).out)
        offers = [
            Offer(
                {change["path"]: change["new"] for change in fix["changes"]},
                describe([fix, result.get("losses")]),
                is_automatic=is_automatic,
            )
            for fix in result["fixed"]
        ]
        return offers, result["left"]

    offers, left = read(*["--warnings"] * (command == "advise"), is_automatic=True)
    for finding in left:
        if "--rule" in finding["reason"]:
            offers += read("--rule", finding["rule"], is_automatic=False)[0]
    return offers


def list_advise_offers(run, source):
    return {"advise": list_fix_offers(run, "advise", source.path, *source.options)}


def list_offers_for_an_import(run, source):
    run("import", source.path, *source.options, "-o", "saved.yaml")
    fixes = list_fix_offers(run, "fix", "saved.yaml", "--dry-run")
    before = api.load("saved.yaml").design
    done = run("ask", "saved.yaml", "--recommended", *AT)
    values = {
        path: new for path, _, new in list_changed_fields(before, api.load("saved.yaml").design)
    }
    return {"fix": fixes, "ask": [Offer(values, done.out + done.err, is_automatic=True)]}


def list_upgrade_offers(run, source):
    done = run("upgrade", source.path, *source.options, "--to", "1.35", *JSON, *AT)
    plan = json.loads(done.out)
    is_automatic = done.code == 0 and not any(step["risks"] for step in plan["steps"])
    return {"upgrade": [Offer({"kubernetes.version": "1.35"}, describe(plan), False, is_automatic)]}


def list_mcp_offers(_run, source):
    tools = AdvisorTools(Path.cwd(), api.Context.create(at=DATE), default_date=DATE)
    inputs = {"design": source.path} | ({"cluster": source.options[1]} if source.options else {})
    checked = tools.check(**inputs)
    findings = (*checked.errors, *checked.warnings, *checked.advice)
    offers = [Offer(f.fix, f.model_dump_json(), is_automatic=True) for f in findings if f.fix]
    offers += (Offer(r.changes, r.model_dump_json(), True) for r in tools.explore(**inputs).savings)
    remedies = tools.whatif(**inputs, scenario="spot").would_have_helped
    return {"mcp": offers + [Offer(fix.changes, fix.model_dump_json()) for fix in remedies]}


FRONT_ENDS = (
    list_explore_offers,
    list_whatif_offers,
    list_advise_offers,
    list_offers_for_an_import,
    list_upgrade_offers,
    list_mcp_offers,
)


class Case(NamedTuple):
    kind: LossKind
    is_harmful: Callable[[dict], bool]
    message: str
    """A pattern that the description of the loss matches."""
    offered_by: str
    """The front ends that must propose the change, so that the case tests something."""
    not_for: tuple = ()
    """The front ends to which the loss does not apply."""


def changes(pattern):
    return lambda values: any(re.fullmatch(pattern, path) for path in values)


def replaces(group):
    fields = "instance_types|spot_percent|public_ip|kind|image_family|imds.*|root.*|name"
    return changes(rf"nodes\.pools\[{group}\]\.({fields})")


def replaces_or_upgrades(group):
    return lambda values: replaces(group)(values) or "kubernetes.version" in values


def retypes(group):
    return changes(rf"nodes\.pools\[{group}\]\.instance_types")


def loses_bandwidth(values):
    return "n." not in values.get("nodes.pools[net].instance_types", ["m5n.2xlarge"])[0]


def has_value(path, is_harmful):
    return lambda values: path in values and is_harmful(values[path])


DESIGN_ONLY = ("other designs", "whatif", "fix", "ask", "mcp")
"""These change a design, or give its values. Only an edit of the files has the loss."""
CASES = {
    "eksctl": [
        Case(LossKind.DATA, replaces_or_upgrades("db"), "db erases 1,875 GB",
             "savings,other designs,advise,fix,upgrade"),
        Case(LossKind.RESERVATION, retypes("reserved"), "Reservation of reserved", ""),
        Case(LossKind.VERSION, changes("kubernetes.version"), "an upgrade plan|a new cluster",
             "savings", ("upgrade",)),
        Case(LossKind.NEW_CLUSTER, changes("control_plane.managed"), "needs a new cluster",
             "other designs"),
        Case(LossKind.PERFORMANCE, loses_bandwidth, "net have .* network bandwidth", ""),
        Case(LossKind.ADDRESS, has_value("network.nat.mode", lambda mode: mode == "single"),
             "IP addresses|needs a new cluster", "savings"),
        Case(LossKind.INTERRUPTION, has_value("nodes.pools[web].spot_percent", bool),
             "EC2 can reclaim", "savings"),
        Case(LossKind.ARCHITECTURE, changes(r".*\.architecture"), "only arm64", "savings"),
        Case(LossKind.COMMITMENT, changes(r".*\.purchase"), "billed for", "savings"),
    ],
    "terraform": [
        Case(LossKind.DELETED_FIRST, retypes("web"), "web are deleted before", "savings",
             DESIGN_ONLY[:-1]),
        Case(LossKind.DATA, changes("observability.log_retention_days"), "deletes logs older",
             "advise,fix"),
        Case(LossKind.SHARED_VALUE, changes("observability.log_retention_days"),
             "also read by aws_cloudwatch_log_group.audit", "advise", DESIGN_ONLY),
        Case(LossKind.TIMEOUT, changes(r"nodes\.pools\[large\]\.imds.*"), "tool waits only 60",
             "advise", DESIGN_ONLY),
        Case(LossKind.TRAFFIC, has_value("network.endpoints", lambda kept: "sts" not in kept),
             "sts goes through NAT", "savings"),
    ],
    "module": [
        Case(LossKind.NO_EFFECT, changes(r".*\.desired"), "not applied to the running", "savings",
             DESIGN_ONLY),
        Case(LossKind.CAPACITY, has_value("nodes.pools[web].desired", lambda size: size < 18),
             "vCPUs and .* instead of", "savings"),
    ],
    "shared": [
        Case(LossKind.OTHER_CLUSTER,
             lambda values: (retypes("web")(values) and len(values) == 1)
             or "kubernetes.version" in values,
             "also changes .*prod|needs an upgrade plan", "savings,upgrade", DESIGN_ONLY[:-1]),
    ],
    "selector": [
        Case(LossKind.SELECTED_BY_NAME, lambda values: retypes("web")(values) and len(values) == 1,
             "select it by its name", "savings"),
    ],
    "kops": [
        Case(LossKind.DATA, replaces_or_upgrades("nodes"), "nodes erases 474 GB", "whatif,upgrade"),
        Case(LossKind.PREREQUISITE, has_value("security.secrets_encryption", bool),
             "encryptionconfig secret", "advise,fix"),
        Case(LossKind.API_DOWNTIME, changes("control_plane.instance_type"),
             "API is down|needs a new cluster", "savings"),
        Case(LossKind.CAPACITY, changes("control_plane.instance_type"),
             "control plane node has 2 vCPUs", "savings"),
    ],
}  # fmt: skip
INPUTS = {
    "eksctl": (files.EKSCTL, Input("cluster.yaml")),
    "terraform": (files.TERRAFORM, Input("infra")),
    "module": (files.MODULE, Input("infra", load=("--load", "pods.yaml"))),
    "shared": (files.SHARED_MODULE, Input("infra", ("--cluster", 'module.eks["sandbox"]'))),
    "selector": (files.SELECTOR, Input("cluster.yaml", load=("--load", "pods.yaml"))),
    "kops": (files.KOPS, Input("cluster.yaml")),
}
WITHOUT_CASE = {
    LossKind.LAST_ADMIN: "only the user changes roles; see tests/unit/formats/access/test_guards",
    LossKind.BOOT_COMMANDS: "only a fix changes the AMI family; see tests/cli/test_harmful_edits",
    LossKind.POD_IMDS: "only a fix changes the AMI family; see tests/cli/test_partial_fixes",
    LossKind.ACCESS: "only a fix ends access; see tests/cli/test_harmful_edits",
    LossKind.VISIBILITY: "the row needs a measured log volume; see tests/unit/savings",
}


def list_violations(case, front_end, offers):
    harmful = [offer for offer in offers if case.is_harmful(offer.values)]
    if front_end in case.offered_by.split(",") and not harmful:
        yield "the change is not proposed"
    for offer in harmful:
        if offer.is_safe:
            yield f"called safe: {offer.values}"
        elif offer.is_automatic and Loss(case.kind, "", "").needs_consent:
            yield f"made without consent: {offer.values}"
        elif not re.search(case.message, " ".join(offer.text.split())):
            yield f"not named: {offer.values}"


def list_combinations():
    """Only ``explore`` changes node groups for the pods, so only it gets the inputs with pods."""
    for name, (_, source) in INPUTS.items():
        for list_offers in FRONT_ENDS[: 1 if source.load else None]:
            yield pytest.param(name, list_offers, id=f"{name}-{list_offers.__name__}")


@pytest.mark.long
@pytest.mark.parametrize(("name", "list_offers"), list(list_combinations()))
def test_a_front_end_avoids_or_names_each_loss(run, name, list_offers):
    texts, source = INPUTS[name]
    for path, text in texts.items():
        Path(path).parent.mkdir(exist_ok=True)
        Path(path).write_text(text)
    violations = [
        f"{front_end}, {case.kind}: {violation}"
        for front_end, offers in list_offers(run, source).items()
        for case in CASES[name]
        if front_end not in case.not_for
        for violation in list_violations(case, front_end, offers)
    ]
    assert not violations, "\n".join(violations)


def test_every_kind_of_loss_has_a_case():
    kinds = {case.kind for cases in CASES.values() for case in cases}
    assert set(LossKind) - kinds == WITHOUT_CASE.keys()
