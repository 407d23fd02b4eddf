"""New designs expose nothing by default, and stored ones keep what carries their traffic."""

import json
import re
from dataclasses import replace

import pytest
import yaml

from advisor import presets
from advisor.actions.export_history.kept_ingress import find_unsafe_defaults
from advisor.actions.fix.finding_fix import find_fix
from advisor.catalog import bundled
from advisor.changes.guards import list_losses
from advisor.formats import writing
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.documents.baseline import record_baseline
from advisor.model.documents.document import read_design, write_design
from advisor.model.sections.ingress_defaults import NEW_INGRESS_DEFAULTS
from tests.support.diagrams import evaluate_design, load_rules
from tests.support.exported_folders import (
    answer_preset,
    list_text,
    read_values,
    update_export_directory,
)

CONTROLLER, SCHEME = "aws-load-balancer-controller", "defaultLoadBalancerScheme"
PUBLIC_BY_DEFAULT = "load_balancing.public_by_default"
EARLIER = {path: paths.get_plain(Design(name="stored"), path) for path in NEW_INGRESS_DEFAULTS}
ALB = {"load_balancing.ingress": "alb"}


def export(target, preset, changes=None):
    return writing.export(target, answer_preset(preset, changes), bundled())


def read_defaults(file):
    design = read_design(file.read_text(), "design")
    return {path: paths.get_plain(design, path) for path in NEW_INGRESS_DEFAULTS}


def remove_new_defaults(file):
    """Leave the file as a release without these fields wrote it."""
    names = "|".join(path.rpartition(".")[2] for path in NEW_INGRESS_DEFAULTS)
    file.write_text(re.sub(rf"(?m)^ +(load_balancing\.)?({names}): .*\n", "", file.read_text()))


@pytest.mark.parametrize("name", presets.names())
def test_presets_have_the_new_defaults(name):
    design = presets.load(name)
    assert {path: paths.get(design, path) for path in EARLIER} == NEW_INGRESS_DEFAULTS


def test_only_a_stored_design_changes_the_controllers_default_scheme():
    assert SCHEME not in read_values(export("eksctl", "eks-standard"), CONTROLLER)
    stored = export("eksctl", "eks-standard", EARLIER)
    assert read_values(stored, CONTROLLER)[SCHEME] == "internet-facing"


@pytest.mark.parametrize(
    ("changes", "is_default"),
    [({}, False), (EARLIER, True), ({"load_balancing.scheme": "internal"}, True)],
)
def test_no_new_public_class_is_the_default(changes, is_default):
    files = list_text(export("eksctl", "eks-standard", ALB | changes))
    assert (
        any("ingressclass.kubernetes.io/is-default" in text for text in files.values())
        is is_default
    )


@pytest.mark.slow
def test_a_preset_keeps_the_defaults_of_its_earlier_folder(tmp_path):
    def export_to_folder(changes):
        exported = export("eksctl", "eks-standard", changes)
        return update_export_directory(replace(exported, holds_design=True), tmp_path, bundled())

    export_to_folder(EARLIER)
    update = export_to_folder({})
    assert update.kept_fields == tuple(EARLIER)
    assert not update.changes_cluster
    assert read_defaults(tmp_path / "cluster.design.yaml") == EARLIER


@pytest.mark.slow
def test_a_saved_copy_of_a_preset_keeps_them_too_unless_it_was_fixed(run, home, tmp_path):
    def save_copy():
        assert (
            run("ask", "eks-standard", "--name", "a", "--answer", "pods=90", "--no-input").code == 0
        )

    file, folder_file = home / "designs/a.yaml", tmp_path / "out/cluster.design.yaml"
    save_copy()
    remove_new_defaults(file)
    stored = file.read_text()
    run("export", "eksctl", "a", "-o", "out/")
    file.unlink()
    save_copy()
    notice = run("export", "eksctl", "a", "-o", "out/").err
    assert "The folder keeps" in notice
    assert "keeps an unsafe default (LB-025)" in notice
    assert read_defaults(folder_file) == EARLIER

    file.write_text(stored)
    assert run("fix", "a", "--rule", "LB-025").code == 0
    assert run("export", "eksctl", "a", "-o", "out/").code == 0
    assert read_defaults(folder_file) == EARLIER | {PUBLIC_BY_DEFAULT: False}


@pytest.mark.slow
def test_an_import_keeps_the_defaults_of_its_design_and_of_its_folder(run, home, tmp_path):
    def read_scheme(folder):
        values = tmp_path / folder / f"addons/values/{CONTROLLER}.yaml"
        return yaml.safe_load(values.read_text()).get(SCHEME)

    text = export("eksctl", "eks-standard").text
    (tmp_path / "own.yaml").write_text(text)
    run("import", "own.yaml", "--name", "stored")
    choice = "load_balancing.controller=aws-lbc"  # the file has only its IAM role
    file = home / "designs/stored.yaml"
    file.write_text(write_design(paths.replace(read_design(file.read_text(), "design"), EARLIER)))
    run("ask", "stored", "--no-input", "--answer", choice)
    run("export", "eksctl", "stored", "-o", "old/")
    assert read_scheme("old") == "internet-facing"

    assert "The folder keeps" in run("export", "eksctl", "own.yaml", "-o", "old/").err
    run("import", "own.yaml", "--name", "fresh")
    run("ask", "fresh", "--no-input", "--answer", choice)
    run("export", "eksctl", "fresh", "-o", "new/")
    assert (read_scheme("old"), read_scheme("new")) == ("internet-facing", None)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("tool", ["terraform", "cloudformation", "eksctl"])
def test_a_write_back_neither_writes_nor_replaces_the_defaults(run, home, tmp_path, tool):
    own = tmp_path / ("main.tf" if tool == "terraform" else "own.yaml")
    own.write_text(export(tool, "eks-standard").text)
    run("import", own.name, "--name", "stored")
    file = home / "designs/stored.yaml"
    stored = record_baseline(paths.replace(read_design(file.read_text(), "design"), EARLIER))
    file.write_text(write_design(paths.replace(stored, {"observability.log_retention_days": 731})))
    line_count = own.read_text().count("\n")
    if tool != "terraform":  # only a write-back edits its files
        assert run("export", tool, "stored").out.count("\n") == line_count
    done = run("export", tool, "stored", "-o", own.name)
    assert done.code == 0, done.err
    assert "731" in own.read_text()
    assert own.read_text().count("\n") == line_count
    assert "load_balancing" not in done.err
    assert read_defaults(file) == EARLIER


@pytest.mark.slow
@pytest.mark.parametrize(("tool", "is_kept"), [("kops", True), ("eksctl", False)])
def test_another_cluster_does_not_inherit_the_defaults(run, home, tool, is_kept):
    run("ask", "ha-kops", "--name", "a", "--recommended", "--answer", "tool=kops")
    file = home / "designs/a.yaml"
    remove_new_defaults(file)
    assert run("ask", "a", "--answer", f"tool={tool}", "--recommended").code == 0
    assert read_defaults(file) == (EARLIER if is_kept else NEW_INGRESS_DEFAULTS)


@pytest.mark.parametrize(
    ("ingress", "waf", "proxy"),
    [("alb", "none", "traefik"), ("gateway-api-alb", "none", "gateway-api-envoy"),
     ("gateway-api-alb", "block", None)],
)  # fmt: skip
def test_a_proxy_in_place_of_the_alb_loses_neither_tls_nor_the_waf(ingress, waf, proxy):
    balancing = {"kind": "alb", "ingress": ingress, "waf": waf}
    changes = {f"load_balancing.{name}": value for name, value in balancing.items()}
    design = paths.replace(presets.load("ha-kops"), EARLIER | changes)
    fixed = paths.replace(design, find_fix(evaluate_design(design), load_rules(), "LB-027").values)
    new = fixed.load_balancing
    expected = ("nlb", proxy, "tls-1.2") if proxy else ("alb", ingress, "default")
    assert (new.kind, new.ingress, new.tls_policy) == expected


INSTANCES = {"load_balancing.target_type": "instance"}
PROXY = {"load_balancing.kind": "nlb", "load_balancing.ingress": "traefik"}
CLASSIC = PROXY | {"load_balancing.kind": "clb"}
KOPS = {"provisioner.tool": "kops"}


@pytest.mark.parametrize(
    ("stored", "fix", "disruption"),
    [
        ({}, {PUBLIC_BY_DEFAULT: False}, "replaced with internal ones"),
        (ALB, {"load_balancing.tls_policy": "tls-1.2"}, "clients without TLS 1.2"),
        ({}, {"load_balancing.tls_policy": "tls-1.2"}, None),
        (ALB | {"load_balancing.tls": "none"}, {"load_balancing.tls_policy": "tls-1.2"}, None),
        ({}, {"load_balancing.dns_txt_prefix": True}, "stops updating its existing records"),
        ({"load_balancing.dns": "manual"}, {"load_balancing.dns_txt_prefix": True}, None),
        (INSTANCES, {"load_balancing.target_type": "ip"}, "target groups of the ALB"),
        (INSTANCES, PROXY, "replaces the ALB"),
        (INSTANCES | ALB, PROXY, "until each Ingress names the class traefik"),
        (ALB | KOPS, {PUBLIC_BY_DEFAULT: False}, "without a class"),
        (INSTANCES, {"load_balancing.backend_replicas": 9}, None),
        ({}, PROXY, None),
        (CLASSIC | KOPS, PROXY, "replaced with an internet-facing one"),
        (CLASSIC | KOPS, PROXY | {"load_balancing.scheme": "internal"}, None),
        (CLASSIC | KOPS, {"load_balancing.backend_replicas": 9}, None),
        (CLASSIC, PROXY, None),
    ],
)
def test_a_fix_says_what_it_disrupts_and_needs_consent(stored, fix, disruption):
    before = answer_preset("eks-standard", EARLIER | stored)
    losses = list_losses(before, paths.replace(before, fix), bundled())
    assert [(disruption in loss.message, loss.needs_consent) for loss in losses] == (
        [(True, True)] if disruption else []
    )


INTERNAL = {"load_balancing.scheme": "internal"}
TLS_POLICY = "load_balancing.tls_policy"


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("stored", "answer", "retired"),
    [
        (INTERNAL, "load_balancing.scheme=public", {PUBLIC_BY_DEFAULT: False}),
        ({}, "load_balancing.ingress=alb", {TLS_POLICY: "tls-1.2"}),
        (ALB, "load_balancing.ingress=traefik", {}),
    ],
)
def test_an_answer_puts_no_unused_default_into_effect(run, tmp_path, stored, answer, retired):
    file = tmp_path / "a.yaml"
    file.write_text(write_design(answer_preset("eks-standard", EARLIER | stored)))
    assert run("ask", "a.yaml", "--answer", answer, "--no-input").code == 0
    assert read_defaults(file) == EARLIER | retired


@pytest.mark.slow
def test_an_internal_folder_gives_no_public_default_to_a_public_design(tmp_path):
    for changes in (EARLIER | INTERNAL, {}):
        exported = replace(export("eksctl", "eks-standard", changes), holds_design=True)
        update_export_directory(exported, tmp_path, bundled())
    assert read_defaults(tmp_path / "cluster.design.yaml") == EARLIER | {PUBLIC_BY_DEFAULT: False}


@pytest.mark.parametrize(
    ("stored", "edit", "expected"),
    [
        (INTERNAL, {"load_balancing.scheme": "public"}, ["sets no scheme"]),
        ({}, ALB, ["without a class", "TLS 1.0"]),
        (ALB, {"load_balancing.backend_replicas": 9}, []),
    ],
)
def test_a_running_cluster_is_told_of_each_default_that_takes_effect(stored, edit, expected):
    before = answer_preset("eks-standard", EARLIER | stored)
    losses = list_losses(before, paths.replace(before, edit), bundled(), running=True)
    assert len(losses) == len(expected)
    for phrase in expected:
        assert any(phrase in loss.message and loss.needs_consent for loss in losses)


BOTH = {"workload.clients": "both", "workload.ingress_classes": [""]}


@pytest.mark.parametrize(
    ("changes", "is_restricted"), [({}, False), (BOTH, True), (BOTH | EARLIER, False)]
)
def test_beside_internal_clients_a_new_traefik_serves_only_its_class(changes, is_restricted):
    values = read_values(export("kops", "ha-kops", PROXY | changes), "traefik")
    settings = (values.get("ingressClass"), values["providers"].get("kubernetesIngress"))
    restricted = ({"isDefaultClass": False}, {"ingressClass": "traefik"})
    assert settings == (restricted if is_restricted else (None, None))


@pytest.mark.parametrize(("changes", "internal"), [(ALB, "`internal-alb`"), (PROXY, "a second")])
def test_internal_ingresses_are_not_sent_to_the_public_class(changes, internal):
    findings = evaluate_design(answer_preset("eks-standard", changes | BOTH)).findings
    (message,) = (each.message for each in findings.fired if each.rule == "LB-024")
    assert "The public ones need" in message
    assert f"The internal ones need {internal}" in message


@pytest.mark.slow
def test_a_stored_design_keeps_its_defaults_until_they_are_fixed(run, home, tmp_path):
    run("propose", "--tool", "eksctl", "--compliance", "pci", "--name", "a")
    file, folder_file = home / "designs/a-recommended.yaml", tmp_path / "a/cluster.design.yaml"
    assert read_defaults(file) == NEW_INGRESS_DEFAULTS
    remove_new_defaults(file)
    run("export", "eksctl", "a-recommended", "-o", "a/")
    notice = run("export", "eksctl", "a/", "-o", "a/").err
    assert "keeps an unsafe default (LB-025)" in notice
    for options in (("--answer", "pods=150"), ("--recommended",)):
        assert run("ask", "a-recommended", "--no-input", *options).code == 0
        assert read_defaults(file) == EARLIER

    result = json.loads(run("check", "a-recommended", "--format", "json").out)
    assert "LB-025" in {finding["rule"] for finding in result["findings"]}
    assert {each["id"]: each["status"] for each in result["controls"]}["waf"] == "missed"

    run("fix", "a-recommended")
    assert read_defaults(file) == EARLIER

    for saved in file.parent.glob("a-*.yaml"):
        saved.unlink()
    run("propose", "--tool", "eksctl", "--compliance", "pci", "--name", "a")
    assert "The folder keeps" in run("export", "eksctl", "a-recommended", "-o", "a/").err
    assert read_defaults(folder_file) == EARLIER

    hint = run("fix", "a/", "--rule", "LB-025")
    assert "cluster.design.yaml --rule LB-025" in " ".join((hint.out + hint.err).split())
    fixed = run("fix", str(folder_file), "--rule", "LB-025")
    assert "replaced with internal ones" in " ".join((fixed.out + fixed.err).split())
    assert run("export", "eksctl", "a", "-o", "a/").code == 0
    values = yaml.safe_load((tmp_path / f"a/addons/values/{CONTROLLER}.yaml").read_text())
    assert SCHEME not in values


@pytest.mark.parametrize(("defaults", "rules"), [({}, []), (EARLIER, ["LB-025", "LB-026"])])
def test_the_unsafe_defaults_of_a_folder_are_the_findings_of_check(defaults, rules):
    design = answer_preset("eks-standard", ALB | defaults)
    assert [each.rule for each in find_unsafe_defaults(design, evaluate_design)] == rules
