"""The lifecycle rules check the releases that an export pins, and never lend them to an import."""

from datetime import date, timedelta

import pytest

from advisor import presets
from advisor.actions.export.file_effects import find_file_effects
from advisor.addons.pins import (
    ADDONS_BY_COMPONENT,
    find_pinned_version,
    list_component_releases,
    list_pinned_versions,
)
from advisor.catalog import bundled
from advisor.evaluate import evaluate
from advisor.formats import writing
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.model import paths
from advisor.plan import facts
from advisor.upgrade.deadlines import deadlines
from tests.support.tables import named_cases
from tests.unit.recommend.sessions import get_context

KARPENTER = {"kubernetes.version": "1.36", "autoscaling.karpenter.version": None}
GATEWAY = {"load_balancing.kind": "nlb", "load_balancing.ingress": "istio"}
MESH = GATEWAY | {"mesh.kind": "istio", "mesh.mode": "ambient"}
IMPORTED = {"origin.tool": "eksctl"}
CILIUM = {"network.cni": "cilium"}


def edit(preset, changes):
    return paths.replace(presets.load(preset), changes)


def check(design, today):
    return evaluate(design, bundled(), get_context().rules, today).findings


@named_cases(
    "preset, changes, components",
    {
        "nothing with a calendar": ("eks-standard", {}, []),
        "Karpenter": ("spot-saver", KARPENTER, ["karpenter"]),
        "Karpenter with a version": ("spot-saver", {}, []),
        "imported Karpenter": ("spot-saver", KARPENTER | IMPORTED, []),
        "Istio": ("eks-standard", MESH, ["istio"]),
        "Istio with a version": ("eks-standard", MESH | {"mesh.version": "1.29"}, ["istio"]),
        "Cilium on EKS": ("eks-standard", CILIUM, ["cilium"]),
        "kops brings its own Cilium, but no Istio": ("ha-kops", CILIUM | MESH, ["istio"]),
        "kops brings its own Calico": ("ha-kops", {"network.cni": "calico"}, []),
        "kops brings its own Karpenter": ("ha-kops", {"autoscaling.engine": "karpenter"}, []),
        "no release": ("eks-standard", CILIUM | {"kubernetes.version": "1.29"}, []),
    },
)
def test_pinned_components(preset, changes, components):
    assert list(list_pinned_versions(edit(preset, changes))) == components


@named_cases(
    "component, kubernetes, version",
    {
        "by Kubernetes version": ("karpenter", "1.36", "1.14.4"),
        "a patch version": ("karpenter", "1.37.1", "1.15.3"),
        "without its prefix": ("calico", "1.33", "3.31.7"),
        "none": ("karpenter", "1.29", None),
    },
)
def test_pinned_version(component, kubernetes, version):
    assert find_pinned_version(component, kubernetes) == version


@pytest.mark.parametrize("component", ADDONS_BY_COMPONENT)
def test_the_calendar_knows_every_pinned_release(component):
    for release in list_component_releases(component):
        assert bundled().calendar.release(component, release["version"].removeprefix("v"))


@named_cases(
    "changes, days_left, fired",
    {
        "a mesh, in time": (MESH, 60, {}),
        "a mesh, soon": (MESH, 59, {"MESH-001": "1.30.3, which the export installs, reaches end"}),
        "a mesh, late": (MESH, -1, {"MESH-001": "reached end of life on 2026-11-30."}),
        "an older version": (MESH | {"mesh.version": "1.16"}, 60, {"MESH-001": "1.16 reached"}),
        "a newer version": (MESH | {"mesh.version": "1.31"}, 59, {"MESH-001": "1.30.3, which"}),
        "an imported mesh": (MESH | IMPORTED, -1, {}),
        "a gateway, in time": (GATEWAY, 60, {}),
        "a gateway, soon": (GATEWAY, 59, {"UPG-032": "Istio 1.30.3 (end of life on 2026"}),
        "an imported gateway": (GATEWAY | IMPORTED, -1, {}),
    },
)
def test_istio_is_checked_on_the_day(monkeypatch, changes, days_left, fired):
    monkeypatch.setattr("advisor.addons.pins.find_pinned_version", lambda *_: "1.30.3")
    findings = check(edit("eks-standard", changes), date(2026, 11, 30) - timedelta(days_left))
    messages = {f.rule: f.message for f in findings.fired if f.rule in ("MESH-001", "UPG-032")}
    assert messages.keys() == fired.keys()
    assert all(text in messages[rule] for rule, text in fired.items())


@named_cases(
    "preset, changes, version, rule",
    {
        "Karpenter, too old": ("spot-saver", KARPENTER, "1.9.0", "NODE-007"),
        "Karpenter, too new": ("spot-saver", KARPENTER, "1.63.0", "NODE-077"),
        "Istio, too new": ("eks-standard", MESH, "1.63.0", "MESH-006"),
    },
)
def test_rules_read_the_pin_but_not_for_an_import(monkeypatch, preset, changes, version, rule):
    monkeypatch.setattr("advisor.addons.pins.find_pinned_version", lambda *_: version)
    own = check(edit(preset, changes), date(2026, 11, 22))
    assert [version in f.message for f in own.fired if f.rule == rule] == [True]
    imported = check(edit(preset, changes | IMPORTED), date(2026, 11, 22))
    assert rule in [f.rule for f in imported.not_evaluated]


@pytest.mark.parametrize(("changes", "fires"), [({}, True), ({"origin.tool": "kops"}, False)])
def test_the_default_kops_release_is_checked(monkeypatch, changes, fires):
    monkeypatch.setattr(facts, "newest_kops_version", lambda _: "1.63")
    design = edit("ha-kops", {"provisioner.version": None} | changes)
    assert ("UPG-011" in [f.rule for f in check(design, date(2026, 11, 22)).fired]) == fires


def test_a_pin_has_a_deadline():
    found = deadlines([("shop", edit("spot-saver", KARPENTER))], bundled())
    assert (date(2027, 7, 31), "last fixes for karpenter 1.14") in [(d.day, d.what) for d in found]


def test_eksctl_creates_the_cluster_with_the_pinned_karpenter():
    text = writing.export("eksctl", edit("spot-saver", KARPENTER), bundled()).text
    assert 'version: "1.14.4"' in text


def write_chart(version):
    step = f"if begin_step keda KEDA; then\n  install_chart keda keda keda --version {version}\nfi"
    return {"addons/install.sh": step}


def write_gitops(version):
    return {
        "addons/install.sh": "if begin_step keda KEDA; then\n  apply addons/gitops/keda.yaml\nfi",
        "addons/gitops/keda.yaml": f"spec: {{source: {{targetRevision: '{version}'}}}}",
    }


@named_cases(
    "old, new, releases",
    {
        "upgraded": (write_chart("1.0"), write_chart("1.1"), ("keda 1.0 -> 1.1",)),
        "through GitOps": (write_gitops("1.0"), write_gitops("1.1"), ("keda 1.0 -> 1.1",)),
        "the same": (write_chart("1.0"), write_gitops("1.0"), ()),
        "added": ({}, write_chart("1.1"), ()),
        "from a range": (write_gitops("*"), write_gitops("1.1"), ()),
        "to a range": (write_gitops("1.0"), write_gitops("*"), ()),
    },
)
def test_a_later_export_names_each_new_release(old, new, releases):
    assert find_file_effects([old], new, [presets.load("dev")]).addon_releases == releases


@pytest.mark.slow
def test_permissions_and_crds_come_before_the_load_balancer_controller():
    design = edit(
        "eks-standard", {"load_balancing.ingress": "gateway-api-alb", "load_balancing.kind": "alb"}
    )
    export = writing.export("cloudformation", design, bundled())
    files = {file.name: file.text for file in list_files_with_readme(export)}
    change, install = files["apply.sh"], files["addons/install.sh"]
    assert change.rindex("Execute the change set") < change.rindex("./addons/install.sh")
    assert install.index("standard-install.yaml") < install.index("install_chart aws-load-balancer")
