"""Titles, labels and synonyms name questions and values, and never hide an ID or a value."""

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.decisions import Input, Option, list_offered_options
from advisor.decisions.lookup import answer_hints
from advisor.decisions.lookup.question_names import (
    find_question,
    list_question_names,
    list_questions,
)
from advisor.decisions.lookup.synonyms import QUESTION_SYNONYMS, VALUE_SYNONYMS, list_value_synonyms
from advisor.decisions.lookup.typed_values import (
    _list_full_names,
    find_option,
    format_answer,
    normalize_value,
    parse_typed_value,
)
from advisor.decisions.lookup.unmodeled_topics import find_unmodeled_topic
from advisor.decisions.options import list_known_regions
from advisor.decisions.route import ROUTE
from advisor.errors import AdvisorError

KOPS, EKS = presets.load("ha-kops"), presets.load("eks-standard")


def parse(answer, design=KOPS):
    name, _, text = answer.partition("=")
    question = find_question(name, design)
    pool = design.nodes.pools[0].name if question.pool else None
    return question.id, parse_typed_value(question, text, design, bundled(), pool)


def test_every_name_gives_its_question_on_some_platform():
    for question in list_questions():
        for name in list_question_names(question):
            assert question in (find_question(name, KOPS), find_question(name, EKS)), name
        assert find_question(question.id.upper().replace("-", " ")) is question
        assert find_question(question.path).path == question.path


def test_synonyms_belong_to_questions_and_values_that_exist():
    questions = {question.id: question for question in list_questions()}
    assert QUESTION_SYNONYMS.keys() <= questions.keys()
    assert not any(find_unmodeled_topic(s) for each in QUESTION_SYNONYMS.values() for s in each)
    for question, synonyms in VALUE_SYNONYMS.items():
        options = list_known_regions() if question == "region" else questions[question].options
        assert synonyms.keys() <= {format_answer(o.value) for o in options}


def test_every_value_label_and_synonym_gives_its_option():
    for question in list_questions():
        for option in question.options:
            value = format_answer(option.value)
            for word in (value, option.label, *list_value_synonyms(question.id, value)):
                for spelling in (word, word.lower(), word.upper()):
                    assert find_option(question, question.options, spelling) is option, word


@pytest.mark.slow
@pytest.mark.parametrize("design", [KOPS, EKS], ids=["kops", "eks"])
def test_every_label_on_offer_is_an_answer(design):
    for question in list_questions():
        if question.options_from == "instance-types":  # hundreds of labels that equal their values
            continue
        pool = design.nodes.pools[0].name if question.pool else None
        for option in list_offered_options(question, design, bundled(), pool):
            expected = [option.value] if question.input is Input.MANY else option.value
            assert parse(f"{question.id}={option.label}", design) == (question.id, expected)


@pytest.mark.parametrize("design", [KOPS, EKS], ids=["kops", "eks"])
def test_the_title_of_a_main_answer_names_a_question_behind_it(design):
    exceptions = {"Control plane": "control-plane", "Nodes": "pool-desired"}  # an ID, and a form
    for screen in ROUTE:
        question = find_question(screen.title, design)
        assert question.id in (exceptions.get(screen.title), *screen.questions), screen.title


@pytest.mark.parametrize(
    ("answer", "question", "value"),
    [
        ("Region=Ireland", "region", "eu-west-1"),
        ("platform=EKS", "control-plane", True),
        ("API access=private", "api-scheme", "internal"),
        ("gitops=ArgoCD", "gitops", "argo-cd"),
        ("mesh=off", "mesh", "none"),
        ("availability=99.9%", "availability-target", 99.9),
        ("compliance=PCI DSS, hipaa nist", "compliance", ["pci", "hipaa", "nist"]),
        ("compliance=None", "compliance", []),
        (f"version=v{KOPS.kubernetes.version}", "kubernetes-version", KOPS.kubernetes.version),
        ("size=1,200 pods", "pods", 1200),
        ("size=1 pod", "pods", 1),
        ("memory=0.5Gi", "memory-requests", 0.5),
        ("budget=$4,000/month", "budget", 4000),
        ("budget=400 USD", "budget", 400),
        ("budget=not set", "budget", None),
        ("oidc-client=not set", "oidc-client", None),
    ],
)
def test_an_answer_in_the_wizards_words(answer, question, value):
    assert parse(answer) == (question, value)


@pytest.mark.parametrize(
    "answer",
    ["masters=-1", "availability=999", "memory=64Gb", "budget=$2m", "pods=$5", "pods=1,20"],
)
def test_a_similar_value_is_rejected(answer):
    with pytest.raises(AdvisorError, match="is not a valid"):
        parse(answer)


def test_a_value_that_is_not_on_offer_selects_no_similar_option():
    cni = find_question("cni")
    others = [option for option in cni.options if option.value != "cilium"]
    assert find_option(cni, others, "Cilium") is None  # "Cilium (ENI mode)" is among them
    with pytest.raises(AdvisorError, match='"Karpenter" is not available'):
        parse("interruption=karpenter")


@pytest.mark.parametrize(("text", "value"), [(" Prod", "production"), ("other", "other")])
def test_a_value_is_normalized_without_a_design(text, value):
    assert normalize_value(find_question("env"), text) == value


@pytest.mark.parametrize(
    ("name", "text", "first"),
    [
        ("mastres", "1", "control-plane-count"),
        ("ha", "true", "control-plane-count"),
        ("os", "bottlerocket", "pool-image"),
        ("os", "linux", "pool-os"),
        ("karpenter", "true", "autoscaler"),
        ("eks", "", "control-plane"),
        ("admin access cidrs", "", "api-ranges"),
        ("cidr", "10.1.0.0/16", "vpc-range"),
    ],
)
def test_the_closest_question(name, text, first):
    assert find_question(name) is None
    assert answer_hints.find_closest_questions(name, text, KOPS)[0].id == first


def test_five_matches_are_listed_with_their_values():
    lines = answer_hints.suggest_questions("backup", "1", KOPS).splitlines()[1:]
    assert len([line for line in lines if line[2] != " "]) == 5
    table = answer_hints.format_questions([find_question("rto"), find_question("hubble")], EKS)
    assert " ".join(table.split()) == (
        "rto Recovery time objective (RTO): a number (minutes) hubble Hubble flow visibility: "
        "true (Enabled), false (Disabled). Does not apply to this design."
    )
    assert answer_hints.format_questions(list_questions(), None).count("Does not apply") == 0


@pytest.mark.parametrize("name", ["qqq", ""])
def test_without_a_match_every_id_is_listed(name):
    hint = answer_hints.suggest_questions(name, "1", KOPS)
    listed = hint.removeprefix("Valid IDs:").removesuffix(".").replace(",", " ").split()
    assert listed == [question.id for question in list_questions()]
    assert "zone-count" in listed
    assert max(map(len, f"Hint: {hint}".splitlines())) <= 80


@pytest.mark.parametrize(
    ("name", "text", "other"),
    [
        ("azs", "eu-central-1a,eu-central-1b", "zones"),
        ("control-plane", "3", "control-plane-count"),
        ("etcd", "3", "etcd-members"),
        ("platform", "kops", "tool"),
        ("nodes", "m6i.large", "pool-types"),
        ("spot", "50%", "pool-spot"),
        ("vpc", "10.1.0.0/16", "vpc-range"),
        ("vpc", "10.1.0.0", None),
        ("masters", "2", None),
        ("etcd", "yes", None),
    ],
)
def test_a_rejected_value_names_the_question_that_takes_it(name, text, other):
    hint = answer_hints.suggest_other_question(find_question(name), name, text, KOPS, bundled())
    assert hint.partition(" (")[0] == (f"Did you mean {other}={text}" if other else "")


@pytest.mark.parametrize(
    ("name", "design", "answer"),
    [("masters", EKS, "tool=kops"), ("etcd-members", KOPS, "etcd-topology=dedicated")],
)
def test_a_question_that_does_not_apply_names_the_answer_that_raises_it(name, design, answer):
    hint = answer_hints.suggest_prerequisite(find_question(name), design, None)
    assert hint == f"Also answer {answer}."


@pytest.mark.parametrize("text", ["Own nodes", "Own nodes (switches to kops)"])
def test_an_option_that_switches_the_tool_is_named_with_or_without_that_remark(text):
    option = Option("dedicated", "Own nodes", switches_to="kops")
    assert text in _list_full_names(find_question("etcd-topology"), option)
