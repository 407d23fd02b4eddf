"""Exporting to a folder that already has an export, and refusing a cluster that cannot start."""

import json
import re
import subprocess

import pytest
import yaml

from advisor import api
from advisor.actions.export_history.changes import NEW_CLUSTER_FILE
from advisor.catalog.snapshot import bundled
from advisor.errors import StorageError
from advisor.formats import writing
from advisor.report.changes.export_changes import format_apply_steps, format_changes
from advisor.report.layout.screen import Screen
from advisor.store.output_folder import COPIES_FOLDER, MAX_RECORD_BYTES, RECORD, DamagedRecordError
from tests.support.exported_folders import answer_preset, update_export_directory
from tests.support.folder_previews import preview_export_directory

CIDRS = "control_plane.endpoint.public_cidrs"
NEW_VPC = {"network.vpc_cidr": "10.9.0.0/16"}
CREATE = "To create the cluster: ./apply.sh --create"
NEW_TYPE = {"nodes.pools[workers].instance_types": ["m7i.2xlarge"]}
PRIVATE_VPN = {"control_plane.api_scheme": "internal", "control_plane.private_path": "vpn"}


def export_to(folder, target, changes=None, **options):
    """Export a preset, and return what the command prints about the changes."""
    design = answer_preset("ha-kops" if target in ("kops", "kubeadm") else "eks-standard", changes)
    export = writing.export(target, design, bundled())
    update = update_export_directory(export, folder, bundled(), **options)
    return " ".join(
        " ".join((*format_changes(update, Screen()), *format_apply_steps(update, Screen()))).split()
    )


def read_readme(folder):
    return (folder / "README.md").read_text()


def read_steps(folder):
    text = "".join((folder / name).read_text() for name in ("apply.sh", "apply/steps.sh"))
    return re.sub(r" \\\n +", " ", text)


@pytest.mark.long
def test_changed_node_group_is_replaced_also_after_a_skipped_export(tmp_path):
    assert export_to(tmp_path, "eksctl") == CREATE
    output = export_to(tmp_path, "eksctl", NEW_TYPE)
    assert "m6i.2xlarge -> m7i.2xlarge" in output
    assert 'node group "workers" are replaced' in output
    assert output.endswith("./apply.sh --plan")
    steps = read_steps(tmp_path)
    assert steps.rindex("eksctl create nodegroup") < steps.index("eksctl delete nodegroup")
    deletion = re.search("eksctl delete nodegroup --cluster .*", read_steps(tmp_path))[0]
    export_to(tmp_path, "eksctl", NEW_TYPE | {"control_plane.logs": ["api"]})
    assert deletion in read_steps(tmp_path)
    for block in read_readme(tmp_path).split("```sh\n")[1:]:
        subprocess.run(["bash", "-n"], input=block.partition("```")[0], text=True, check=True)


@pytest.mark.long
def test_each_region_whose_files_change_gets_its_steps(tmp_path):
    standby = {"regions.mode": "warm-standby", "regions.additional": ["eu-west-1"]}
    export_to(tmp_path, "terraform")
    added = export_to(tmp_path, "terraform", standby)
    assert "One of its steps creates the cluster in eu-west-1." in added
    assert "regions/eu-west-1/apply.sh" not in added
    changed = export_to(tmp_path, "terraform", standby | NEW_TYPE)
    assert re.search(
        r" \./apply.sh .* in eu-west-1 too .*regions/eu-west-1/apply.sh --plan$", changed
    )
    assert "creates the cluster" not in changed


@pytest.mark.slow
def test_unchanged_design_changes_no_file(tmp_path):
    export_to(tmp_path, "eksctl")
    before = read_readme(tmp_path), (tmp_path / RECORD).read_text()
    assert export_to(tmp_path, "eksctl") == CREATE
    assert (read_readme(tmp_path), (tmp_path / RECORD).read_text()) == before


@pytest.mark.long
def test_eksctl_endpoints_keep_their_logical_ids(tmp_path):
    def export_endpoints(*services):
        export_to(tmp_path, "eksctl", {"network.endpoints": list(services)})
        template = yaml.safe_load(next(tmp_path.glob("*-endpoints.yaml")).read_text())
        return {
            resource["Properties"]["ServiceName"].rpartition(".")[2]: logical_id
            for logical_id, resource in template["Resources"].items()
            if resource["Type"] == "AWS::EC2::VPCEndpoint"
        }

    first = export_endpoints("sqs", "sns")
    inserted = export_endpoints("kms", "sqs", "sns")
    assert inserted == first | {"kms": "Endpoint1Kms"}
    assert export_endpoints("sns") == {"sns": first["sns"]}


def test_removed_cidr_leaves_the_stack_parameter(tmp_path):
    export_to(tmp_path, "cloudformation", {CIDRS: ["192.88.99.0/24", "192.88.98.0/24"]})
    export_to(tmp_path, "cloudformation")
    deploy = read_steps(tmp_path).partition("--parameter-overrides")[2]
    assert "=192.88.99.0/24" in deploy
    assert "192.88.98.0/24" not in deploy


@pytest.mark.long
@pytest.mark.parametrize("target", ["eksctl", "kops", "cloudformation", "terraform"])
def test_new_cluster_is_written_with_a_warning_and_copies(tmp_path, target):
    update = "NEEDS_NEW_CLUSTER=''"
    export_to(tmp_path, target)
    earlier = read_readme(tmp_path)
    assert update in read_steps(tmp_path)
    preset = answer_preset("ha-kops" if target == "kops" else "eks-standard", NEW_VPC)
    preview = preview_export_directory(
        writing.export(target, preset, bundled()), tmp_path, bundled()
    )
    assert preview.changes.fixed_fields
    assert read_readme(tmp_path) == earlier
    for changes in (NEW_VPC, NEW_VPC | NEW_TYPE):  # the first may never have been applied
        output, readme = export_to(tmp_path, target, changes), read_readme(tmp_path)
        assert output.startswith("Warning: this export needs a new cluster")
        assert "VPC CIDR: 10.0.0.0/16 -> 10.9.0.0/16" in output
        assert readme.split("\n")[2] == "## New cluster needed"
        assert "--plan" not in output + readme
        assert "NEEDS_NEW_CLUSTER=new-" in read_steps(tmp_path)
        assert (tmp_path / "change.sh").read_text().endswith("exit 1\n")
    assert (tmp_path / COPIES_FOLDER / "1/README.md.bak").read_text() == earlier
    (tmp_path / NEW_CLUSTER_FILE).unlink()
    export_to(tmp_path, target, NEW_VPC | NEW_TYPE)
    assert update in read_steps(tmp_path)


@pytest.mark.long
@pytest.mark.parametrize(
    ("target", "changes"),
    [
        ("kops", {"identity.eks_auth_mode": "CONFIG_MAP"}),
        ("eksctl", {"etcd.volume.encrypted": False}),
    ],
)
def test_field_of_another_platform_needs_no_new_cluster(tmp_path, target, changes):
    export_to(tmp_path, target)
    assert "Warning" not in export_to(tmp_path, target, changes)


@pytest.mark.long
def test_another_cluster_is_named(tmp_path):
    export_to(tmp_path, "terraform")
    assert "name: eks-standard -> other" in export_to(tmp_path, "terraform", {"name": "other"})


@pytest.mark.long
def test_new_version_points_to_upgrade(tmp_path):
    export_to(tmp_path, "kops", {"kubernetes.version": "1.34"})
    output = export_to(tmp_path, "kops", {"kubernetes.version": "1.35"})
    assert "k8s-advisor upgrade --to 1.35" in output
    assert "Warning" not in output


@pytest.mark.long
def test_edit_of_a_file_that_the_export_does_not_change_is_kept(tmp_path):
    export_to(tmp_path, "terraform")
    network = tmp_path / "network.tf"
    network.write_text(edited := network.read_text() + "# ours\n")
    for overwrite in (False, True):
        export_to(tmp_path, "terraform", NEW_TYPE, overwrite=overwrite)
        assert network.read_text() == edited


@pytest.mark.slow
def test_folder_without_a_recorded_design_is_updated(tmp_path):
    export_to(tmp_path, "kops")
    record = json.loads((tmp_path / RECORD).read_text())
    (tmp_path / RECORD).write_text(json.dumps({"sha256": record["sha256"]}))
    assert "no record of its design" in export_to(tmp_path, "kops", NEW_TYPE)
    assert "m7i.2xlarge" in (tmp_path / "ha-kops.yaml").read_text()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "size", "problem"),
    [
        ("<<<<<<< HEAD", 0, "merge conflict"),
        ('{"sha256": {}, "export": {"design": 1}}', 0, "its design is damaged"),
        ("{}", MAX_RECORD_BYTES + 1, "larger than 8 MiB"),
    ],
)
def test_broken_record_is_named(tmp_path, text, size, problem):
    (tmp_path / RECORD).write_text(text.ljust(size))
    with pytest.raises(DamagedRecordError, match=problem):
        export_to(tmp_path, "kops")
    export_to(tmp_path, "kops", overwrite=True)
    assert export_to(tmp_path, "kops") == CREATE


def test_half_written_folder_is_not_read(tmp_path):
    (tmp_path / ".k8s-advisor-pending").mkdir()
    (tmp_path / ".k8s-advisor-pending/journal").write_text('{"folders": [], "files": []}')
    with pytest.raises(StorageError, match="has not finished writing"):
        api.load(tmp_path)


@pytest.mark.parametrize(
    ("preset", "target", "changes", "rules"),
    [
        ("eks-standard", "cloudformation", {"network.nat.mode": "none"}, ["NET-024"]),
        ("eks-standard", "eksctl", {"storage.volume_type": "io2"}, ["STO-022"]),
        ("ha-kops", "capa", {}, []),  # NODE-027, but the export converts the node groups
    ],
)
def test_cluster_that_cannot_start_is_refused(preset, target, changes, rules):
    result = api.export(api.load(answer_preset(preset, changes)), target)
    assert [finding.rule for finding in result.refused] == rules


@pytest.mark.parametrize(
    ("target", "first_use"),
    [("kops", "./apply.sh"), ("cloudformation", "./apply.sh"), ("capa", "kubectl wait")],
)
def test_private_api_is_connected_before_its_first_use(target, first_use):
    export = writing.export(target, answer_preset("ha-kops", PRIVATE_VPN), bundled())
    assert "network.peer_cidrs" in [placeholder.field for placeholder in export.placeholders]
    header = "\n".join(export.header)
    assert header.index("Connect your VPN") < header.index(first_use)


def write_deployments(path, *names):
    container = {"name": "app", "resources": {"requests": {"cpu": "500m", "memory": "1Gi"}}}
    template = {"spec": {"containers": [container]}}
    deployments = [
        {
            "apiVersion": "apps/v1",
            "kind": "Deployment",
            "metadata": {"name": name},
            "spec": {"replicas": 3, "template": template},
        }
        for name in names
    ]
    path.write_text(yaml.safe_dump_all(deployments))


@pytest.mark.long
def test_an_added_deployment_is_exported_and_named(run, tmp_path):
    write_deployments(tmp_path / "one.yaml", "web")
    write_deployments(tmp_path / "two.yaml", "web", "search")
    run("propose", "--tool", "eksctl", "--load", "one.yaml", "--name", "shop")
    assert run("export", "eksctl", "shop-recommended", "-o", "infra/").code == 0
    run("ask", "shop-recommended", "--load", "two.yaml", "--no-input")
    for options in (["--dry-run"], []):
        done = run("export", "eksctl", "shop-recommended", "-o", "infra/", *options)
        assert done.code == 0
        assert "Workload applications (search): added" in done.err


def test_nothing_is_written_if_the_change_cannot_be_described(run, tmp_path, monkeypatch):
    def fail(*_):
        raise StorageError("The notice failed.")

    monkeypatch.setattr("advisor.cli.sharing.export_folder.build_folder_notice", fail)
    assert run("export", "kops", "dev", "-o", "infra/").code == 2
    assert not (tmp_path / "infra").exists()


@pytest.mark.long
@pytest.mark.parametrize("target", ["cloudformation", "kubeadm", "capa"])
def test_the_folder_of_a_kops_design_has_the_node_groups_of_its_target(run, target):
    run("export", target, "ha-kops", "-o", "out")
    output = run("check", "out").out
    assert "CP-033" in output  # the folder was checked
    assert "NODE-027" not in output


@pytest.mark.long(except_first=True)
@pytest.mark.parametrize("target", ["kubeadm", "cloudformation", "capa", "kops"])
def test_node_groups_that_the_export_converts_are_no_reason_to_derive_again(run, target):
    run("propose", "--tool", "kops", "--pods", "20", "--name", "shop")
    assert run("export", target, "shop-recommended", "-o", "infra/").code == 0
    again = run("export", target, "infra/", "-o", "infra/")
    assert again.code == 0
    assert not re.search("cannot run its workload|The design has errors", again.err)
