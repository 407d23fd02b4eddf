"""The Export page, and the Compare screen that follows it."""

import re

import pytest

from advisor import presets
from advisor.evaluate import evaluate
from advisor.explore.platforms import apply_decision
from advisor.formats.importer import import_file
from advisor.formats.writing import export
from advisor.inputs import InputKind, LoadedDesign
from advisor.model import paths
from advisor.rules import RuleBook
from advisor.store.origins import save_original_file
from advisor.tui.screens.export.preview import build_export_preview
from tests.support.dates import TODAY
from tests.tui.test_new_design import User
from tools.wizard_screen import wait_for_screen, wait_until_idle

WIDE = (120, 40)


@pytest.fixture(autouse=True)
def _work_in_scratch_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.fixture
def start(wizard, catalog):
    rules = RuleBook.bundled(catalog)

    def open_design(design):
        return wizard(
            source=design and LoadedDesign(InputKind.PRESET, design, None),
            evaluator=lambda design: evaluate(design, catalog, rules, TODAY),
            rules=rules,
        )

    return open_design


def build_kops(name, control_plane_nodes):
    design = apply_decision(presets.load("ha-kops"), "control-plane-count", control_plane_nodes)
    return paths.replace(design, {"name": name})


async def open_export(pilot):
    user = User(pilot)
    await user.press("4")
    await user.wait_for_export()
    return user


def load_named(preset, changes=None):
    design = paths.replace(presets.load(preset), {"name": "shop", **(changes or {})})
    return LoadedDesign(InputKind.PRESET, design, None)


@pytest.mark.long
async def test_the_page_names_add_ons_and_changes_them(start):
    app = start(build_kops("lab", 1))
    async with app.run_test(size=(120, 50)) as pilot:
        user = await open_export(pilot)
        await user.wait_for("3 values missing")
        assert user.export.reviewer.review.addon_effects is None, "a closed list is not priced"

        await user.click("Add-ons", then="Fluent Bit")
        screen = await user.wait_for_export()
        assert re.search(r"\[x\] Fluent Bit +logs +\$\d+ ", screen)
        assert re.search(r"\[x\] Velero +backups +usage", screen)

        await user.move_to("addons", "addon-service-dns")
        await user.press("space", then="The chosen tool cannot install this")
        assert app.work.is_saved, "kops needs a hosted zone for it, and a tick keeps the tool"

        await user.move_to("addons", "addon-gitops")
        await user.press("space", then="[ ] Argo CD")
        await user.press("escape", then="2 values missing")
        assert app.work.design.platform.gitops == "team"
        assert "platform.git_url" not in user.export.form.rows


@pytest.mark.long
async def test_accepting_all_lists_the_new_node_groups_and_is_one_edit(start):
    app = start(build_kops("lab", 1))
    async with app.run_test(size=WIDE) as pilot:
        user, before = await open_export(pilot), app.work.design
        user.export.action_accept_all()
        assert "Node groups: " in await user.wait_for("Accept all recommendations?")
        await user.press("a", then="not saved")
        assert app.work.design.control_plane.count == 3
        assert app.work.design.nodes.pools != before.nodes.pools
        await user.press("u", without="not saved")
        assert app.work.design == before


@pytest.mark.long
async def test_a_tool_that_cannot_build_the_design_says_what_would_change(wizard):
    app = wizard("eks-auto")
    async with app.run_test(size=WIDE) as pilot:
        user = await open_export(pilot)
        await user.move_to("tool", "tool-kops")
        screen = await user.wait_for("To use kops, the control plane would have to be self-")
        assert re.search(r"○ kops +self-managed only", screen)
        assert not re.search(r"Cluster API +self-managed only", screen), "it lacks only Auto Mode"
        await user.press("enter", then="State store bucket")
        assert not app.work.design.control_plane.managed
        await user.press("u", without="State store bucket")
        assert app.work.design == presets.load("eks-auto")


@pytest.mark.long
async def test_the_form_ends_with_the_folder_and_one_command(wizard, tmp_path):
    app = wizard("eks-standard")
    async with app.run_test(size=(60, 24)) as pilot:
        user = await open_export(pilot)
        await user.press("tab w 1 enter", then="w1-cloudformation/")
        assert app.screen.look.view == "export", "an input takes the keys of commands as text"
        await user.press("up")
        await user.type("Not a name")
        await user.press("enter", then="│ ✖ ")
        await user.press("escape", then="⏎ Write", without="│ ✖ ")
        await user.press("u", then="eks-standard-cloudformation/")
        await user.fill({"Cluster name": "shop"})
        await user.press("enter", then="k8s-advisor shop-cloudformation/")
        await user.press("m down enter 3", without="Next steps")
    assert (tmp_path / "shop-cloudformation/README.md").is_file()
    assert app.clipboard == "k8s-advisor shop-cloudformation/"


@pytest.mark.long
async def test_a_click_applies_a_value_and_a_rejected_one_stops_the_write(wizard, tmp_path):
    app = wizard(source=load_named("eks-standard"))
    async with app.run_test(size=WIDE) as pilot:
        user = await open_export(pilot)
        _, name, cidrs, *_, folder, _ = (row.control for row in user.export.form.rows.values())
        await pilot.click(cidrs)
        await user.type("52.28.10.0/24")
        await pilot.click(folder)
        await user.wait_for("2 values missing")
        assert cidrs.value == "52.28.10.0/24", "a value that was filled in stays in the form"
        await user.type("~nobody-here/out")
        await pilot.click(name)
        await user.press("escape w", then="✖ Cannot use this path")
        assert app.focused is folder
        await user.type("shop.example")
        await user.press("enter enter", then="k8s-advisor shop.example/")
    assert "52.28.10.0/24" in (tmp_path / "shop.example/shop.yaml").read_text()


@pytest.mark.long
async def test_find_opens_a_section_and_the_help_explains_the_symbols(wizard):
    async with wizard("eks-standard").run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.press("escape slash", then="Search actions")
        await user.type("Preview the exported files")
        await user.press("enter", then="README.md")
        assert user.export.details.section == "files"
        assert " ✎ " in await user.press("question_mark", then="It deploys")


@pytest.mark.long
async def test_a_redraw_right_after_an_arrow_key_keeps_the_move(wizard):
    async with wizard("eks-standard").run_test(size=WIDE) as pilot:
        user = await open_export(pilot)
        await user.press("v")
        page = user.export.details
        ids = [row.id for row in page.rows if row.id]
        below = ids[ids.index(page.current_row.id) + 1]
        page.action_move(1)
        page.show(user.export.reviewer.review)
        await wait_for_screen(pilot)
        assert page.current_row.id == below


@pytest.mark.long
async def test_a_rejected_design_is_written_to_one_file_after_a_warning(wizard, tmp_path):
    app = wizard(source=load_named("ha-kops", {"etcd.topology": "dedicated"}))
    async with app.run_test(size=WIDE) as pilot:
        user = await open_export(pilot)
        await user.fill({"Folder": "mine.yaml"})
        await user.wait_for("✖ No machine runs etcd alone")
        await user.press("enter", then="Write anyway")
        await user.press("w", then="Written")
        expected = export("kops", app.work.design, app.opening.catalog).text
    assert "-f shop.yaml" in expected
    assert (tmp_path / "mine.yaml").read_text() == expected.replace("-f shop.yaml", "-f mine.yaml")


@pytest.mark.long
async def test_a_file_of_the_user_is_replaced_only_when_told_so(wizard, tmp_path):
    app, folder = wizard(source=load_named("spot-saver")), tmp_path / "shop-eksctl"
    folder.mkdir()
    (folder / "README.md").write_text("mine")
    async with app.run_test(size=WIDE) as pilot:
        user = User(pilot)
        screen = await user.press("4 up", then="Writing deploys nothing")
        await user.press("w", then="You wrote or edited 1 file")
        await user.press("enter", without="You wrote or edited")
        assert (folder / "README.md").read_text() == "mine", "Cancel is the default"
        await user.press("w", then="You wrote or edited 1 file")
        await user.press("r", then="k8s-advisor shop-eksctl/")
        await user.wait_for("Replaced README.md")
    assert (folder / ".k8s-advisor-copies/1/README.md.bak").read_text() == "mine"
    written = [path for path in folder.rglob("*") if path.is_file()]
    count = sum(".k8s-advisor" not in str(path.relative_to(folder)) for path in written)
    assert f"Write {count} files" in screen


@pytest.mark.long
async def test_a_change_that_needs_a_new_cluster_is_written_only_after_a_question(wizard, tmp_path):
    app, config = wizard(source=load_named("ha-kops")), tmp_path / "shop-kops/shop.yaml"
    async with app.run_test(size=WIDE) as pilot:
        user = User(pilot)
        await user.press("4", then="Irreversible answers")
        await user.press("w", then="Written")
        first = config.read_text()
        app.work.apply({"network.vpc_cidr": "10.8.0.0/16"}, "VPC CIDR")
        await user.press("w", then="would need a new cluster.")
        await user.press("enter", without="would need a new cluster.")
        assert config.read_text() == first, "Cancel is the default"
        await user.press("w", then="would need a new cluster.")
        await user.press("r", then="Written")
    assert "networkCIDR: 10.8.0.0/16" in config.read_text()


@pytest.mark.long
async def test_each_file_can_be_read_to_its_last_line_and_copied(wizard):
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        user = await open_export(pilot)
        await user.move_to("files", "file:addons/")
        await user.press("enter", then="- addons/")
        assert any(
            row.id.startswith("file:addons/") and row.id[-1] != "/"
            for row in user.export.details.rows
        )
        await user.move_to("files", "file:ha-kops.yaml")
        await user.press("enter", then="apiVersion: kops.k8s.io")
        assert app.clipboard.startswith("# Cluster ha-kops for kops")
        await app.screen.run_action("enlarge")
        await wait_until_idle(pilot)
        app.focused.scroll_end(animate=False)
        screen = await wait_until_idle(pilot)
        assert all(line[:100] in screen for line in app.clipboard.splitlines()[-20:])


@pytest.mark.long
async def test_a_report_is_written(wizard, catalog, tmp_path):
    app = wizard(rules=RuleBook.bundled(catalog))
    async with app.run_test(size=WIDE) as pilot:
        user = await open_export(pilot)
        await user.move_to("reports", "report-html")
        await user.press("enter", then="Enter a file name")
        await user.press("enter", without="Enter a file name")
        await app.workers.wait_for_complete()
    assert (tmp_path / "ha-kops.html").read_text().lower().startswith("<!doctype html>")


@pytest.mark.long
async def test_an_imported_design_is_exported_as_an_edit_of_its_file(wizard, store, catalog):
    file = export("eksctl", presets.load("eks-standard"), catalog).text + "# ours\n"
    design = import_file(file.encode(), "cluster.yaml", catalog=catalog).design
    kept = save_original_file(file.encode(), "mine", store.folder, store.folder)
    changed = paths.replace(design, {"name": "mine", "origin": {"tool": "eksctl", **kept}})
    app = wizard(source=LoadedDesign(InputKind.SAVED, changed, store.save("mine", changed)))
    async with app.run_test(size=WIDE) as pilot:
        await wait_for_screen(pilot)
        text = (await build_export_preview(app.work, "eksctl")).ready.export.text
    assert text.endswith("# ours\n")
    assert "name: mine" in text


async def test_the_edit_of_a_file_warns_that_a_node_group_is_replaced(wizard, catalog):
    text = (
        "apiVersion: eksctl.io/v1alpha5\nkind: ClusterConfig\n"
        'metadata: {name: shop, region: eu-west-1, version: "1.35"}\n'
        "managedNodeGroups:\n  - {name: web, instanceType: m6i.large, volumeSize: 50}\n"
    )
    imported = import_file(text.encode(), "shop.yaml", catalog=catalog)
    design = imported.design
    app = wizard(source=LoadedDesign(InputKind.FILE, design, None, imported, "shop.yaml", text))
    async with app.run_test(size=WIDE) as pilot:
        await wait_until_idle(pilot)
        app.work.apply({"nodes.pools[web].instance_types": ["m7i.large"]}, "Newer instances")
        user = await open_export(pilot)
        screen = await user.wait_for("changes to shop.yaml")
        assert "draft" not in screen
        assert "Add-ons" not in screen, "an edit of a file installs none"
        await user.wait_for('Node group "web" cannot be')


@pytest.mark.long
async def test_two_saved_designs_get_a_verdict_unless_their_requirements_differ(start, store):
    store.save("one", build_kops("one", 1))
    store.save("three", build_kops("three", 3))
    app = start(None)
    async with app.run_test(size=(120, 40)) as pilot:
        user = User(pilot)
        await user.press("c", then="Compare three with")
        screen = await user.press("enter", then="$/month")
        assert "Choose three: " in screen
        assert (
            screen.index("Per month") < screen.index("AZ outage  ") < screen.index("Control plane")
        )
        assert "API down" in screen
        assert "min/yr" not in screen
        assert screen.count("$/month") == 2, "both architectures"
        await user.press("space", without="$/month")

        await pilot.resize_terminal(80, 24)
        screen = await user.wait_for("AZ outage", without="$/month")
        assert "3 nodes" in screen

        await user.press("o", then="Problems", without="Per month")
        await user.press("c", then="Compare three with")
        await user.type("dev")
        screen = await user.press("enter", then="No winner.")
        assert "different environments" in screen
        await user.wait_for("Goals")
        assert "★" not in screen
