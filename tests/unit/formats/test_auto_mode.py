"""Auto Mode exports custom NodePools for whatever the built-in ones do not launch."""

import pytest
import yaml

from advisor import presets
from advisor.catalog import bundled
from advisor.formats.coverage import State
from advisor.formats.writing import export
from advisor.model.paths import replace
from tests.support.exported_folders import read_install_script


def export_pool(target="eksctl", **fields):
    changes = {f"nodes.pools[0].{name}": value for name, value in fields.items()}
    return export(target, replace(presets.load("eks-auto"), changes), bundled())


def read_node_pools(exported):
    """The weight, node limit and capacity types of each NodePool."""
    pools = {}
    for file in exported.files:
        for manifest in yaml.safe_load_all(file.text) if "nodepools" in file.name else ():
            spec = manifest["spec"]
            allowed = {r["key"]: r["values"] for r in spec["template"]["spec"]["requirements"]}
            pools[manifest["metadata"]["name"]] = (
                spec.get("weight"),
                spec["limits"]["nodes"],
                allowed["karpenter.sh/capacity-type"],
            )
    return pools


def test_amd64_on_demand_nodes_need_no_custom_node_pool():
    assert read_node_pools(export_pool()) == {}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("target", ["eksctl", "cloudformation", "terraform"])
def test_a_spot_share_becomes_two_weighted_node_pools(target):
    exported = export_pool(target, spot_percent=70, desired=6)
    assert read_node_pools(exported) == {
        "general-purpose-on-demand": (50, "2", ["on-demand"]),
        "general-purpose-custom": (10, "10", ["spot", "on-demand"]),
    }
    assert "apply eks-auto-nodepools.yaml" in read_install_script(exported)


@pytest.mark.parametrize(
    "fields",
    [
        {"architecture": "arm64", "instance_types": ["m7g.2xlarge"]},
        {"instance_types": ["t3.2xlarge"]},
        {"instance_types": ["m4.2xlarge"]},
        {"zones": ["eu-central-1a"]},
    ],
)
def test_other_nodes_take_precedence_over_the_built_in_node_pool(fields):
    assert read_node_pools(export_pool(**fields)) == {
        "general-purpose-custom": (10, "12", ["on-demand"])
    }


def test_ordinary_pods_do_not_prefer_gpu_nodes():
    exported = export_pool(name="gpu", instance_types=["g5.xlarge"])
    assert read_node_pools(exported) == {"gpu": (None, "12", ["on-demand"])}


def test_a_volume_that_the_default_node_class_does_not_create_is_reported():
    def list_gaps(exported):
        gaps = (State.APPROXIMATED, State.NOT_EXPRESSIBLE)
        return " ".join(f"{f.path}: {f.note}" for f in exported.coverage if f.state in gaps)

    text = list_gaps(export_pool(**{"root.size_gib": 200}))
    assert "root.size_gib: Auto Mode nodes get an encrypted 80 GiB gp3" in text
    assert "root.size_gib" not in list_gaps(export_pool())
