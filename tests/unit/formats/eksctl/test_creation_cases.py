"""The steps that create an eksctl cluster, and those that only a resumed creation runs."""

from itertools import chain

from advisor.formats.eksctl.planner.creation import describe_lifecycle, plan_creation
from advisor.formats.eksctl.planner.running_cluster import ConfigFile
from advisor.formats.steps.step import Consent, Phase
from tests.support.eksctl_changes import AUTO_MODE, CLUSTER, group, list_calls, list_lines, state
from tests.support.tables import EXISTING_SUBNETS, named_cases

PLAIN = {"security.secrets_encryption": False, "control_plane.deletion_protection": False}
PRIVATE = {"control_plane.endpoint.public": False, "control_plane.endpoint.private": True}
ISOLATED = PRIVATE | {"network.nat.mode": "none"}
ENTRIES = {"accessEntries": [{"principalARN": "arn:aws:iam::111122223333:role/ops"}]}
NO_DEFAULTS = {"addonsConfig": {"disableDefaultAddons": True}}


def list_steps(cluster, *, on_resume):
    steps = list(chain(*plan_creation(cluster)))
    assert {step.phase for step in steps} == {Phase.CREATION}
    return [s for s in steps if ("unless is_just_created" in list_lines([s])) == on_resume]


@named_cases(
    "changes, access, programs",
    {
        "a public API": ({}, {}, "eksctl"),
        "a private API": (PRIVATE, {}, "cat admit_this_host patch_config set_endpoints_after"),
        "an existing VPC is reachable": (PRIVATE | EXISTING_SUBNETS, {}, "eksctl"),
        "eksctl opens an isolated one": (ISOLATED, {}, "cat admit_this_host set_endpoints_after"),
        "roles": ({}, ENTRIES, "cat omit_creator_entry pipe_text"),
        "the creator needs its entry": (
            {},
            ENTRIES | {"bootstrapClusterCreatorAdminPermissions": False},
            "eksctl",
        ),
    },
)
def test_the_config_that_creates_the_cluster(changes, access, programs):
    _, create = plan_creation(state(changes, accessConfig=access)).cluster
    assert create.check.words == ("is_cluster_started",)
    assert [call.words[0] for call in create.calls] == [*programs.split(), "remember_creation"]


def test_a_private_api_is_closed_on_resume_and_always_checked():
    options = "--private-access=true --public-access=false --approve"
    close, check = plan_creation(state(PRIVATE)).access
    assert list_lines([close])[1] == f"eksctl utils update-cluster-vpc-config {CLUSTER} {options}"
    assert list_lines([check]) == ["require_private_api"]
    assert describe_lifecycle(state(PRIVATE).design).inspections
    assert not describe_lifecycle(state().design).inspections


def test_deletion_protection_comes_last():
    steps = list_steps(state(dict.fromkeys(PLAIN, True), nodeGroups=[group()]), on_resume=False)
    assert list_calls(steps) == [
        "eksctl create cluster",
        "eksctl utils enable-secrets-encryption",
        "aws eks update-cluster-config",
    ]
    assert steps[-2].consent is Consent.REVIEW


def test_the_second_config_of_auto_mode_is_always_applied():
    files = [ConfigFile("a.yaml", {}), ConfigFile("b.yaml", {"managedNodeGroups": [group()]})]
    steps = list_steps(state(PLAIN | AUTO_MODE)._replace(files=files), on_resume=False)
    assert list_lines(steps[2:]) == [
        "eksctl create addon -f b.yaml",
        "eksctl create nodegroup -f b.yaml --include web",
        "require_node_groups web",
    ]


def test_the_parts_are_resumed_in_the_order_of_eksctl():
    cluster = state(
        {"control_plane.logs": ["api"], "observability.log_retention_days": 30},
        karpenter={"version": "1.8.0"},
        addons=[{"name": name} for name in ("metrics-server", "coredns", "vpc-cni")],
        fargateProfiles=[{"name": "jobs"}],
        managedNodeGroups=[group(asgSuspendProcesses=["AZRebalance"])],
        iam={
            "withOIDC": True,
            "serviceAccounts": [{"metadata": {"name": "app"}}],
            "podIdentityAssociations": [{"namespace": "dns", "serviceAccountName": "dns"}],
        },
    )
    steps = list_steps(cluster, on_resume=True)
    calls = [call.format() for step in steps for call in step.calls if not call.into]
    assert [call.partition(" --region")[0] for call in calls] == [
        "require_karpenter",
        "eksctl utils associate-iam-oidc-provider --cluster shop",
        "eksctl create iamserviceaccount -f shop.yaml --approve",
        'apply_early_addons create "$config" vpc-cni coredns',
        'apply_early_addons update "$config" vpc-cni',
        "eksctl create addon --cluster shop",
        "aws logs put-retention-policy",
        "eksctl create fargateprofile -f shop.yaml",
        "eksctl create nodegroup -f shop.yaml --include web",
        "require_node_groups web",
        "aws autoscaling suspend-processes",
        "eksctl create addon -f shop.yaml",
        'create_pod_identity dns dns "$config"',
    ]
    assert calls[5].endswith("--name kube-proxy")
    assert {step.consent for step in steps} == {Consent.NONE}


@named_cases(
    "changes, config, part",
    {
        "GPUs": ({}, {"nodeGroups": [group(instanceType="g5.xlarge")]}, "device plugins"),
        "EFA": ({}, {"nodeGroups": [group(efaEnabled=True)]}, "device plugins"),
        "Windows": ({}, {"nodeGroups": [group(amiFamily="WindowsServer2022")]}, "windows-ipam"),
        "aws-auth": ({"identity.eks_auth_mode": "CONFIG_MAP"}, {"nodeGroups": [group()]}, "auth"),
        "an imported key": ({}, {"gitops": {"flux": {}}}, "gitops"),
    },
)
def test_a_person_checks_what_cannot_be_resumed(changes, config, part):
    *_, step = list_steps(state(changes, **NO_DEFAULTS, **config), on_resume=True)
    assert step.consent is Consent.PERSON
    assert part in step.parts[-1].text


def test_an_unknown_instance_type_does_not_hide_the_gpus_of_another():
    groups = [group(instanceTypes=["zz9.large", "g5.xlarge"])]
    *_, step = list_steps(state(managedNodeGroups=groups), on_resume=True)
    assert "device plugins" in step.parts[-1].text
