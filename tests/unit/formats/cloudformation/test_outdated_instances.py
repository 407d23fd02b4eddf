"""Who must confirm the replacement of a self-managed stack's instances, and what announces it."""

import pytest

from advisor.catalog import bundled
from advisor.formats.cloudformation.planner.outdated_instances import (
    REPLACEMENT_NOTICE,
    plan_replacements,
)
from advisor.formats.steps.step import Consent
from tests.support.exported_folders import answer_preset
from tests.support.stack_and_module_steps import plan_exports

STACK = {"provisioner.tool": "cloudformation", "provisioner.version": None}
EXTERNAL = {"etcd.topology": "dedicated"}


@pytest.mark.parametrize(
    ("changes", "options"),
    [
        ({}, []),
        (EXTERNAL | {"control_plane.count": 2}, []),
        (EXTERNAL | {"control_plane.count": 1}, ["--accept-downtime"]),
        (EXTERNAL | {"etcd.members": 2}, ["--accept-downtime"]),
        ({"control_plane.count": 2, "etcd.members": 2}, ["--accept-downtime"]),
        ({"control_plane.count": 1, "etcd.members": 1}, ["--accept-downtime"]),
        ({"etcd.backup.enabled": False}, ["--without-backup"]),
    ],
)
def test_the_script_gets_an_option_only_after_a_person_has_answered(changes, options):
    design = answer_preset("ha-kops", STACK | changes)
    _, members, _, workers = plan_replacements(design, bundled(), has_script=True)
    assert list(members.calls[0].words[2:]) == options
    assert members.consent is (Consent.PERSON if options else Consent.REVIEW)
    assert (workers.calls[0].words[2:], workers.consent) == ((), Consent.REVIEW)


@pytest.mark.parametrize("retired", [[], [("setting", "launch templates")]])
def test_only_other_launch_settings_are_announced(retired):
    plan = plan_exports("cloudformation", STACK, STACK, retired=retired)
    notices = [notice.prose.text for notice in plan.notes]
    assert (REPLACEMENT_NOTICE in notices) == bool(retired)
