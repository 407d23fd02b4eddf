"""An opened cluster shows what ``cost`` and ``check`` say of its files with the pending edits."""

import json
import re
import shlex
from functools import cache
from pathlib import Path

import pytest

from advisor import api
from advisor.__main__ import main
from advisor.actions.editing.write_back import ConflictingEditsError
from advisor.actions.local_clusters import find_local_clusters
from advisor.actions.opened.cluster import FilesChangedError, OpenedCluster
from advisor.actions.opened.reading import Reading
from advisor.errors import AdvisorError
from advisor.inputs import InputOptions
from advisor.model.documents.baseline import read_baseline
from advisor.model.documents.document import read_design, write_design
from advisor.session import Session
from advisor.store.designs import DesignStore
from tests.support.dates import TODAY
from tests.support.existing_clusters import CLOUDFORMATION, EKSCTL, KOPS, TERRAFORM

pytestmark = pytest.mark.slow

DAY = TODAY.isoformat()
FILES = {
    "eksctl": ("shop.yaml", EKSCTL),
    "kops": ("shop.yaml", KOPS),
    "cloudformation": ("shop.yaml", CLOUDFORMATION),
    "terraform": ("infra/main.tf", TERRAFORM),
}
MAX, TYPES = "nodes.pools[web].max", "nodes.pools[web].instance_types"
for_each_tool = pytest.mark.parametrize("shop", FILES, indirect=True)


@cache
def create_context(environment=None):
    return api.Context.create(at=DAY, environment=environment)


def summarize(evaluation):
    return evaluation.bill.total, [
        (f.rule, f.severity, f.message) for f in evaluation.findings.fired
    ]


class Shop:
    """A production cluster on disk, and a session on it."""

    def __init__(self, name, text):
        self.file, self.reference = Path(name), Path(name).parts[0]
        self.file.parent.mkdir(exist_ok=True)
        self.file.write_text(text)
        self.open()

    def open(self, design=None, cluster=None):
        reading = Reading(cluster or api.load(self.reference, create_context()))
        self.session = Session(design or reading.design, create_context().evaluate)
        self.opened = OpenedCluster(reading, self.session)
        if design is None:
            self.session.apply({"goals.environment": "production"})
            self.session.mark_saved()

    def edit(self, pattern, replacement):
        text, count = re.subn(pattern, replacement, self.file.read_text())
        assert count == 1
        self.file.write_text(text)

    def check(self):
        return api.load(self.reference, create_context("production")).evaluation

    def write(self):
        """Write, and compare what was shown before and after with the files."""
        planned = self.opened.plan_write()
        shown = summarize(self.opened.evaluation)
        self.opened.write(planned, DesignStore())
        assert self.opened.fault is None
        checked = self.check()
        assert shown == summarize(self.opened.evaluation) == summarize(checked)
        return checked.design.nodes.pools[0]


@pytest.fixture
def shop(request, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    return Shop(*FILES[getattr(request, "param", "eksctl")])


@pytest.mark.long
@for_each_tool
def test_an_outside_edit_survives_a_write_and_its_undo(shop):
    shop.session.apply({MAX: 9})
    assert not shop.opened.is_stale
    shop.edit("m6i.large", "m6i.4xlarge")
    assert shop.opened.is_stale
    group = shop.write()
    assert (group.max, group.instance_types) == (9, ("m6i.4xlarge",))
    assert shop.session.is_saved
    shop.session.undo()
    assert not shop.session.is_saved
    group = shop.write()
    assert (group.max, group.instance_types) == (6, ("m6i.4xlarge",))


@for_each_tool
def test_a_change_without_a_place_stays_pending_and_changes_no_result(shop):
    shop.session.apply({TYPES: ["m7i.xlarge"], "kubernetes.version": "1.35"})
    assert shop.write().instance_types == ("m7i.xlarge",)
    assert not shop.session.is_saved
    planned = shop.opened.plan_write()
    assert (planned.edits, [u.change.path for u in planned.unwritten]) == (
        (),
        ["kubernetes.version"],
    )


@pytest.mark.long
@for_each_tool
def test_a_conflict_names_the_field_and_survives_a_crash(shop):
    shop.session.apply({MAX: 9, "nodes.pools[web].min": 2, "nodes.pools[web].desired": 2})
    shop.edit(r"(?m) 6$", " 12")
    shop.opened.refresh()
    stored, text = shop.opened.prepare_for_storage(shop.session.design)
    shop.open(read_design(write_design(stored), "recovered"))
    shop.opened.resume(read_baseline(stored), text)
    with pytest.raises(ConflictingEditsError, match=re.escape(f"have changed {MAX}.")):
        shop.opened.plan_write()
    shop.opened.resolve_conflicts(keep_own=False)
    group = shop.write()
    assert (group.min, group.max) == (2, 12)


@pytest.mark.long
@for_each_tool
def test_a_broken_or_deleted_file_loses_no_pending_edit(shop):
    shop.session.apply({MAX: 9})
    text, planned = shop.file.read_text(), shop.opened.plan_write()
    for damage in (lambda: shop.file.write_text(text + "{[\n"), shop.file.unlink):
        damage()
        with pytest.raises(FilesChangedError):
            shop.opened.write(planned, DesignStore())
        with pytest.raises(AdvisorError) as error:
            shop.opened.plan_write()
        assert "stay pending" in error.value.hint
    shop.file.write_text(text + "# ours\n")
    with pytest.raises(FilesChangedError):
        shop.opened.write(planned, DesignStore())
    assert shop.write().max == 9
    assert shop.file.read_text().endswith("# ours\n")


def test_edits_that_are_invalid_together_wait_for_an_undo(shop):
    shop.session.apply({"placement.zones": ["eu-west-1a", "eu-west-1b"]})
    shop.file.write_text(EKSCTL.replace("eu-west-1", "eu-west-2"))
    shop.opened.refresh()
    assert "placement.zones" in shop.opened.fault.message
    assert not shop.opened.is_stale
    shop.session.undo()
    assert shop.opened.is_stale
    assert shop.opened.refresh()


def test_no_edit_reaches_another_cluster_in_the_same_file_unasked(shop):
    shop.session.apply({MAX: 9})
    shop.edit("name: shop", "name: billing")
    shop.opened.refresh()
    assert shop.opened.conflicts == (MAX,)
    shop.opened.resolve_conflicts(keep_own=True)
    assert shop.write().max == 9


@pytest.mark.long
def test_a_replaced_group_takes_further_fixes_under_its_new_name(shop):
    shop.session.apply({TYPES: ["m7i.large"]})
    assert shop.opened.evaluation.design.nodes.pools[0].name == "web-2"
    shop.session.apply(shop.opened.translate_changes({"nodes.pools[web-2].max": 9}))
    assert shop.write().max == 9
    shop.session.undo()
    group = shop.write()
    assert (group.name, group.max) == ("web-2", 6)


def test_an_answer_about_what_the_files_leave_open_is_kept(shop):
    shop.session.apply({"workload.pods": 77})
    shop.edit("desiredCapacity: 3", "desiredCapacity: 5")
    assert shop.opened.refresh()
    assert (shop.opened.evaluation.design.workload.pods, shop.opened.conflicts) == (77, ())


@for_each_tool
@pytest.mark.parametrize("is_listed", [False, True], ids=["named", "found"])
def test_the_shown_command_ignores_a_waived_finding(shop, capsys, is_listed):
    if is_listed:
        (found,) = find_local_clusters(create_context(), InputOptions())
        shop.open(cluster=found.source.cluster)
    opened = shop.opened
    first, second, *rest = opened.evaluation.findings.fired
    opened.set_waived([first], is_waived=True)
    opened.set_waived([second], is_waived=True)
    opened.refresh()
    assert (opened.fault, opened.evaluation.findings.fired) == (None, tuple(rest))
    main([*shlex.split(opened.check_command)[1:], "--at", DAY, "--format", "json"])
    reported = json.loads(capsys.readouterr().out)["findings"]
    assert sorted(f["rule"] for f in reported if f["state"] == "fires") == sorted(
        f.rule for f in rest
    )
    opened.set_waived([second], is_waived=False)
    assert opened.evaluation.findings.fired == (second, *rest)


def test_an_invalid_baseline_is_not_replaced(shop):
    shop.opened.baseline.path.write_text("<<<<<<< HEAD")
    with pytest.raises(AdvisorError, match="Invalid baseline"):
        shop.opened.set_waived(shop.opened.evaluation.findings.fired, is_waived=True)
    assert shop.opened.baseline.path.read_text() == "<<<<<<< HEAD"
