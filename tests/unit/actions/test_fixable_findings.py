"""``check`` marks the findings that ``fix`` resolves unasked, without making the edits."""

import pytest

from advisor import api, presets
from advisor.actions.fix.design import fix_design, fix_files
from advisor.actions.fix.finding_fix import find_fix
from advisor.actions.fix.fixable import list_fixable_findings
from advisor.model import paths
from advisor.model.design import Design
from advisor.store.designs import DesignStore
from tests.cli.test_partial_fixes import AL2_CONFIG, AL2_ROOT, CASES
from tests.corpus import cases
from tests.support.existing_clusters import EKSCTL
from tests.support.fixable_inputs import list_exported_examples, list_manifests
from tests.support.tables import named_cases

IMDS_V1 = EKSCTL + "    disableIMDSv1: false\n"
LOCAL_DISKS = AL2_CONFIG.replace("m6i.large", "i4i.2xlarge")
AL2 = "NODE-076"
COMPUTED = 'join("_", ["AL2", "x86_64"])'
IN_EVERY_FILE = {"CP-011", "OBS-001"}


@pytest.fixture(scope="module")
def context():
    return api.Context.create(environment="production")


def list_rules(reference, context):
    result = api.check(api.load(str(reference), context))
    fixable = {finding.rule for finding in list_fixable_findings(result)}
    return fixable, {finding.rule for finding in result.findings} - fixable


@pytest.mark.slow(except_first=True)
@named_cases(
    "text, expected",
    {
        "nothing else": (EKSCTL, set()),
        "IMDSv1": (IMDS_V1, {"NODE-013"}),
        "a misspelled key": (EKSCTL.replace("maxSize", "maxSiz"), {"EKSCTL-003"}),
        "an old AMI family": (AL2_CONFIG, {AL2}),
        "the only group would lose its local disks": (LOCAL_DISKS, set()),
        "one of two groups would": ("".join(CASES["local disks"][:2]), {AL2}),
        "one group has a pinned AMI": ("".join(CASES["pinned AMI"][:2]), {AL2}),
        "Terraform": (AL2_ROOT, {AL2}),
        "one group has a computed value": ("".join(CASES["computed value"][:2]), {AL2}),
        "the only group has": (AL2_ROOT.replace('"AL2_x86_64"', COMPUTED), set()),
    },
)
def test_the_fixable_findings_of_a_file(context, tmp_path, text, expected):
    file = tmp_path / ("shop.yaml" if text.startswith("apiVersion") else "main.tf")
    file.write_text(text)
    fixable, others = list_rules(file, context)
    assert fixable == IN_EVERY_FILE | expected
    assert (AL2 in fixable | others) is ("1.32" in text)


def test_a_design_that_is_not_deployed_is_marked_too(context, tmp_path):
    design = paths.replace(presets.load("eks-standard"), {"network.nat.mode": "single"})
    saved = DesignStore(tmp_path).save("mine", design)
    assert list_rules(saved.path, context)[0] == {"NET-021"}


@pytest.mark.long
def test_a_saved_import_is_a_running_cluster_too(context, tmp_path):
    file = tmp_path / "shop.yaml"
    for name, text in {"plain": AL2_CONFIG, "disks": LOCAL_DISKS}.items():
        file.write_text(text)
        design = paths.replace(api.load(str(file), context).design, {"origin.tool": "eksctl"})
        saved = DesignStore(tmp_path).save(name, design)
        assert (AL2 in list_rules(saved.path, context)[0]) is (name == "plain")


def compare_mark_with_fix(reference, context):
    """Return the marked rules, and those of the errors and warnings that ``fix`` changes."""
    result = api.check(api.load(str(reference), context))
    if result.cluster.imported:
        fixed = fix_files(result.cluster)
        remaining = fixed.remaining
    else:
        fixed = fix_design(result.cluster)
        remaining = fixed.evaluation.findings.fired
    left = {f.rule for f in remaining} - {fix.finding.rule for fix in fixed.repairs.first_steps}
    marked = {finding.rule for finding in list_fixable_findings(result)}
    return marked, {f.rule for f in result.findings if f.severity != "advice"} - left


@pytest.mark.slow(except_first=True)
@pytest.mark.long(except_first=True)
@pytest.mark.parametrize("source", list(list_manifests()), ids=lambda source: source.name)
def test_the_marked_findings_are_those_that_are_fixed(context, tmp_path, source):
    marked, fixed = compare_mark_with_fix(source.write(tmp_path / "files"), context)
    assert marked == fixed


@pytest.mark.long
@pytest.mark.parametrize(
    "name",
    ["CP-001-capa", "CP-001-cloudformation", "ETCD-007-capa", "ETCD-007-cloudformation",
     "LB-023-cloudformation", "LB-023-eksctl", "NODE-009-capa", "NODE-050-cloudformation"],
)  # fmt: skip
def test_a_fix_that_the_file_may_not_take_is_not_promised(context, tmp_path, name):
    rule = context.rules.rule(name.rpartition("-")[0])
    (source,) = (s for s in list_exported_examples(context.rules, [rule]) if s.name == name)
    marked, fixed = compare_mark_with_fix(source.write(tmp_path / "files"), context)
    assert marked <= fixed


@pytest.mark.long
@pytest.mark.parametrize("number", range(0, 40, 8))
def test_the_first_of_many_fixes_are_marked(context, tmp_path, number):
    saved = DesignStore(tmp_path).save("mine", Design.model_validate(cases.design(number)))
    marked, fixed = compare_mark_with_fix(saved.path, context)
    assert marked <= fixed
    assert 3 <= len(marked) <= 5


def test_neither_advice_nor_a_fix_above_the_cost_limit_is_marked(context):
    fixable, others = list_rules("dev", context)
    assert "CP-001" in others
    assert not any(context.rules.rule(rule).severity == "advice" for rule in fixable)


@pytest.mark.parametrize(("quota", "expected"), [(2, None), (1, None), (16, 2)])
def test_no_fix_lowers_the_default_etcd_quota(context, quota, expected):
    changes = {"control_plane.instance_type": "t3.small", "etcd.quota_gib": quota}
    evaluation = context.evaluate(paths.replace(presets.load("ha-kops"), changes))
    assert find_fix(evaluation, context.rules, "ETCD-009").values.get("etcd.quota_gib") == expected
