"""A node group for a purpose is valid on every platform, and leaves the other groups alone."""

import pytest

from advisor import api, presets
from advisor.recommend.answers.applying import get_question
from advisor.recommend.ranking.ordering import list_problems
from advisor.session import Session
from advisor.sizing.added_groups import GroupPurpose, build_node_group, list_gpu_types


@pytest.fixture(scope="module")
def context():
    return api.load("ha-kops").context


def add_group(context, preset, purpose):
    session = Session(presets.load(preset), context.evaluate, catalog=context.catalog)
    group = build_node_group(purpose, session.design, context.catalog)
    pools = [pool.model_dump(mode="json") for pool in (*session.design.nodes.pools, group)]
    session.apply({"nodes.pools": pools})
    session.keep_node_counts(group.name)
    return session, group


@pytest.mark.parametrize("purpose", GroupPurpose)
@pytest.mark.parametrize("preset", ["ha-kops", "eks-standard", "eks-auto", "dev"])
def test_a_new_group_brings_no_error_or_warning(context, preset, purpose):
    session, group = add_group(context, preset, purpose)
    known = list_problems(context.evaluate(presets.load(preset)))
    assert [f.message for r, f in list_problems(session.evaluation).items() if r not in known] == []
    assert bool(group.taints) == (purpose is not GroupPurpose.GENERAL)
    has_gpu = context.catalog.require_instance_type(group.instance_types[0]).accelerator_count > 0
    assert has_gpu == (purpose is GroupPurpose.GPU)


@pytest.mark.parametrize("purpose", [GroupPurpose.GENERAL, GroupPurpose.GPU])
def test_another_instance_type_for_the_new_group_leaves_the_others_alone(context, purpose):
    session, group = add_group(context, "eks-standard", purpose)
    larger = list_gpu_types(session.design, context.catalog)[3]
    session.answer(get_question("pool-types"), [larger], group.name)
    assert session.design.nodes.pools[:-1] == presets.load("eks-standard").nodes.pools
