"""The kops releases that an export can target, which the bundled data decides."""

import pytest

from advisor.catalog import bundled
from advisor.formats.exporting.versions import list_tool_releases
from advisor.formats.kops.releases import BASELINE_RELEASE, VERSIONS
from advisor.model.vocabulary import Tool
from tests.support.versions import KOPS_RELEASE

REVIEWED = list(bundled().limits.by_version("kops.reviewed_patch"))


@pytest.mark.parametrize("default", REVIEWED)
def test_each_reviewed_release_is_listed_once_after_the_default(default):
    releases = list_tool_releases(Tool.KOPS, default, bundled())
    assert releases[0] == default
    assert sorted(releases) == sorted(REVIEWED)


def test_exports_target_the_default_and_checks_start_from_the_oldest_release():
    assert VERSIONS[0] == KOPS_RELEASE
    assert REVIEWED[0] == BASELINE_RELEASE
