"""A NodePool's disruption settings are exported, read back and reported."""

from __future__ import annotations

import pytest

from advisor import api, presets
from advisor.catalog import bundled
from advisor.formats.coverage import State
from advisor.formats.objects.fields import UNKNOWN
from advisor.formats.workloads.node_pools import read_node_pool
from advisor.formats.writing import coverage_of
from advisor.model import paths
from advisor.model.imported.assumed_fields import is_assumed
from tests.support.field_edits import build_cluster
from tests.support.node_pools import (
    CLUSTER,
    build_node_pool,
    list_exported_objects,
    load_with_objects,
    read_inventory,
)

DEFAULT = "WhenEmptyOrUnderutilized"


def set_disruption(design, policy, period):
    at = f"nodes.pools[{design.nodes.pools[-1].name}]"
    changes = {f"{at}.consolidation_policy": policy, f"{at}.termination_grace_period": period}
    return paths.replace(design, changes)


def export_node_pools(design):
    return [each for each in list_exported_objects(design) if each.get("kind") == "NodePool"]


def describe(manifest):
    spec = manifest["spec"]
    period = spec["template"]["spec"].get("terminationGracePeriod")
    return spec["disruption"]["consolidationPolicy"], period


def build_manifest(policy, period):
    manifest = build_node_pool()
    manifest["spec"]["disruption"] = {"consolidationPolicy": policy}
    manifest["spec"]["template"]["spec"]["terminationGracePeriod"] = period
    return manifest


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("settings", [(DEFAULT, None), ("WhenEmpty", None), (DEFAULT, "1h30m")])
def test_every_node_pool_of_a_group_has_its_settings_and_is_read_back(settings):
    manifests = export_node_pools(set_disruption(presets.load("spot-saver"), *settings))
    assert list(map(describe, manifests)) == [settings, settings]
    fields = read_node_pool(read_inventory(manifests).objects[0], None).fields
    assert (fields["consolidation_policy"], fields["termination_grace_period"]) == settings


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("settings", "is_built_in"),
    [
        ((DEFAULT, None), True),
        ((DEFAULT, "24h0m0s"), True),
        ((DEFAULT, "25h"), False),
        (("WhenEmpty", None), False),
    ],
)
def test_auto_mode_needs_a_custom_node_pool_for_other_settings(settings, is_built_in):
    manifests = export_node_pools(set_disruption(presets.load("eks-auto"), *settings))
    assert list(map(describe, manifests)) == ([] if is_built_in else [settings])


def test_a_node_group_has_no_such_settings():
    design = presets.load("eks-standard")
    assert set_disruption(design, "WhenEmpty", "6h") == design


@pytest.mark.parametrize(
    ("policy", "period", "expected"),
    [
        (None, None, {"consolidation_policy": DEFAULT, "termination_grace_period": None}),
        ("Balanced", "2 days", {"consolidation_policy": DEFAULT}),
        (UNKNOWN, UNKNOWN, {}),
    ],
)
def test_the_reader_leaves_out_what_it_does_not_know(policy, period, expected):
    (one,) = read_inventory([build_node_pool()]).objects
    one.body["spec"].update(build_manifest(policy, period)["spec"])
    fields = read_node_pool(one, None).fields
    names = ("consolidation_policy", "termination_grace_period")
    assert {name: fields[name] for name in names if name in fields} == expected


@pytest.mark.slow
def test_a_loaded_node_pool_keeps_its_policy_and_marks_an_invalid_period(tmp_path):
    objects = [build_manifest("WhenEmpty", "soon")]
    design = load_with_objects(CLUSTER, objects, tmp_path, api.Context.create()).design
    at = "nodes.pools[default]"
    assert paths.get(design, f"{at}.consolidation_policy") == "WhenEmpty"
    assert not is_assumed(design.origin.assumed, f"{at}.consolidation_policy")
    assert is_assumed(design.origin.assumed, f"{at}.termination_grace_period")


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("preset", "target", "state"),
    [
        ("spot-saver", "eksctl", State.EXPRESSED),
        ("spot-saver", "terraform", State.EXPRESSED),
        ("spot-saver", "capa", State.EXPRESSED),
        ("eks-auto", "cloudformation", State.EXPRESSED),
        ("spot-saver", "kops", State.NOT_EXPRESSIBLE),
    ],
)
def test_coverage_says_whether_the_settings_are_exported(preset, target, state):
    design = set_disruption(build_cluster(preset, "eksctl"), "WhenEmpty", "6h")
    at = f"nodes.pools[{design.nodes.pools[-1].name}]"
    states = {each.path: each.state for each in coverage_of(target, design, bundled())}
    assert states[f"{at}.consolidation_policy"] is state
    assert states[f"{at}.termination_grace_period"] is state
