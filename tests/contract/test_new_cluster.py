"""An option's row, the title of its question and the export agree on what needs a new cluster."""

from functools import cache

import pytest

from advisor import decisions
from advisor.actions.export_history.changes import plan_export_update
from advisor.changes.update_behavior import is_irreversible
from advisor.compare import list_irreversible_answers
from advisor.decisions.route import is_on_route
from advisor.errors import AdvisorError
from advisor.formats.writing import export
from advisor.model.documents.folder_design import convert_to_folder_design
from advisor.recommend.answers.applying import get_question
from advisor.session import Session
from advisor.tui.questions.question import build_question
from tests.unit.recommend.sessions import answer, find_group, get_context, open_proposal, preview

pytestmark = pytest.mark.slow

TARGETS = ["kops", "eksctl", "cloudformation", "terraform", "capa", "kubeadm"]
MOST_OPTIONS = 12
"""Longer lists, such as that of the Regions, are tried with their first entries."""


@cache
def plan_first_export(target):
    design, catalog = open_proposal(pods=60, tool=target).design, get_context().catalog
    update = plan_export_update(export(target, design, catalog), None, catalog, is_first=True)
    return convert_to_folder_design(update.export.design), update.record


def open_folder(target):
    design, record = plan_first_export(target)
    context = get_context()
    options = {"stored": True, "keeps_answers": True, "chooses_tool_last": True}
    return Session(design, context.evaluate, rules=context.rules, exported=record.design, **options)


def check_agreement(target, session, row):
    """Return whether the option needs a new cluster; None if it cannot be exported."""
    catalog, running = session.catalog, session.design
    try:
        exported = export(row.design.provisioner.tool.value, row.design, catalog)
        update = plan_export_update(exported, plan_first_export(target)[1], catalog, is_first=False)
    except AdvisorError:
        return None
    assert row.replaces_cluster == bool(update.changes.fixed_fields), (row.path, row.option.label)
    for path in row.irreversible_fields:
        is_added_group = path.endswith("]")
        assert is_added_group or is_irreversible(running, path), (row.option.label, path)
    if row.path in row.irreversible_fields:
        pool = find_group(session, row.decision.id)
        assert build_question(row.decision, running, catalog, pool).one_way
        listed = {decision.path for decision in list_irreversible_answers(running)}
        assert row.decision.path in listed or decisions.get_answer(row.decision, running) is None
    return row.replaces_cluster


@pytest.mark.parametrize(
    ("target", "question", "value", "is_needed"),
    [
        ("kops", "control-plane-count", 1, True),
        ("kops", "control-plane-count", 5, False),
        ("kops", "api-scheme", "internal", True),
        ("kops", "ingress", "traefik", False),
        ("eksctl", "autoscaler", "karpenter", True),
        ("eksctl", "endpoint-public", False, False),
    ],
)
def test_options_that_had_no_warning(target, question, value, is_needed):
    session = open_folder(target)
    assert check_agreement(target, session, preview(session, question, value)) is is_needed


@pytest.mark.long
@pytest.mark.parametrize("target", TARGETS)
def test_every_option_of_the_main_and_the_irreversible_questions(target):
    session, results = open_folder(target), []
    design = session.design
    for decision in decisions.list_wizard_decisions(design):
        if is_on_route(decision, design) or is_irreversible(design, decision.path):
            pool = find_group(session, decision.id)
            if pool and not decisions.applies_to(decision, design, pool):
                continue
            options = session.list_options(decision, pool)
            for option in options[: MOST_OPTIONS if len(options) <= MOST_OPTIONS else 2]:
                is_list = decision.input is decisions.Input.MANY
                row = session.preview(decision, [option.value] if is_list else option.value, pool)
                if row.design is not None and not row.is_current:
                    results.append(check_agreement(target, session, row))
    assert results.count(True) > 10
    assert results.count(False) > 10


@pytest.mark.parametrize(("target", "back"), [("terraform", "managed"), ("kops", "stacked")])
def test_the_cluster_runs_its_last_export_and_not_the_edited_design(target, back):
    session = open_folder(target)
    answer(session, "etcd-topology", "dedicated")
    assert preview(session, "etcd-topology", "dedicated").replaces_cluster, "also once chosen"
    assert not preview(session, "log-retention", 14).replaces_cluster, "that edit is not the cause"
    assert not preview(session, "etcd-topology", back).replaces_cluster


@pytest.mark.long(except_first=True)
@pytest.mark.parametrize("tool", ["cloudformation", "terraform", "capa"])
@pytest.mark.parametrize("is_running", [False, True])
def test_the_next_tool_after_eksctl_stays_on_eks(tool, is_running):
    session = open_folder("kops")
    session.apply({"identity.discovery_store": "s3://acme-oidc", "origin.exists": is_running})
    session.answer(get_question("tool"), "eksctl")
    session.answer(get_question("tool"), tool)
    assert session.design.control_plane.managed
    session.answer(get_question("tool"), "kops")
    assert session.design.identity.discovery_store == "s3://acme-oidc"
