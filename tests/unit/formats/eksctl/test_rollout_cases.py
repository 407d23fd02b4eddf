"""The steps that apply an edit of the user's eksctl config, and what prevents them."""

import re

import yaml

from advisor.catalog import bundled
from advisor.changes.transition import Transition
from advisor.formats.editing.node_group_replacement import NodeGroupReplacement
from advisor.formats.editing.rollout import EditedFiles, Rollout
from advisor.formats.eksctl.planner.rollout import plan_rollout
from advisor.formats.eksctl.planner.running_cluster import ConfigFile
from advisor.formats.import_result import FileFinding, FilePosition, ImportResult
from advisor.rules.rule import Finding, Refusal, Severity, State
from tests.support.eksctl_changes import REGION, build_draft, group, list_calls, list_lines
from tests.support.tables import A, B, named_cases

METADATA = {"name": "Shop-1", "region": "eu-central-1", "version": "1.34"}
WEB = {"managedNodeGroups": [group()]}
ADDON = {"addons": [{"name": "adot"}]}
CREATE_ADDON = "eksctl create addon -f shop.yaml"


def config(**keys):
    header = {"apiVersion": "eksctl.io/v1alpha5", "kind": "ClusterConfig", "metadata": METADATA}
    return {"shop.yaml": header | keys}


def roll_out(before, after, designs=({}, {}), *, replaced=(), findings=()):
    """Return the rollout between two sets of files, whose designs have the given changes."""
    old, new = (build_draft(changes).design for changes in designs)
    texts = (
        {path: yaml.safe_dump(each) for path, each in files.items()} for files in (before, after)
    )
    transition = Transition(old, new, bundled(), is_running=True)
    imported = ImportResult("eksctl", new, (), findings)
    return plan_rollout(EditedFiles(transition, *texts, imported, tuple(replaced)))


def list_deleted(rollout):
    return re.findall(r"delete nodegroup .* --name (\S+)", "\n".join(rollout.commands))


def test_an_edit_that_changes_nothing_in_the_cluster_has_no_steps():
    private = {"control_plane.endpoint.public": False, "control_plane.endpoint.private": True}
    files = config(**WEB, vpc={"id": "${VPC}"})
    assert roll_out(files, files, (private, private))._replace(planned=None) == Rollout()
    note, _ = roll_out(config(), config(**ADDON), (private, private)).steps
    assert note == "The API endpoint is private, so continue on a host in 10.0.0.0/16."


def test_access_is_granted_first_and_removed_last_under_the_name_in_the_file():
    designs = [
        {"network.api_client_cidrs": [cidr]} for cidr in ("192.168.0.0/24", "192.168.1.0/24")
    ]
    rollout = roll_out(config(), config(**ADDON), designs)
    assert list_calls(rollout.procedure.steps) == [
        "aws ec2 authorize-security-group-ingress",
        "eksctl create addon",
        "aws ec2 revoke-security-group-ingress",
    ]
    assert "CLUSTER=Shop-1" in rollout.commands


@named_cases(
    "metadata, changes",
    {
        "another name": (METADATA | {"name": "shop-1"}, {}),
        "another Region": (
            METADATA,
            {"placement.region": "eu-west-1", "placement.zones": ["eu-west-1a"]},
        ),
    },
)
def test_nothing_is_deleted_for_another_cluster(metadata, changes):
    rollout = roll_out(config(**WEB), config(metadata=metadata), ({}, changes))
    assert rollout == Rollout(obstacle="the edited file describes another cluster")


UNFILLED = "eksctl cannot read the file until its placeholders are filled in"
UNNAMED = "the file does not set the cluster's name and Region"
FROM_STACK = {"cidr": "${VpcCidr}", "id": "${VpcId}"}


@named_cases(
    "keys, obstacle",
    {
        "a complete file": ({}, ""),
        "no name": ({"metadata": {"region": "eu-central-1"}}, UNNAMED),
        "no Region": ({"metadata": {"name": "shop"}}, UNNAMED),
        "a placeholder": ({"vpc": {"id": "${VPC}"}}, UNFILLED),
        "the outputs of the network stack": ({"vpc": FROM_STACK}, ""),
        "an output without that stack": ({"vpc": {"id": "${VpcId}"}}, UNFILLED),
        "a placeholder beside the outputs": ({"vpc": FROM_STACK | {"id": "${VPC}"}}, UNFILLED),
    },
)
def test_a_file_that_eksctl_cannot_read_gets_no_commands(keys, obstacle):
    rollout = roll_out(config(**keys), config(**keys, **ADDON))
    assert rollout.obstacle == obstacle
    assert list_calls(rollout.procedure.steps) == ([] if obstacle else ["eksctl create addon"])


def finding(rule, *refused_by):
    texts = dict.fromkeys(("area", "title", "message", "why", "remedy", "path"), "")
    found = Finding(
        rule, Severity.ERROR, **texts, refused_by=refused_by, sources=(), state=State.FIRES
    )
    return FileFinding(found, FilePosition(1, 1), (0,))


TOLERATED, REJECTED = finding("EKSCTL-101"), finding("EKSCTL-002", Refusal("eksctl"))


@named_cases(
    "findings, rollout",
    {
        "eksctl accepts it": ((TOLERATED,), Rollout((CREATE_ADDON,))),
        "eksctl rejects it": (
            (TOLERATED, REJECTED, REJECTED),
            Rollout(obstacle="eksctl rejects the file until you fix EKSCTL-002"),
        ),
    },
)
def test_a_file_with_findings(findings, rollout):
    assert roll_out(config(), config(**ADDON), findings=findings)._replace(planned=None) == rollout


LARGER = group(instanceType="m6i.xlarge")


@named_cases(
    "after, replaced, notes",
    {
        "by the edit": (LARGER | {"name": "web-2"}, [NodeGroupReplacement("web", "web-2", ())], ()),
        "by the user": (LARGER, [], ('First rename node group "web" to "web-2" in the file.',)),
    },
)
def test_a_renamed_group_is_created_with_the_removal_of_the_old_one(after, replaced, notes):
    rollout = roll_out(config(**WEB), config(managedNodeGroups=[after]), replaced=replaced)
    assert list_calls(rollout.procedure.steps) == [
        "eksctl create nodegroup",
        "eksctl delete nodegroup",
    ]
    assert "eksctl create nodegroup -f shop.yaml --include web-2" in rollout.commands
    assert (list_deleted(rollout), rollout.notes) == (["web"], notes)


def pools(**types):
    kind = {"kind": "managed-node-group", "image_family": "al2023"}
    return {"nodes.pools": [kind | {"name": n, "instance_types": [t]} for n, t in types.items()]}


def groups(*names):
    return config(managedNodeGroups=list(map(group, names)))


DISKS, NO_DISKS = "i4i.large", "m6i.large"


@named_cases(
    "db_type, removed, kept",
    {
        "no local disks": (NO_DISKS, ["db", "jobs"], ()),
        "local disks": (DISKS, ["db", "jobs"], ("db",)),
        "a name in capitals": (DISKS, ["DB", "jobs"], ("DB",)),
        "a group in each AZ": (DISKS, [f"db-{A}", f"db-{B}", "jobs"], (f"db-{A}", f"db-{B}")),
        "any of them may have the disks": (DISKS, ["cache", "jobs"], ("cache", "jobs")),
    },
)
def test_a_removed_group_with_local_disks_is_not_deleted(db_type, removed, kept):
    designs = (pools(web=NO_DISKS, db=db_type, jobs=NO_DISKS), pools(web=NO_DISKS))
    rollout = roll_out(groups("web", *removed), groups("web"), designs)
    assert rollout.groups_with_data == kept
    assert list_deleted(rollout) == sorted(set(removed) - set(kept))
    assert rollout.notes == tuple(
        f'Move the data off node group "{name}", and then delete it.' for name in kept
    )


def test_a_group_whose_own_name_ends_like_a_family_member_is_recognized():
    designs = (pools(web=NO_DISKS, jobs=NO_DISKS, **{"db-spot": DISKS}), pools(web=NO_DISKS))
    rollout = roll_out(groups("web", "db-spot", "jobs"), groups("web"), designs)
    assert (rollout.groups_with_data, list_deleted(rollout)) == (("db-spot",), ["jobs"])


def test_a_replaced_group_with_local_disks_gets_only_its_successor():
    designs = (pools(db=DISKS), pools(**{"db-2": "i4i.xlarge"}))
    replaced = [NodeGroupReplacement("db", "db-2", ())]
    rollout = roll_out(groups("db"), groups("db-2"), designs, replaced=replaced)
    assert list_calls(rollout.procedure.steps) == ["eksctl create nodegroup"]
    assert (rollout.groups_with_data, rollout.notes) == (("db",), ())


def profiles(**namespaces):
    entries = [{"name": n, "selectors": [{"namespace": each}]} for n, each in namespaces.items()]
    return config(fargateProfiles=entries)


VERSIONS = ({"kubernetes.version": "1.33"}, {"kubernetes.version": "1.34"})


@named_cases(
    "before, after, designs, starts",
    {
        "an upgrade": (
            config(),
            config(),
            VERSIONS,
            ["First follow k8s-advisor upgrade --to 1.34"],
        ),
        "a new Fargate profile": (profiles(a="a"), profiles(a="a", b="b"), ({}, {}), []),
        "an edited Fargate profile": (
            profiles(a="a", b="b"),
            profiles(a="a", b="c"),
            ({}, {}),
            ['EKS cannot update Fargate profile "b".'],
        ),
        "a lower maximum": (
            config(**WEB),
            config(managedNodeGroups=[group(maxSize=5)]),
            ({}, {}),
            ["Scaling in ignores PodDisruptionBudgets."],
        ),
    },
)
def test_notes(before, after, designs, starts):
    notes = roll_out(before, after, designs).notes
    assert [note[: len(start)] for note, start in zip(notes, starts, strict=True)] == starts


def stack(description):
    outputs = {"VpcCidr": {"Value": "10.0.0.0/16"}}
    return {"aws/network.yaml": {"Description": description, "Resources": {}, "Outputs": outputs}}


def test_an_edited_network_stack_is_reviewed_and_deployed_first():
    rollout = roll_out(stack("old") | config(), stack("new") | config(**ADDON))
    preview, execute, addon = rollout.procedure.steps
    where = f"--stack-name Shop-1-network {REGION}"
    lines = "\n".join(list_lines([preview]))
    assert f"--template-file aws/network.yaml {where} --no-execute-changeset" in lines
    assert execute.parts[0].text.startswith("Review the change set.")
    assert list_calls([execute, addon]) == [
        "aws cloudformation execute-change-set",
        "eksctl create addon",
    ]


def test_an_unchanged_network_stack_is_not_deployed():
    rollout = roll_out(stack("old") | config(), stack("old") | config(**ADDON))
    assert rollout.steps == [CREATE_ADDON]


def render(script, path):
    return f"pipe_rendered_config {script} {path} eksctl create addon -f -"


POD_SUBNET = {"addons": [{"name": "vpc-cni", "configurationValues": "id: ${PodSubnetA}"}]}


@named_cases(
    "file, command",
    {
        "a plain config": (ConfigFile("a b.yaml", ADDON), "eksctl create addon -f 'a b.yaml'"),
        "a VPC from the stack": (
            ConfigFile("shop.yaml", {"vpc": FROM_STACK}),
            render("./render-config.sh", "shop.yaml"),
        ),
        "only pod subnets from the stack": (
            ConfigFile("out/shop.yaml", POD_SUBNET),
            render("out/render-config.sh", "out/shop.yaml"),
        ),
        "a copy uses the script beside its original": (
            ConfigFile("steps/1.yaml", POD_SUBNET, "out/shop.yaml"),
            render("out/render-config.sh", "steps/1.yaml"),
        ),
    },
)
def test_a_config_that_names_stack_outputs_is_rendered_first(file, command):
    assert file.call_eksctl("create addon").format() == command
