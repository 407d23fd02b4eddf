"""In a plain interactive shell, a printed block changes nothing after one of its calls fails.

Neither does a script that replaces such blocks, and each passes shellcheck. The ordinary runs of
apply.sh are in tests/contract/test_apply_script.py.
"""

import re
from itertools import accumulate
from pathlib import Path

import pytest

from advisor.actions.export_history.changes import plan_export_update
from advisor.catalog import bundled
from advisor.formats.steps.command_blocks import format_steps
from advisor.formats.steps.scripts import render_single_script
from advisor.formats.terraform.takeover.instructions import build_header
from advisor.formats.writing import export
from advisor.model.documents.document import write_design
from advisor.model.paths import replace
from tests.support.aws_services import aws_services, sign_in
from tests.support.exported_folders import answer_preset, update_export_directory
from tests.support.live_clusters import (
    REGION,
    World,
    addon,
    answer_insights,
    node_group,
    scaling_group,
    template,
)
from tests.support.pasting import SCRIPT, paste_with_each_failure, read_blocks, read_terminal_blocks
from tests.support.step_scripts import find_misnamed_steps, find_scripts, shellcheck

pytestmark = [pytest.mark.slow, pytest.mark.needs("zsh", "shellcheck")]

CLUSTERS = [
    *(("eks-standard", tool) for tool in ("eksctl", "cloudformation", "terraform", "capa")),
    *(("ha-kops", tool) for tool in ("kops", "cloudformation", "capa", "kubeadm")),
]
ONE_GROUP = {"nodes.pools[workers].group_per_zone": False}
PRIVATE = {"control_plane.endpoint.public": False, "control_plane.private_path": "bastion"}
POD_SUBNETS = {"network.pod_vpc_cidr": "100.64.0.0/16", "network.custom_networking": True}
AUTO_MODE = {"nodes.pools[workers].kind": "auto-mode", "autoscaling.engine": "auto-mode"}
EDITS = (
    {"nodes.pools[workers].max": 30, "nodes.pools[workers].labels": {"team": "blue"}},
    {
        "network.endpoints": ["dynamodb"],
        "storage.snapshots": False,
        "security.secrets_encryption": True,
        "nodes.pools[workers].instance_types": ["m7i.2xlarge"],
        "nodes.pools[workers].name": "next",
    },
)
FILTERS = r"(awk|base64|cut|diff|grep|jq|od|openssl pkey|sha256sum|tail|tr|k8s-advisor check)\b"
"""The rest of a pipe runs in any case. These only print."""
CONDITIONS = "grep -qE .*InProgress|sort -C"
"""A failure is an answer: it ends the polling before the status is checked, or picks a warning."""
REMOVE_TEMPORARY_FILE = "rm -f 1"
UNDO = {
    "eksctl create cluster": "eksctl utils update-cluster-vpc-config .*--public-access=false",
    "tofu (apply -target|destroy)": "rm unprotect_override.tf",
}
"""The temporary access that a block must take back after each call."""


def find_faults(blocks, *, is_missing=False, shells=("bash", "zsh")):
    assert blocks
    faults, calls = [], []
    for shell in shells:
        pastes = paste_with_each_failure(shell, blocks, Path.cwd(), is_missing=is_missing)
        faults += (fault for paste in pastes for fault in check_paste(paste))
        calls.append([paste.calls for paste in pastes if paste.failed is None])
    assert calls[0] == calls[-1], "The shells pass different arguments."
    return "\n".join(dict.fromkeys(faults))


def find_script_faults(scripts, *, is_missing=False):
    faults = find_faults(scripts, is_missing=is_missing, shells=[SCRIPT])
    return faults + shellcheck(scripts, Path.cwd())


def find_output_faults(output):
    """Check the scripts that ``output`` names, or else its blocks."""
    if scripts := find_scripts(output):
        assert not re.search(r"\bawk\b", output)
        return find_script_faults([path.read_text() for path in scripts])
    return find_faults(read_terminal_blocks(output))


def check_paste(paste):
    if paste.failed is None:
        yield from [f"Fails by itself after {paste.calls[-1:]}: {paste.block[:300]}"] * bool(
            paste.code
        )
        return
    failed, *rest = paste.calls[paste.failed :]
    if re.match(CONDITIONS, failed):
        return
    if failed.startswith("aws cloudformation wait change-set"):  # it looks up the reason
        assert "describe-change-set" in rest.pop(0)
    rest = [call for call in rest if not re.match(FILTERS, call)]
    for cause, undo in UNDO.items():
        if re.match(cause, failed) and re.search(undo, paste.block):
            assert re.match(undo, rest.pop(0))
    if rest and rest != [REMOVE_TEMPORARY_FILE]:
        yield f"After `{failed[:90]}` fails, `{rest[0][:90]}` runs."
    elif not paste.code:
        yield f"The block succeeds although `{failed[:90]}` fails."


def build_design(preset, tool, changes):
    provisioner = {"provisioner.tool": tool, "provisioner.version": None}
    return answer_preset(preset, provisioner | ONE_GROUP | changes)


def write_main_file(tool, design):
    name = "main.tf" if tool == "terraform" else "cluster.yaml"
    Path(name).write_text(export(tool, design, bundled()).text)
    return name


@pytest.mark.parametrize(
    "block",
    [
        "aws a\naws b",
        "aws b $(aws a)",
        "aws a | aws b",
        "for name in a b; do aws $name; done",
        '[ -n "$(aws a)" ] || aws b',
        "export NAME=$(aws a) && aws b",
    ],
)
def test_a_hidden_failure_is_found(run, block):
    assert "After `aws a` fails, `aws b` runs." in find_faults([block])


@pytest.mark.parametrize(
    ("preset", "tool", "changes"),
    [
        *((*cluster, {}) for cluster in CLUSTERS),
        ("spot-saver", "eksctl", PRIVATE | POD_SUBNETS),
        ("ha-kops", "kops", {"network.nat.mode": "none", "network.endpoints": ["s3", "ec2"]}),
    ],
)
def test_creation_and_teardown(run, preset, tool, changes):
    design = build_design(preset, tool, {"network.endpoints": ["dynamodb"]} | changes)
    update_export_directory(export(tool, design, bundled()), Path("out"), bundled())
    readme = Path("out/README.md").read_text()
    assert "## Change the cluster" in readme
    blocks = read_blocks(readme)
    assert not find_faults(blocks, is_missing=True)
    with_lookups = [b for b in blocks if "delete-vpc-endpoints" in b]
    assert not with_lookups or not find_faults(with_lookups)


def render_change(tool, designs):
    """Return the steps of the last export as one script, since these stand-ins keep no receipts."""
    record = None
    for design in designs:
        exported = export(tool, design, bundled())
        update = plan_export_update(exported, record, bundled(), is_first=record is None)
        record, procedure = update.record, update.export.folder_plan.procedure
    assert not find_misnamed_steps(procedure)
    return render_single_script(procedure)


@pytest.mark.long
@pytest.mark.parametrize("cluster", CLUSTERS, ids="-".join)
def test_changes(run, cluster):
    first = build_design(*cluster, {"security.secrets_encryption": False})
    script = render_change(cluster[1], accumulate(EDITS, replace, initial=first))
    assert not find_script_faults([script], is_missing=True)
    assert "delete-vpc-endpoints" not in script or not find_faults([script], shells=[SCRIPT])


@pytest.mark.long
@pytest.mark.parametrize(("preset", "tool"), CLUSTERS[:5])
def test_fix(run, preset, tool):
    faults = {"nodes.pools[workers].root.encrypted": False, "control_plane.logs": []}
    file = write_main_file(tool, build_design(preset, tool, faults))
    done = run("fix", file)
    steps = (done.out + done.err).partition("to the cluster:")[2]
    assert not find_output_faults(steps)


@pytest.mark.long
@pytest.mark.parametrize(("preset", "tool"), CLUSTERS[:5])
def test_fix_without_a_data_folder(run, monkeypatch, preset, tool):
    faults = {"nodes.pools[workers].root.encrypted": False, "control_plane.logs": []}
    file = write_main_file(tool, build_design(preset, tool, faults))
    monkeypatch.setenv("K8S_ADVISOR_HOME", str(Path(file, "data").absolute()))
    steps = run("fix", file).err.partition("to the cluster:")[2]
    assert not find_scripts(steps)
    assert not find_faults(read_terminal_blocks(steps))


@pytest.mark.long
@pytest.mark.parametrize(("preset", "tool"), [*CLUSTERS, ("spot-saver", "eksctl")])
@pytest.mark.parametrize("source", ["file", "design"])
def test_upgrade(run, preset, tool, source):
    design = build_design(preset, tool, {"kubernetes.version": "1.35"})
    Path("design.yaml").write_text(write_design(design))
    is_readable = source == "file" and (preset, tool) != ("ha-kops", "cloudformation")
    file = write_main_file(tool, design) if is_readable else "design.yaml"
    plan = run("upgrade", file, "--to", "1.36", "--format", "markdown").out
    assert not find_faults(read_blocks(plan.partition("## Step 1")[2]))
    text = run("upgrade", file, "--to", "1.36", "-v").out.partition("\nStep 1")[2]
    if find_scripts(text):
        assert not find_output_faults(text)
    else:
        assert "$(" not in text


@pytest.mark.long
@pytest.mark.parametrize(
    ("tool", "old", "new"),
    [
        ("eksctl", {}, AUTO_MODE),
        ("eksctl", AUTO_MODE, {}),
        ("cloudformation", {}, POD_SUBNETS | {"nodes.pools[workers].root.size_gib": 100}),
        ("cloudformation", {}, EDITS[0] | {"nodes.pools[workers].root.size_gib": 100}),
        ("terraform", {}, POD_SUBNETS),
    ],
)
def test_changes_in_several_stages(run, tool, old, new):
    script = render_change(tool, (build_design("eks-standard", tool, each) for each in (old, new)))
    assert not find_script_faults([script], is_missing=True)


@pytest.mark.long
def test_upgrade_of_a_live_cluster(run, monkeypatch):
    world = World(node_groups=[node_group("web", version="1.32", amiType="AL2_x86_64")])
    world.cluster["version"], world.addons = "1.32", [addon("vpc-cni", "v1.20.1")]
    world.scaling_groups.append(scaling_group("edge", None))
    world.templates["lt-edge"] = template(ImageId="ami-0123456789abcdef0")
    with aws_services() as server:
        sign_in(monkeypatch, server.url)
        world.answer_at(server)
        answer_insights(server)
        done = run("upgrade", "--live", "eks:shop", "--region", REGION, "--to", "1.34", "-v")
    assert len(find_scripts(done.out)) == 2
    assert not find_output_faults(done.out)


@pytest.mark.long
def test_migration(run):
    plan = run("upgrade", "2018-kops", "--new-cluster", "--format", "markdown").out
    assert "create-snapshot" in plan
    assert not find_faults(read_blocks(plan))


def test_takeover(run):
    running = {"origin.running": {"cluster": "shop", "region": "eu-west-1"}}
    steps = build_header(answer_preset("eks-standard", running), 1, has_patch=True).readme
    text = "\n".join(format_steps(steps, lambda line: [line]))
    assert not find_faults(read_terminal_blocks(text))


def test_game_day(run):
    assert not find_faults(read_blocks(run("whatif", "ha-kops", "--fail", "zone:b", "--drill").out))
