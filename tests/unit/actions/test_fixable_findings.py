"""``check`` marks the findings that ``fix`` resolves unasked, without making the edits."""

import pytest

from advisor import api, presets
from advisor.actions.fix.fixable import list_fixable_findings
from advisor.model import paths
from advisor.store.designs import DesignStore
from tests.cli.test_partial_fixes import AL2_CONFIG, AL2_ROOT, CASES
from tests.support.existing_clusters import EKSCTL
from tests.support.fixable_inputs import list_manifests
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


def test_a_design_that_is_not_deployed_takes_every_fix(context, tmp_path):
    design = paths.replace(presets.load("eks-standard"), {"network.nat.mode": "single"})
    saved = DesignStore(tmp_path).save("mine", design)
    assert list_rules(saved.path, context)[0] == {"NET-021"}


@pytest.mark.slow
def test_a_saved_import_is_a_running_cluster_too(context, tmp_path):
    file = tmp_path / "shop.yaml"
    for name, text in {"plain": AL2_CONFIG, "disks": LOCAL_DISKS}.items():
        file.write_text(text)
        design = paths.replace(api.load(str(file), context).design, {"origin.tool": "eksctl"})
        saved = DesignStore(tmp_path).save(name, design)
        assert (AL2 in list_rules(saved.path, context)[0]) is (name == "plain")


OVERSTATED = {
    "cloudformation-2018-eks": "fix declines NODE-005",
    "eksctl-eks-private": "eksctl has no setting for the missing endpoint",
    "eksctl-by-hand": "the file lists too few subnets to be exported",
    "kops-by-hand": "the file lists too few subnets to be exported",
}


def mark_overstated(source):
    reason = OVERSTATED.get(source.name)
    marks = [pytest.mark.xfail(strict=True, reason=reason), pytest.mark.slow] if reason else []
    return pytest.param(source, id=source.name, marks=marks)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("source", list(map(mark_overstated, list_manifests())))
def test_the_marked_findings_are_those_that_are_fixed(context, tmp_path, source):
    result = api.check(api.load(str(source.write(tmp_path / "files")), context))
    applied = api.advise(result.cluster, warnings=True).repairs.applied
    marked = {finding.rule for finding in list_fixable_findings(result)}
    assert marked == {fix.finding.rule for fix in applied}
