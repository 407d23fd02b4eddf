"""A new user's way from a preset to an export without placeholders, at 80x24 with real rules."""

import re
import sys
from contextlib import asynccontextmanager, nullcontext

import pytest
from textual.widgets import Input

from advisor import decisions, presets
from advisor.evaluate import evaluate
from advisor.inputs import InputKind, LoadedDesign
from advisor.model import paths
from advisor.rules import RuleBook
from advisor.tui.questions.field_lookup import locate_question
from tests.support.dates import TODAY
from tests.tui.typing_text import type_text
from tools.wizard_screen import wait_for_screen

pytestmark = pytest.mark.slow

PLACEHOLDER = re.compile(r"YOUR-|example[-.]com|203\.0\.113\.")
VPC = "vpc-0a1b2c3d4e5f67890"
DOMAIN = "apps.acme.test"
ASKS_DOMAIN = "Applications get host names"
ASKS_BACKUP_BUCKET = "The S3 bucket in which Velero"
OFFICE = "52.28.10.0/24"


class User:
    """Presses keys, and waits for the text that a person would wait for."""

    def __init__(self, pilot):
        self.pilot, self.app = pilot, pilot.app

    @property
    def design(self):
        return self.app.work.design

    async def press(self, keys, *, then):
        await self.pilot.press(*keys.split())
        screen = await wait_for_screen(self.pilot, lambda text: then in text)
        assert then in screen, screen
        return screen

    async def type(self, text):
        await wait_for_screen(self.pilot, lambda _: isinstance(self.app.focused, Input))
        type_text(self.app, text)
        await wait_for_screen(self.pilot)

    async def enter(self, text, *, then):
        await self.type(text)
        return await self.press("enter", then=then)

    async def find(self, query, *, then):
        await self.press("slash", then="Search actions, questions")
        return await self.enter(query, then=then)

    async def open(self, question, *, then):
        self.app.screen.open_question(question)
        return await self.press("", then=then)

    async def enter_subnets(self, *, then):
        for number in range(1, 7):
            await self.type(f"subnet-0123456789abcdef{number} 10.0.{number * 32}.0/19")
            await self.pilot.press("enter")
        await self.press("", then=then)

    async def enter_last_values(self, folder):
        await self.enter(DOMAIN, then=ASKS_BACKUP_BUCKET)
        await self.enter("acme-backups", then="The repository that Argo")
        await self.enter("https://git.acme.test/apps", then="Enter a folder")
        await self.enter(str(folder), then="⏎ Write")

    async def enter_name(self, name, *, then="CIDRs that may connect"):
        await self.press("enter", then="─ Cluster name ─")
        await self.enter(name, then=then)

    async def run(self, action, *, then):
        """Run an action that has no key, as the search does."""
        await self.app.screen.run_action(action)
        return await self.press("", then=then)

    async def choose_tool(self, tool, *, then):
        await self.press("space", then="Keep it")
        self.app.screen.query_one("#export").details.select(f"tool-{tool}")
        return await self.press("enter", then=then)

    async def write_export(self, folder):
        await self.press("enter", then="--create")
        written = "\n".join(file.read_text() for file in folder.rglob("*") if file.is_file())
        assert PLACEHOLDER.findall(written) == []
        return written


@pytest.fixture(scope="module")
def rules(catalog):
    return RuleBook.bundled(catalog)


@pytest.fixture
def start(wizard, catalog, rules, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)  # a long absolute path would push the command off the screen

    @asynccontextmanager
    async def run(preset, changes=None, **fields):
        app = wizard(
            source=LoadedDesign(
                InputKind.PRESET, paths.replace(presets.load(preset), changes or {}), None
            ),
            evaluator=lambda design: evaluate(design, catalog, rules, TODAY),
            rules=rules,
            **fields,
        )
        async with app.run_test(size=(80, 24)) as pilot:
            user = User(pilot)
            await user.press("", then="Must the cluster survive an AZ outage?")
            yield user

    return run


async def test_kops_in_three_azs_with_own_buckets(start, tmp_path):
    async with start("ha-kops") as user:
        await user.press("4", then="3 values missing")
        await user.enter_name("prod-kops")
        await user.enter(OFFICE, then="in which kops keeps")
        await user.enter("Acme", then="expected an S3 URI")
        await user.enter("acme-state", then="bucket that publishes")
        await user.enter("s3://acme-oidc", then=ASKS_DOMAIN)
        await user.enter_last_values("out")
        written = await user.write_export(tmp_path / "out")
    assert "configBase: s3://acme-state/prod-kops" in written
    assert all(f"zone: eu-central-1{letter}" in written for letter in "abc")
    assert presets.load("ha-kops").title not in written


async def test_five_external_etcd_members_in_cloudformation_compared_with_kops(
    start, store, tmp_path
):
    async with start("ha-kops") as user:
        await user.press("s", then="Save the design")
        await user.enter("prod-kops", then="prod-kops    Design")
        await user.open("etcd-topology", then="External")
        await user.press("down enter", then="5 members")
        await user.press("down enter", then="●  Design")
        await user.run("app.save_as", then="Save the design")
        await user.enter("prod-ext", then="prod-ext    Design")
        await user.press("escape 4", then="Problems (")
        await user.press("up", then="booted on AWS")
        await user.press("down", then="─ Tool ─")
        await user.enter_name("prod-ext")
        await user.enter(OFFICE, then="bucket that publishes")
        await user.enter("s3://acme-oidc", then=ASKS_DOMAIN)
        await user.enter_last_values("out")
        written = await user.write_export(tmp_path / "out")
        await user.press("s c", then="Compare prod-ext with")
        await user.enter("prod-kops", then="Choose prod-kops:")
    assert "clusterName: prod-ext" in written
    assert "AWS::AutoScaling::AutoScalingGroup" in written
    assert "AWS::EKS::Cluster" not in written
    first, second = (store.load(name).design for name in ("prod-kops", "prod-ext"))
    assert (first.name, first.etcd.topology, first.title) == ("prod-kops", "stacked", "")
    assert (second.name, second.etcd.topology, second.etcd.members) == ("prod-ext", "dedicated", 5)
    assert (second.title, second.story, second.sources) == ("", "", ())


async def test_eksctl_in_an_existing_vpc_with_a_tainted_gpu_group(start, tmp_path):
    async with start("eks-standard") as user:
        await user.press("4", then="Irreversible answers")
        await user.choose_tool("eksctl", then="●  Design")
        assert user.design.provisioner.tool == "eksctl"
        await user.open("vpc", then="Enter a VPC ID")
        await user.enter(VPC, then=f"Which subnets of {VPC}?")
        await user.press("t", then="primary CIDR")
        await user.enter("10.0.0.0/16", then=f"Subnets of {VPC}")
        await user.enter("subnet-0a", then="expected an ID and a CIDR")
        await user.enter_subnets(then="private subnet-0123456789abcdef1")
        await user.press("] ] enter", then="Add a node group")
        await user.press("home down enter", then="GPU: one NVIDIA node")
        await user.press("g", then="Minimum nodes")
        await user.press("down", then="Prefer several medium")
        await user.type("g5.xlarge")
        await user.press("down " * 6, then="Pods select these nodes")
        await user.enter("workload=gpu", then="1 x g5.xlarge")
        await user.run("view('export')", then="3 values missing")
        await user.enter_name("prod-eks", then="─ Subnets")
        await user.press("enter", then="─ API allowlist")
        await user.enter(OFFICE, then=ASKS_DOMAIN)
        await user.enter_last_values("out")
        written = await user.write_export(tmp_path / "out")
        assert user.design.nodes.pools[1].instance_types == ("g5.xlarge",)
    for expected in ("eksctl.io/", VPC, "subnet-0123456789abcdef6", "key: nvidia.com/gpu"):
        assert expected in written


@pytest.mark.long
async def test_one_key_shows_the_rest_of_the_questions(start):
    async with start("ha-kops") as user:
        await user.press("left end", then="Advanced questions")
        await user.press("enter", then="Availability target")
        await user.press("m", then="Advanced questions")


@pytest.mark.long
async def test_search_and_enter_lead_to_each_findings_own_field(start):
    changes = {"network.vpc_id": VPC, "provisioner.state_store": "s3://acme-state"}
    async with start("ha-kops", changes) as user:
        await user.find("NET-044", then="▸ ▲ The design uses existing VPC")
        await user.press("enter", then="⏎ Edit")
        await user.find("STO-016", then="Use buckets that you own")
        await user.press("enter", then="bucket that publishes")


@pytest.mark.long
def test_no_rule_leads_to_an_unrelated_question(rules):
    dependent = {}
    for preset in ("ha-kops", "eks-standard"):
        design = presets.load(preset)
        for path in {rule.decision for rule in rules.rules if rule.decision}:
            found = locate_question(path, design, None)
            own = found and decisions.find_decision_by_id(found.decision_id)
            if own and not (path.startswith(own.path) or own.path.startswith(path)):
                dependent[path] = own.id
    assert dependent == {
        "control_plane.api_load_balancer": "api-dns",
        "control_plane.private_path": "endpoint-public",
        "etcd.members": "control-plane-count",
        "etcd.zones": "control-plane-zones",
        "load_balancing.readiness_gates": "target-type",
        "nodes.pools[].public_ip": "node-subnets",
    }


@pytest.fixture
def editor(monkeypatch, tmp_path):
    """Install an editor that appends a line to the file."""

    def install(line):
        script = tmp_path / "editor.py"
        script.write_text(f"import sys\nprint({line!r}, file=open(sys.argv[1], 'a'))")
        monkeypatch.setenv("VISUAL", f"{sys.executable} {script}")
        monkeypatch.setattr("textual.app.App.suspend", lambda _: nullcontext())

    return install


@pytest.mark.long
async def test_a_file_only_field_offers_the_editor(start, editor):
    editor("mesh: {version: '1.28'}")
    async with start("ha-kops") as user:
        user.app.screen.jump("mesh.version")
        await user.press("", then="mesh.version can only be set in the design file.")
        await user.press("e", then="●  Design")
        assert user.design.mesh.version == "1.28"
        await user.press("u", then="ha-kops    Design")
        assert user.design == presets.load("ha-kops")


@pytest.mark.long
async def test_an_invalid_edit_changes_nothing(start, editor):
    editor("mesh: {verison: '1.28'}")
    async with start("ha-kops") as user:
        assert "verison" in await user.run("edit", then="The edited design is invalid.")
        await user.press("d", then="Must the cluster survive an AZ outage?")
        assert user.design == presets.load("ha-kops")


@pytest.mark.long
async def test_a_read_only_session_starts_no_editor(start, editor):
    editor("mesh: {version: '1.28'}")
    async with start("ha-kops", read_only=True) as user:
        await user.run("edit", then="This session cannot open an editor.")
