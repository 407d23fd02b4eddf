"""Which add-ons and AZs follow from the guesses of an import."""

import pytest

from advisor.addons import stand_ins
from advisor.addons.resolution import resolve
from advisor.addons.target import infer_target
from advisor.catalog.snapshot import bundled
from advisor.formats.importer import import_file
from advisor.model import paths
from advisor.model.derived_fields import update_origin
from advisor.model.design import Design, Inference
from advisor.model.documents.document import read_design, write_design
from advisor.model.imported.assumed_zones import keep_assumed_zones, list_unusable_zones
from tests.cli.test_export_of_imports import CLUSTER_STACK, CONFIG, DRIVER, POLICIES

UNKNOWN = update_origin(Design(name="shop"), assumed=dict.fromkeys(Design.model_fields))


def read(text):
    return import_file(text.encode(), "cluster.yaml", catalog=bundled()).design


def test_no_default_selects_more_than_the_network():
    """A new default that selects an add-on needs a row in the table of selectors."""
    design = stand_ins.clear_stand_ins(UNKNOWN)
    installation = resolve(design, bundled(), infer_target(design))
    names = {addon.name for addon in installation.addons}
    assert names <= {"aws-cloud-controller-manager", "cilium", "coredns", "kube-proxy"}
    assert not installation.missing_answers


def test_a_cleared_value_stays_assumed_in_a_file():
    design = read_design(write_design(stand_ins.clear_stand_ins(read(CONFIG))), "design")
    assert design.observability.metrics == "none"
    assert stand_ins.is_guess(design, "observability.metrics")


@pytest.mark.parametrize(("ingress", "tls"), [("traefik", "acm"), ("none", "none")])
def test_a_chosen_ingress_gets_tls(ingress, tls):
    for design in (UNKNOWN, stand_ins.clear_stand_ins(UNKNOWN)):
        answered = paths.replace(design, {"load_balancing.ingress": ingress})
        assert stand_ins.clear_stand_ins(answered).load_balancing.tls == tls


def test_only_a_new_cluster_needs_the_storage_driver():
    assert stand_ins.list_essential_fields(read(CONFIG), "eksctl") == ()
    assert "storage.ebs_csi" in stand_ins.list_essential_fields(read(CONFIG), "terraform")


def test_a_policy_keeps_its_value_and_loses_its_addon():
    design = read(CONFIG + POLICIES)
    marked = stand_ins.mark_external_addons(stand_ins.clear_stand_ins(design), design)
    assert marked.autoscaling.engine == "cluster-autoscaler"
    external, omitted = stand_ins.describe_selections(marked)
    assert "leaves AWS Load Balancer Controller, Cluster Autoscaler and external-dns" in external
    assert "autoscaler" not in omitted
    selections = {"cluster-autoscaler", "observability.logging"}
    assert selections <= stand_ins.list_kept_selections(design, design)
    assert not selections & stand_ins.list_kept_selections(design, marked)


def test_only_the_first_gpu_nodes_bring_a_device_plugin():
    design = read(CONFIG.replace("m6a.large", "g5.xlarge"))
    for unedited, external in ((design, ("nvidia-device-plugin",)), (read(CONFIG), ())):
        assert stand_ins.mark_external_addons(design, unedited).origin.external_addons == external


@pytest.mark.parametrize(
    ("region", "letters"),
    [("ap-northeast-1", "acd"), ("ca-central-1", "abd"), ("us-west-1", "ac"), ("eu-west-1", "abc")],
)
def test_assumed_azs_are_usable_unless_a_cluster_has_others(region, letters):
    design = read(CONFIG.replace("ap-northeast-1", region))
    assert design.placement.zones == tuple(region + letter for letter in letters)
    assert keep_assumed_zones(design, design.placement.zones) is design
    earlier = tuple(region + letter for letter in "abc")
    kept = keep_assumed_zones(design, earlier)
    assert kept.placement.zones == kept.origin.assumed_zones == earlier
    assert set(list_unusable_zones(kept)) == set(earlier) - set(design.placement.zones)
    assert keep_assumed_zones(kept, earlier) is kept


def test_a_template_gets_usable_azs():
    design = read(CLUSTER_STACK + "Parameters: {Region: {Type: String, Default: us-west-1}}\n")
    assert design.placement.zones == ("us-west-1a", "us-west-1c")


@pytest.mark.parametrize(
    ("answer", "path", "off", "on"),
    [
        ({"observability.metrics": "prometheus"}, "observability.alerting", "none", "external"),
        ({"load_balancing.domain": "shop.io"}, "load_balancing.kind", "none", "nlb"),
        ({"storage.encrypted": True}, "storage.default_class", None, "gp3"),
    ],
)
def test_an_answer_brings_back_what_it_needs(answer, path, off, on):
    cleared = stand_ins.clear_stand_ins(UNKNOWN)
    assert paths.get(cleared, path) == off
    assert paths.get(stand_ins.clear_stand_ins(paths.replace(cleared, answer)), path) == on


def test_the_load_balancer_of_a_template_needs_no_log_bucket_and_keeps_its_type():
    values = {"load_balancing.kind": "alb", "load_balancing.access_logs": True}
    inferred = {path: Inference(value=str(values[path]), evidence="an ALB") for path in values}
    design = update_origin(paths.replace(UNKNOWN, values), inferred=inferred)
    assert not stand_ins.clear_stand_ins(design).load_balancing.access_logs
    answered = paths.replace(design, {"load_balancing.domain": "shop.io"})
    assert stand_ins.clear_stand_ins(answered).load_balancing.kind == "alb"


def test_a_confirmed_value_is_neither_external_nor_merely_kept():
    unedited = read(CONFIG + POLICIES)
    design = paths.replace(unedited, {"load_balancing.dns": "external-dns"})
    marked = stand_ins.mark_external_addons(design, unedited)
    assert "external-dns" not in marked.origin.external_addons
    assert "load_balancing.dns" not in stand_ins.list_kept_selections(design, design)


def test_the_notes_name_a_storage_class_only_with_its_driver():
    added, _ = stand_ins.describe_selections(read(CONFIG))
    assert "up Prometheus, Fluent Bit, Pod Security labels and an ACM certificate, which" in added
    added, _ = stand_ins.describe_selections(read(CONFIG + DRIVER))
    assert "a default StorageClass" in added
