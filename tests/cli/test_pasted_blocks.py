"""In a plain interactive shell, a printed block changes nothing after one of its calls fails."""

import re
from pathlib import Path

import pytest

from advisor.actions.export.folder import write_export_directory
from advisor.catalog import bundled
from advisor.formats.exporting.command_blocks import format_steps
from advisor.formats.terraform.takeover.instructions import build_header
from advisor.formats.writing import export
from advisor.model.document import write_design
from advisor.model.paths import replace
from tests.support.exported_folders import answer_preset
from tests.support.pasting import paste_with_each_failure, read_blocks, read_terminal_blocks

pytestmark = [pytest.mark.slow, pytest.mark.needs("zsh")]

CLUSTERS = [
    *(("eks-standard", tool) for tool in ("eksctl", "cloudformation", "terraform", "capa")),
    *(("ha-kops", tool) for tool in ("kops", "cloudformation", "capa", "kubeadm")),
]
ONE_GROUP = {"nodes.pools[workers].group_per_zone": False}
PRIVATE = {"control_plane.endpoint.public": False, "control_plane.private_path": "bastion"}
POD_SUBNETS = {"network.pod_vpc_cidr": "100.64.0.0/16", "network.custom_networking": True}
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
CONDITIONS = "grep -qE .*InProgress"
"""Its failure ends the polling, and the status is checked afterwards."""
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
    if rest:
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
def test_creation_changes_and_teardown(run, preset, tool, changes):
    design = build_design(preset, tool, changes | {"security.secrets_encryption": False})
    blocks = []
    for edit in ({}, *EDITS):
        design = replace(design, edit)
        write_export_directory(export(tool, design, bundled()), Path("out"))
        readme = Path("out/README.md").read_text()
        assert "## Change the cluster" in readme
        blocks += read_blocks(readme) if edit else ()
    blocks = list(dict.fromkeys(blocks))
    assert not find_faults(blocks, is_missing=True)
    with_lookups = [b for b in blocks if "delete-vpc-endpoints" in b]
    assert not with_lookups or not find_faults(with_lookups)


@pytest.mark.parametrize(("preset", "tool"), CLUSTERS[:5])
def test_fix(run, preset, tool):
    faults = {"nodes.pools[workers].root.encrypted": False, "control_plane.logs": []}
    file = write_main_file(tool, build_design(preset, tool, faults))
    done = run("fix", file)
    steps = (done.out + done.err).partition("to the cluster:")[2]
    assert not find_faults(read_terminal_blocks(steps))


@pytest.mark.parametrize(("preset", "tool"), [*CLUSTERS, ("spot-saver", "eksctl")])
@pytest.mark.parametrize("source", ["file", "design"])
def test_upgrade(run, preset, tool, source):
    design = build_design(preset, tool, {"kubernetes.version": "1.35"})
    Path("design.yaml").write_text(write_design(design))
    is_readable = source == "file" and (preset, tool) != ("ha-kops", "cloudformation")
    file = write_main_file(tool, design) if is_readable else "design.yaml"
    plan = run("upgrade", file, "--to", "1.36", "--format", "markdown").out
    assert not find_faults(read_blocks(plan.partition("## Step 1")[2]))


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
