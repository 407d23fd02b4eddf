"""A tool that external etcd forced ends with that answer, unless the cluster exists."""

import pytest

from advisor import presets
from advisor.model.derived_fields import has_given_tool, update_origin
from advisor.recommend.answers.estimates import list_estimates, mark_default_estimates
from advisor.report.wording.effects import describe_option
from advisor.report.wording.recommendations import describe_irreversible_changes
from tests.unit.recommend.sessions import answer, get_context, open_proposal, preview, reopen

pytestmark = pytest.mark.slow

EXTERNAL, STACKED = ("etcd-topology", "dedicated"), ("etcd-topology", "stacked")
ROUTES = [pytest.param(True, id="wizard"), pytest.param(False, id="plain")]


def answer_in_new_run(design, option, keeps_answers):
    session = reopen(design, keeps_answers=keeps_answers)
    answer(session, *option)
    return session.design


@pytest.mark.parametrize("there", ROUTES)
@pytest.mark.parametrize("back", ROUTES)
@pytest.mark.parametrize("tool", ["kops", None])
def test_stacked_etcd_gives_the_kops_design_by_every_route(tool, there, back):
    external = answer_in_new_run(open_proposal(pods=60, tool=tool).design, EXTERNAL, there)
    assert (external.provisioner.tool, has_given_tool(external)) == ("cloudformation", False)
    stacked = answer_in_new_run(external, STACKED, back)
    expected = open_proposal(pods=60, tool="kops").design
    assert stacked.model_dump(exclude={"origin"}) == expected.model_dump(exclude={"origin"})
    assert has_given_tool(stacked) == bool(tool)


@pytest.mark.parametrize("route", ROUTES)
def test_a_saved_copy_of_a_preset_returns_to_kops(route):
    external = answer_in_new_run(presets.load("ha-kops"), EXTERNAL, route)
    saved = mark_default_estimates(external, get_context().catalog)
    assert list_estimates(saved)
    edited = answer_in_new_run(saved, ("log-retention", 14), route)
    assert edited.provisioner.tool == "cloudformation"
    assert answer_in_new_run(edited, STACKED, route).provisioner.tool == "kops"


@pytest.mark.parametrize("route", ROUTES)
@pytest.mark.parametrize("reason", [("cluster-exists", True), ("tool", "cloudformation")])
def test_a_tool_that_was_deployed_or_confirmed_stays(reason, route):
    design = open_proposal(pods=60, tool="kops").design
    for option in (EXTERNAL, reason, STACKED):
        design = answer_in_new_run(design, option, route)
    assert (design.provisioner.tool, design.etcd.topology) == ("cloudformation", "stacked")


@pytest.mark.parametrize(
    ("option", "platform"),
    [(EXTERNAL, "CloudFormation with external etcd"), (("control-plane", True), "EKS")],
)
def test_another_platform_needs_a_new_cluster_only_if_one_exists(option, platform):
    draft = open_proposal(pods=60, tool="kops")
    assert not preview(draft, *option).replaces_cluster
    running = reopen(update_origin(draft.design, exists=True))
    assert not preview(running, "control-plane-count", 5).replaces_cluster
    row = preview(running, *option)
    assert describe_option(row).startswith("needs a new cluster · ")
    assert describe_irreversible_changes(row.running, row.design, row.irreversible_fields) == (
        "This needs a new cluster. One that runs kops with stacked etcd cannot change to "
        f"{platform}."
    )
