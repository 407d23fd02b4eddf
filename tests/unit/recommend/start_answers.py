"""Seeded random answers to the questions that start a new design."""

import random

import yaml

from advisor import api
from advisor.model.vocabulary import Tool
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.budget import fit_budget
from advisor.recommend.derivation.starting_design import build_starting_design
from advisor.recommend.needs import DesignRequirements, convert_to_given
from tests.unit.recommend.sessions import get_context

TOOLS = (None, None, "eksctl", "terraform", "kops")


def draw_answers(seed, folder, *, with_manifests):
    """Return keyword arguments for ``api.propose``. Neighboring seeds differ in the network."""
    luck = random.Random(seed)
    answers = {
        "environment": luck.choice(["production", "production", "staging", "development"]),
        "network": ("public", "private", "isolated")[seed % 3],
        "region": luck.choice(["us-east-1", "eu-central-1", "ap-southeast-2"]),
        "tool": luck.choice(TOOLS),
        "spot": luck.random() < 0.7,
        "graviton": luck.random() < 0.3,
        "peak_factor": luck.choice([1, 1.5, 3]),
    }
    answers["control_plane_access"] = answers["tool"] == "kops"
    if with_manifests:
        return answers | {"manifests": [write_manifests(luck, folder / f"pods-{seed}.yaml")]}
    return answers | {"pods": round(4 * 500 ** luck.random())}


def write_manifests(luck, path):
    deployments = [build_deployment(luck, f"app-{n}") for n in range(luck.randint(1, 3))]
    path.write_text(yaml.safe_dump_all(deployments), encoding="utf-8")
    return path


def build_deployment(luck, name):
    labels = {"app": name}
    requests = {"cpu": f"{luck.choice([250, 500, 1000])}m", "memory": f"{luck.choice([1, 2, 3])}Gi"}
    spread = {
        "maxSkew": 1,
        "topologyKey": "topology.kubernetes.io/zone",
        "whenUnsatisfiable": "ScheduleAnyway",
        "labelSelector": {"matchLabels": labels},
    }
    pod = {
        "containers": [{"name": name, "image": "app:1", "resources": {"requests": requests}}],
        "topologySpreadConstraints": [spread],
    }
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": name},
        "spec": {
            "replicas": luck.randint(2, 7),
            "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": pod},
        },
    }


def propose(answers, **changes):
    return api.propose(get_context(), **answers | changes)


def summarize(design):
    """Return the architecture and the nodes, which every way to a design must agree on."""
    return {
        "platform": (design.control_plane.managed, design.autoscaling.engine),
        "zones": len(design.placement.zones),
        "network": (design.network.nat.mode, design.network.cni, design.load_balancing.kind),
        "nodes": sorted(
            (pool.instance_types[0], pool.desired, pool.spot_percent) for pool in design.nodes.pools
        ),
    }


def build_start(requirements):
    """Return the design with the requirements, before any stage has chosen."""
    catalog = get_context().catalog
    return build_starting_design(convert_to_given(requirements, catalog), catalog).design


def derive(tool, vcpus, answers=None):
    """Return the derivation for average pods, with further answers by field."""
    context = get_context()
    needs = DesignRequirements(
        5 * vcpus, vcpus, 2 * vcpus, "eu-central-1", tool=tool and Tool(tool)
    )
    given = convert_to_given(needs, context.catalog).add(answers or {})
    return fit_budget(given, DerivationContext(context.evaluate, context.catalog, context.rules))
