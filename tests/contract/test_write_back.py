"""By every route to the user's files, an outside edit survives or nothing is written."""

from __future__ import annotations

import itertools
import random
from functools import cache
from pathlib import Path

import pytest

from advisor import api
from advisor.__main__ import main
from advisor.actions.fix.advise import save_in_place
from advisor.actions.upgrade.steps import apply_step
from advisor.errors import AdvisorError
from advisor.inputs import InputOptions
from advisor.model.changes import apply_changes
from advisor.store.designs import DesignStore
from advisor.tui.application.startup import prepare_wizard
from advisor.tui.editing.open_design import OpenDesign
from tests.support.dates import TODAY
from tests.support.existing_clusters import EKSCTL, TERRAFORM
from tests.support.harmful_changes import KOPS

DAY = TODAY.isoformat()
WEB_GROUP = TERRAFORM[TERRAFORM.index('resource "aws_eks_node_group"') :]
FILES = {
    "eksctl": ("shop.yaml", "shop.yaml", EKSCTL),
    "terraform": ("infra", "infra/main.tf", TERRAFORM),
}
OUTSIDE_EDITS = {
    # Each is the text to replace, and its replacement. An empty one appends.
    "eksctl": {
        "comment": ("", "# Ask the platform team first.\n"),
        "group": ("", "  - {name: extra, instanceType: c6i.large, minSize: 1, maxSize: 2}\n"),
        "unmodeled": ("  region: eu-west-1\n", "  region: eu-west-1\n  tags: {team: shop}\n"),
        "min": ("minSize: 3", "minSize: 2"),
        "max": ("maxSize: 6", "maxSize: 12"),
        "type": ("m6i.large", "m7i.xlarge"),
    },
    "terraform": {
        "comment": ("", "# Ask the platform team first.\n"),
        "group": ("", "\n" + WEB_GROUP.replace('"web"', '"extra"')),
        "unmodeled": ("  vpc_config {", '  tags = { team = "shop" }\n  vpc_config {'),
        "min": ("min_size     = 3", "min_size     = 2"),
        "max": ("max_size     = 6", "max_size     = 12"),
        "type": ("m6i.large", "m7i.xlarge"),
    },
}
CHANGES = {
    "min": {"nodes.pools[web].min": 1},
    "max": {"nodes.pools[web].max": 9},
    "private": {"control_plane.endpoint.private": True},
}


@cache
def create_context():
    return api.Context.create(at=DAY)


def change_saved_design(changes):
    store = DesignStore()
    store.save("saved", apply_changes(store.load("saved").design, changes), overwrite=True)


def write_by_export(tool, reference, file, changes, edit_outside):
    assert main(["import", reference, "--name", "saved", "--overwrite"]) == 0
    edit_outside()
    change_saved_design(changes)
    return main(["export", tool, "saved", "-o", file, "--at", DAY]) == 0


def open_in_wizard(reference):
    context = api.Context.create(at=DAY, home=DesignStore().root)
    opening = prepare_wizard(context, reference, InputOptions())
    return OpenDesign.from_source(type("Owner", (), {})(), opening, opening.source)


def write_open_design(work):
    work.original.save_write_back(work.original.plan_write())


def write_by_wizard(tool, reference, file, changes, edit_outside):
    work = open_in_wizard(reference)
    work.apply(changes, "Change")
    edit_outside()
    write_open_design(work)
    return True


def write_by_reopened_wizard(tool, reference, file, changes, edit_outside):
    work = open_in_wizard(reference)
    work.apply(changes, "Change")
    work.storage.save("saved", overwrite=True)
    edit_outside()
    write_open_design(open_in_wizard("saved"))
    return True


def write_by_advise(tool, reference, file, changes, edit_outside):
    advice = api.advise(api.load(reference, create_context()), warnings=True)
    assert advice.edits
    edit_outside()
    return bool(list(save_in_place(advice, DesignStore())))


def write_by_upgrade(tool, reference, file, changes, edit_outside):
    cluster = api.load(reference, create_context())
    plan = api.plan_upgrade(cluster, to="1.35")
    edit_outside()
    return bool(apply_step(cluster, plan, 1, DesignStore()))


MERGING_ROUTES = [write_by_export, write_by_wizard, write_by_reopened_wizard]


@pytest.mark.long
@pytest.mark.parametrize("route", [*MERGING_ROUTES, write_by_advise, write_by_upgrade])
@pytest.mark.parametrize("tool", FILES)
def test_an_outside_edit_survives_or_the_write_is_refused(
    tool, route, tmp_path, monkeypatch, request
):
    monkeypatch.chdir(tmp_path)
    reference, name, text = FILES[tool]
    file, edits = Path(name), OUTSIDE_EDITS[tool]
    file.parent.mkdir(exist_ok=True)
    cases = list(itertools.product(itertools.combinations(edits, 2), CHANGES))
    if not request.config.getoption("exhaustive"):
        size = 3 if route in MERGING_ROUTES else 1
        sample = random.Random(f"{tool} {route.__name__}").sample(cases, size)
        cases = [*sample, (("group", "max"), "max")]
    for outside, change in cases:
        edited = text
        for old, new in (edits[kind] for kind in outside):
            edited = edited.replace(old, new, 1) if old else edited + new
        file.write_text(text)
        try:
            written = route(
                tool, reference, name, CHANGES[change], lambda t=edited: file.write_text(t)
            )
        except AdvisorError:
            written = False
        case = outside, change
        assert written == (route in MERGING_ROUTES and change not in outside), case
        if not written:
            assert file.read_text() == edited, case
            continue
        for _, new in (edits[kind] for kind in outside):
            assert (
                set(new.splitlines()) <= set(file.read_text().splitlines())
                or new in file.read_text()
            ), case
        design = api.load(reference, create_context()).design
        assert apply_changes(design, CHANGES[change]).nodes == design.nodes, case
        assert design.control_plane.endpoint.private == (change == "private"), case


@pytest.mark.long
def test_the_wizard_writes_back_to_a_kops_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("kops").mkdir()
    texts = dict(zip("abc", KOPS["cluster.yaml"].split("---\n"), strict=True))
    for name, text in texts.items():
        Path("kops", f"{name}.yaml").write_text(text)
    work = open_in_wizard("kops")
    for size in (77, 78):
        work.apply({"nodes.pools[nodes].max": size}, "Change")
        write_open_design(work)
        assert f"maxSize: {size}" in Path("kops/c.yaml").read_text()
    assert [Path("kops", f"{name}.yaml").read_text() for name in "ab"] == [texts["a"], texts["b"]]
