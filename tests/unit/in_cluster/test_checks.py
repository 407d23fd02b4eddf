"""Each check reports its fault at the object, and stays silent on working or unknown values."""

import random
from functools import cache
from io import BytesIO
from pathlib import Path

import pytest
import yaml

from advisor.catalog import bundled
from advisor.formats.importer import import_file
from advisor.formats.objects.fields import UNKNOWN
from advisor.formats.objects.inventory import Inventory, merge_inventories
from advisor.formats.workloads.collector import ObjectCollector
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.design_fields import fill_design
from advisor.in_cluster.findings import find_problems, load_check_definitions
from tests.support.sample_sizes import is_exhaustive

DATA = yaml.load(Path(__file__).with_name("cases.yaml").read_text(), yaml.CSafeLoader)
CHECKED_IN_TERRAFORM = {"K8S-028", "K8S-048", "K8S-061", "K8S-080", "K8S-087"}
CHECKED_WITH_EXPORT = {"K8S-090", "K8S-091", "K8S-092"}


@cache
def import_cluster(name):
    text = DATA["clusters"]["base"] + DATA["clusters"][name]
    return import_file(text.encode(), "cluster.yaml", catalog=bundled())


def check_objects(text, cluster="nodes"):
    imported, collector = import_cluster(cluster), ObjectCollector()
    collector.read(BytesIO(text.encode()), "objects.yaml")
    inventory = merge_inventories(
        [collector.inventory.build(), Inventory() if imported.objects is None else imported.objects]
    )
    design = fill_design(JoinedCluster(imported.design, inventory, bundled())).design
    return find_problems(JoinedCluster(design, inventory, bundled()))


def get_severity(problem):
    highest = load_check_definitions().get(problem.check, {}).get("severity", "warning")
    return "warning" if highest == "error" and not problem.is_proven else highest


def build_text(objects, old, new):
    text = DATA["objects"][objects]
    assert old in text
    return text.replace(old, new, 1) if old else f"{text}---\n{new}\n"


@pytest.mark.parametrize("name", DATA["objects"])
def test_working_objects_have_no_problems(name):
    assert check_objects(DATA["objects"][name], "auto" if name == "auto-pool" else "nodes") == []


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("case", DATA["cases"], ids=lambda case: f"{case[0]}-{case[5]}")
def test_fault_is_reported(case):
    check, severity, objects, old, new, message, *cluster = case
    problems = check_objects(build_text(objects, old, new), *cluster)
    matching = [each for each in problems if each.check == check and message in each.message]
    assert {get_severity(each) for each in matching} == {severity}, problems
    assert matching[0].position.file == "objects.yaml"


def test_one_valid_security_group_term_satisfies_the_karpenter_crd():
    assert check_objects(build_text("karpenter", "{id: sg-01}", "{id: sg-01, name: a}")) == []


def test_every_check_has_a_case():
    covered = {case[0] for case in DATA["cases"]} | CHECKED_IN_TERRAFORM | CHECKED_WITH_EXPORT
    assert set(load_check_definitions()) - covered == set()


def iter_fields(value):
    for key in value if isinstance(value, dict) else range(len(value)):
        yield value, key
        if isinstance(value[key], dict | list):
            yield from iter_fields(value[key])


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("name", DATA["objects"])
def test_an_unknown_value_causes_no_problem(name):
    documents = list(yaml.load_all(DATA["objects"][name], yaml.CSafeLoader))
    for parent, key in list(iter_fields(documents)):
        if parent is not documents and key not in ("apiVersion", "kind"):
            original, parent[key] = parent[key], UNKNOWN
            text = yaml.dump_all(documents, Dumper=yaml.CSafeDumper)
            assert check_objects(text, "auto" if name == "auto-pool" else "nodes") == [], key
            parent[key] = original


@pytest.mark.slow
@pytest.mark.parametrize("name", DATA["objects"])
def test_values_of_the_wrong_type_raise_nothing(name):
    draw, junk = (
        random.Random(name),
        (None, "", 0, -1, True, [], {}, [[]], [{}], ["a"], {"a": {}}, "²"),
    )
    documents = list(yaml.load_all(DATA["objects"][name], yaml.CSafeLoader))
    for parent, key in list(iter_fields(documents)):
        original = parent[key]
        for value in junk if is_exhaustive() else [draw.choice(junk)]:
            parent[key] = value
            problems = check_objects(yaml.dump_all(documents, Dumper=yaml.CSafeDumper))
            assert all(each.message and each.remedy for each in problems)
        parent[key] = original


SECRETS = """
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  annotations:
    alb.ingress.kubernetes.io/auth-idp-oidc: '{"ClientSecret": "424242"}'
    alb.ingress.kubernetes.io/conditions.a: '[{"values": ["424242"]'
    alb.ingress.kubernetes.io/conditions.b: [{values: ["424242"]}]
    alb.ingress.kubernetes.io/conditions.c: '[{"values": ["424242", "${HOST}"]}]'
    example.com/pin: 424242
---
apiVersion: karpenter.k8s.aws/v1
kind: EC2NodeClass
spec: {userData: ["424242"], user_data: "424242"}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
spec:
  chart: {spec: {chart: a}}
  values: {ingress: {annotations: {alb.ingress.kubernetes.io/conditions.a: "424242"}}}
"""


def test_secrets_in_checked_fields_are_not_kept():
    collector = ObjectCollector()
    collector.read(BytesIO(SECRETS.encode()), "objects.yaml")
    inventory = collector.inventory.build()
    kept = [*(one.body for one in inventory.objects), *(one.values for one in inventory.releases)]
    assert len(kept) == 3
    assert "424242" not in str(kept)
