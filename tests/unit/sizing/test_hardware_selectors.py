"""Proposals for random selectors, checked against Karpenter's own instance type reference."""

from __future__ import annotations

import csv
import json
import random
from pathlib import Path

import pytest
import yaml

from advisor import api
from advisor.catalog import bundled
from advisor.catalog.instance_labels import describe_instance_type
from advisor.errors import ExitCode
from advisor.plan.karpenter.node_claims import list_priced_types
from advisor.sizing.unschedulable import UnschedulableWorkloadError

_LINES = Path(__file__).with_name("karpenter_labels.csv").read_text("utf-8").splitlines()
REFERENCE = {
    row.pop("type"): row for row in csv.DictReader(ln for ln in _LINES if not ln.startswith("#"))
}
NUMBERS = ("local-nvme", "gpu-memory", "gpu-count", "network-bandwidth", "generation")
WORDS = ("gpu-name", "cpu-manufacturer")
PREFIXES = ("karpenter.k8s.aws/instance-", "eks.amazonaws.com/instance-")
REGIONS = ("us-east-1", "us-west-2", "eu-central-1", "sa-east-1")


def get_label(name: str, key: str) -> str:
    family, _, size = name.partition(".")
    labels = {"type": name, "family": family, "size": size, **REFERENCE[name]}
    return labels[key.partition("/instance-")[2]]


def satisfies(name: str, expressions: list[dict]) -> bool:
    def holds(value: str, operator: str, values: list[str]) -> bool:
        if operator in ("Gt", "Lt"):
            sign = 1 if operator == "Gt" else -1
            return bool(value) and sign * (int(value) - int(values[0])) > 0
        answers = {"In": value in values, "NotIn": value not in values, "Exists": bool(value)}
        return answers.get(operator, not value)

    return all(
        holds(get_label(name, each["key"]), each["operator"], each.get("values", []))
        for each in expressions
        if "/instance-" in each["key"]
    )


def draw_selector(rng: random.Random) -> list[dict]:
    """The first label must be present, so that only one platform can run the pods."""
    prefix, expressions = rng.choice(PREFIXES), []
    for label in rng.sample((*NUMBERS, *WORDS), rng.randint(1, 3)):
        operators = ["In", "Gt", "Gt", "Lt"] if label in NUMBERS else ["In", "In"]
        operator = rng.choice(operators + ["Exists", "NotIn", "DoesNotExist"] * bool(expressions))
        known = sorted({row[label] for row in REFERENCE.values()} - {""})
        count = {"Gt": 1, "Lt": 1, "In": rng.randint(1, 2), "NotIn": 1}.get(operator, 0)
        values = rng.sample(known, count)
        expressions.append({"key": prefix + label, "operator": operator, "values": values})
    return expressions


def write_deployment(folder: Path, expressions: list[dict]) -> Path:
    terms = {"nodeSelectorTerms": [{"matchExpressions": expressions}]}
    pod = {
        "affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}},
        "containers": [{"name": "app", "resources": {"requests": {"cpu": "10m", "memory": "8Mi"}}}],
    }
    path = folder / "app.json"
    body = {"metadata": {"name": "app"}, "spec": {"replicas": 2, "template": {"spec": pod}}}
    path.write_text(json.dumps({"apiVersion": "apps/v1", "kind": "Deployment", **body}))
    return path


def list_matching_types(region: str, expressions: list[dict]) -> list[str]:
    book = bundled().book(region)
    sold = (n for n in REFERENCE if book.on_demand(n) and book.offered_in(n) != frozenset())
    return [name for name in sold if satisfies(name, expressions)]


def test_the_catalog_gives_each_type_the_labels_of_the_reference():
    differences = [
        (name, label)
        for name, row in REFERENCE.items()
        if (own := describe_instance_type(bundled().require_instance_type(name)))
        for label, value in row.items()
        if (label in own or not bundled().is_previous(name)) and own[label] != (value or None)
    ]
    assert len(REFERENCE) > 1_300
    # Karpenter corrected these in its source after it published the reference.
    assert differences == [(f"g7.{n}xlarge", "network-bandwidth") for n in (2, 4, 8)]


@pytest.mark.long
@pytest.mark.parametrize("seed", range(40))
def test_a_proposal_satisfies_a_random_selector_or_no_type_does(seed, tmp_path):
    rng = random.Random(seed)
    region, expressions = rng.choice(REGIONS), draw_selector(rng)
    matching = list_matching_types(region, expressions)
    manifests = [write_deployment(tmp_path, expressions)]
    try:
        result = api.propose(manifests=manifests, region=region)
    except UnschedulableWorkloadError as error:
        refusal = error
    else:
        for design in result.designs.values():
            check_design(design, expressions)
        assert result.recommended is not None
        check_export(result.recommended, expressions)
        return
    assert matching == []
    assert refusal.exit_code == ExitCode.FINDINGS
    assert '"default/app"' in refusal.message
    assert expressions[0]["key"] in refusal.message
    assert "the nearest is" in refusal.message


def find_workers(design):
    (pool,) = (
        pool
        for pool in design.nodes.pools
        if pool.name not in ("system", "general-purpose") or len(design.nodes.pools) == 1
    )
    return pool


def check_design(design, expressions):
    pool = find_workers(design)
    priced = {*list_priced_types(pool, design, bundled()), *pool.instance_types}
    # The catalog also has types that are newer than the reference.
    assert [name for name in priced & REFERENCE.keys() if not satisfies(name, expressions)] == []
    assert pool.desired > 0


def check_export(design, expressions):
    files = api.export(api.load(design), "terraform").files
    name = find_workers(design).name
    node_pools = [
        document
        for path, text in files.items()
        if path.endswith(".yaml") and "kind: NodePool" in text
        for document in yaml.safe_load_all(text)
        if document["kind"] == "NodePool" and document["metadata"]["name"].startswith(name)
    ]
    assert node_pools
    for node_pool in node_pools:
        requirements = node_pool["spec"]["template"]["spec"]["requirements"]
        (listed,) = (r["values"] for r in requirements if r["key"].endswith("/instance-type"))
        known = [name for name in listed if name in REFERENCE]
        assert not known or any(satisfies(name, expressions) for name in known)
