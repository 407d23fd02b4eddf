"""The commands that `upgrade` prints fit the input and run as pasted."""

import json
import re
import shlex
import shutil
from pathlib import Path

import pytest
import yaml

from advisor import presets
from advisor.catalog import bundled
from advisor.model import paths
from advisor.model.documents.document import write_design
from advisor.versions import parse_major_minor
from tests.cli.test_terraform import MAIN
from tests.support.running_clusters import KOPS_1_30
from tests.support.step_scripts import read_scripts
from tests.support.tool_models.bash import list_calls

pytestmark = pytest.mark.slow

EKSCTL = """apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: %s, region: eu-west-1, version: "1.34"}
managedNodeGroups: [{name: web}]
"""


@pytest.fixture(autouse=True)
def values(tmp_path):
    folder = tmp_path / "my infra"
    folder.mkdir()
    (folder / "main.tf").write_text(MAIN.replace("AL2_x86_64", "BOTTLEROCKET_x86_64"), "utf-8")
    (folder / "terraform.tfvars").write_text('release = "1.32"\n', "utf-8")
    file = tmp_path / "prod.tfvars"
    file.write_text('release = "1.34"\n', "utf-8")
    return file


def printed(text, program):
    lines = (line.strip().removesuffix(" &&") for line in text.splitlines())
    return [
        shlex.split(each, comments=True)[1:] for each in lines if each.startswith(f"{program} ")
    ]


@pytest.mark.long
@pytest.mark.parametrize("reference", ["my infra", "my infra/main.tf"])
def test_commands_keep_the_var_file(run, values, reference):
    out = run("upgrade", "-v", reference, "--var-file", "prod.tfvars").out
    assert printed(out, "terraform")[:2] == [
        ["-chdir=my infra", "plan", "-var-file=../prod.tfvars", "-out=step"],
        ["-chdir=my infra", "apply", "step"],
    ]
    in_place, copies = printed(out, "k8s-advisor")
    done = run(*in_place)
    assert values.read_text("utf-8") == 'release = "1.35"\n'
    following = shlex.split(done.err.partition("k8s-advisor ")[2])
    assert "Kubernetes 1.35" in run(*following).out
    assert run(*copies).code == 0
    shutil.copy(*printed(Path("upgrade-steps/README.md").read_text("utf-8"), "cp")[0])
    assert values.read_text("utf-8") == 'release = "1.36"\n'


def test_no_options_inside_the_root(run, monkeypatch):
    monkeypatch.chdir("my infra")
    step = json.loads(run("upgrade", ".", "--format", "json").out)["steps"][0]
    assert step["commands"][:2] == ["terraform plan -out=step", "terraform apply step"]


@pytest.mark.long
def test_imported_design_is_not_offered_an_edit_in_place(run):
    Path("cluster.yaml").write_text(EKSCTL % "orders", "utf-8")
    run("import", "cluster.yaml")
    (command,) = printed(run("upgrade", "orders").out.replace(": k8s", "\nk8s"), "k8s-advisor")
    assert command == ["upgrade", "orders", "-o", "upgrade-steps"]
    assert run(*command).code == 0


@pytest.mark.parametrize("way", ["--walk", "--new-cluster"])
def test_names_stay_text_in_markdown(run, way):
    name = "a\x1b[31m.yaml"
    Path(name).write_text(EKSCTL % json.dumps("orders\n```\n# heading"), "utf-8")
    out = run("upgrade", name, way, "--format", "markdown").out
    assert r"$'a\x1b[31m.yaml'" in out
    assert "\x1b" not in out
    assert "\n# heading" not in out


@pytest.mark.long
@pytest.mark.parametrize(
    "arguments",
    [
        ["my infra", "--var-file", "prod.tfvars"],
        ["my cluster.yaml", "--from", "1.34"],
        ["my cluster.yaml", "--from", "1.34", "--new-cluster"],
        ["ha-kops", "--new-cluster"],
        ["eks-standard"],
    ],
    ids=" ".join,
)
def test_every_printed_advisor_command_runs(run, arguments):
    Path("my cluster.yaml").write_text(
        (EKSCTL % "orders").replace(', version: "1.34"', ""), "utf-8"
    )
    Path("manifests").mkdir()
    summary = run("upgrade", *arguments).out.replace(": k8s-advisor ", "\nk8s-advisor ")
    commands = printed(run("upgrade", "-v", *arguments).out, "k8s-advisor")
    (next_command,) = printed(summary, "k8s-advisor")
    assert next_command in commands
    assert commands
    # An edit in place goes last, because the other commands were printed for the unedited file.
    for command in sorted(
        dict.fromkeys(map(tuple, commands)), key=lambda each: "--in-place" in each
    ):
        done = run(*command)
        assert done.code == 0, (command, done.err)
        for following in printed(done.err.replace("run: ", "\n"), "k8s-advisor"):
            if following[0].endswith("/"):  # the wizard needs a terminal, and ask opens the same
                assert run("ask", *following, "--in-place", "--no-input").code == 0, following
            else:
                assert run(*following).code == 0, following


def test_version_is_never_assumed(run):
    Path("new.yaml").write_text((EKSCTL % "orders").replace(', version: "1.34"', ""), "utf-8")
    done = run("upgrade", "new.yaml")
    assert (done.code, "--from" in done.err) == (2, True)
    Path("old.yaml").write_text(EKSCTL % "orders", "utf-8")
    assert "already sets Kubernetes 1.34" in run("upgrade", "old.yaml", "--from", "1.33").err


def write_upgradable_design(preset, changes=()):
    """Write a preset one minor version behind the newest that EKS has released."""
    newest = bundled().calendar.versions("eks")[-1]
    major, minor = parse_major_minor(newest)
    behind = {"kubernetes.version": f"{major}.{minor - 1}", **dict(changes)}
    Path("design.yaml").write_text(
        write_design(paths.replace(presets.load(preset), behind)), "utf-8"
    )


def test_commands_for_a_design_name_the_exported_node_groups(run):
    write_upgradable_design("eks-standard", {"provisioner.tool": "eksctl"})
    exported = yaml.safe_load(run("export", "eksctl", "design.yaml").out)
    out = read_scripts(run("upgrade", "-v", "design.yaml").out)
    commands = printed(out, "eksctl")
    names = [each[each.index("--name") + 1] for each in commands if each[1] == "nodegroup"]
    patterns = dict(re.findall(r"(\w+)=\$\(find_deployed_name \S+\s+'(.*)'\)", out))
    for name, group in zip(names, exported["managedNodeGroups"], strict=True):
        assert re.fullmatch(patterns[name.removeprefix("$")], group["name"])
    assert not [each for each in commands if "-f" in each]


def test_cluster_api_upgrades_the_control_plane_before_the_workers(run):
    write_upgradable_design("ha-kops")
    run("export", "capa", "design.yaml", "-o", "capi.yaml")
    step = json.loads(run("upgrade", "capi.yaml", "--format", "json").out)["steps"][0]
    patch, wait, read, _, apply = map(shlex.split, list_calls(step["commands"])[:5])
    version = f"v{step['version']}"
    assert json.loads(patch[-1]) == {"spec": {"version": version}}
    assert f"--for=jsonpath={{.status.version}}={version}" in wait
    assert (read[-1], apply[-4:]) == ("capi.yaml)", ["kubectl", "apply", "-f", "-"])
    assert step["diff"].count(f"version: {version}") == Path("capi.yaml").read_text("utf-8").count(
        f"version: v{step['from']}"
    )


def test_each_file_of_a_folder_is_edited_separately(run):
    Path("kops").mkdir()
    for number, document in enumerate(KOPS_1_30.split("---\n")):
        Path(f"kops/{number}.yaml").write_text(document, "utf-8")
    done = run("upgrade", "kops", "--to", "1.31", "--step", "1", "--in-place")
    assert re.search(r"kubernetesVersion: .?1\.31\.", Path("kops/0.yaml").read_text("utf-8"))
    assert "kops replace -f kops/0.yaml -f kops/1.yaml" in done.err


def test_addon_that_a_kops_manifest_pins_is_a_manual_step(run):
    pin = "spec:\n  cloudControllerManager: {image: example.invalid/aws:v1.30.3}\n"
    Path("kops.yaml").write_text(KOPS_1_30.replace("spec:\n", pin, 1), "utf-8")
    data = json.loads(run("upgrade", "kops.yaml", "--to", "1.31", "--format", "json").out)
    assert "aws-cloud-controller-manager" in [each["name"] for each in data["manual_steps"]]


def test_max_surge_is_suggested_only_if_it_saves_time(run):
    write_upgradable_design("ha-kops")
    found = re.search(
        r"takes (\d+) minutes instead of (\d+)",
        " ".join(run("upgrade", "-v", "design.yaml").out.split()),
    )
    assert int(found[1]) < int(found[2])


TEMPLATE = """\
Parameters:
  Release: {Type: String, Default: "1.32"}
Resources:
  Eks:
    Type: AWS::EKS::Cluster
    Properties:
      Version: %s
      RoleArn: arn:aws:iam::111122223333:role/eks
      ResourcesVpcConfig: {SubnetIds: [subnet-0a, subnet-0b]}
  Web:
    Type: AWS::EKS::Nodegroup
    Properties:
      ClusterName: !Ref Eks
      NodeRole: arn:aws:iam::111122223333:role/node
      Subnets: [subnet-0a]
      %s
"""


def plan_template(run, version, node_group):
    Path("stack.yaml").write_text(TEMPLATE % (version, node_group), "utf-8")
    return json.loads(run("upgrade", "stack.yaml", "--from", "1.34", "--format", "json").out)


def test_from_overrides_the_default_of_a_stack_parameter(run):
    step = plan_template(run, "!Ref Release", "Version: !Ref Release")["steps"][0]
    assert (
        "--parameter-overrides Release=1.35 --no-execute-changeset"
        in list_calls(step["commands"])[2]
    )


def test_template_values_that_cannot_be_edited_are_manual_steps(run):
    data = plan_template(run, "!ImportValue release", "LaunchTemplate: {Id: lt-0123}")
    assert [each["name"] for each in data["manual_steps"]][:2] == ["stack.yaml", "Web"]
    assert data["steps"][0]["diff"] is None


def test_karpenter_is_upgraded_only_after_its_cluster_is_selected_and_its_crds_are_applied(run):
    karpenter = "iam: {withOIDC: true}\nkarpenter: {version: 1.6.0}\n"
    Path("shop.yaml").write_text(EKSCTL % "shop" + karpenter, "utf-8")
    data = json.loads(run("upgrade", "shop.yaml", "--to", "1.35", "--format", "json").out)
    select, *_, crds, chart = list_calls(data["steps"][0]["commands"])[0].split(" && ")
    assert select.startswith("select_context aws eks update-kubeconfig --name shop ")
    assert crds.startswith("kubectl apply --server-side ")
    assert "--reset-then-reuse-values" in chart


def test_file_that_the_tool_rejects_is_named_before_any_command(run):
    Path("shop.yaml").write_text(EKSCTL % "shop" + "unknownKey: true\n", "utf-8")
    done = run("upgrade", "-v", "shop.yaml", "--to", "1.35")
    expected = ["eksctl rejects the file for step 1", "eksctl rejects this file", "eksctl upgrade"]
    assert done.code == 1
    assert sorted(expected, key=done.out.index) == expected
    said = run("upgrade", "shop.yaml", "--step", "1", "--in-place").err
    assert said.index("eksctl rejects this file") < said.index("eksctl upgrade")


def test_single_step_names_required_changes_and_manual_steps(run):
    group = "name: own, amiFamily: AmazonLinux2, ami: ami-0123456789abcdef0"
    text = (EKSCTL % "shop").replace("1.34", "1.32").replace("name: web", group)
    Path("shop.yaml").write_text(text, "utf-8")
    done = run("upgrade", "shop.yaml", "--to", "1.33", "--step", "1")
    assert done.code == 1
    assert "Required change: Amazon Linux 2 AMIs" in done.err
    assert "manual steps for: own." in done.err
