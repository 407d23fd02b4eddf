"""Each step that changes a running eksctl cluster outside its node groups, and when it is taken.

The flags are those of eksctl 0.230 (pkg/ctl) and of the AWS CLI.
"""

import json
import shlex

import pytest

from advisor.formats.eksctl.planner.running_cluster import ConfigFile
from advisor.formats.exporting.history import History
from advisor.formats.steps.step import Consent, Mode, Phase
from tests.support.eksctl_changes import (
    AUTO_MODE,
    CLUSTER,
    EKS_CLUSTER,
    KARPENTER,
    PREFIX_CNI,
    REGION,
    PlanLines,
    group,
    list_calls,
    list_lines,
    plan,
    show_plan,
    state,
)
from tests.support.tables import named_cases

NO_STEPS = PlanLines([], [], [], [])


def addons(*entries, changes=None):
    return state(changes, addons=[{"name": e} if isinstance(e, str) else e for e in entries])


def clients(*cidrs):
    return {"network.api_client_cidrs": list(cidrs)}


def logs(*types, days=None):
    return state({"control_plane.logs": list(types), "observability.log_retention_days": days})


OFFICE, VPN = "192.168.0.0/24", "192.168.1.0/24"
PRIVATE = {"control_plane.endpoint.public": False, "control_plane.endpoint.private": True}
DNS_ROLE = {
    "namespace": "dns",
    "serviceAccountName": "external-dns",
    "wellKnownPolicies": {"externalDNS": True, "autoScaler": False, "certManager": True},
}
DNS_ACCOUNT = {"metadata": {"namespace": "dns", "name": "external-dns"}}
JOBS = {"name": "jobs", "selectors": [{"namespace": "jobs"}]}
EVERYTHING = {
    "addons": [{"name": "aws-efs-csi-driver", "version": "latest"}],
    "fargateProfiles": [JOBS],
    "managedNodeGroups": [group()],
    "iam": {
        "withOIDC": True,
        "podIdentityAssociations": [DNS_ROLE],
        "serviceAccounts": [DNS_ACCOUNT],
    },
}


@pytest.mark.parametrize("count", [1, 2], ids=["the first export", "the same export again"])
def test_a_cluster_without_changes_needs_no_steps(count):
    assert show_plan(*[state(clients(OFFICE) | KARPENTER, **EVERYTHING)] * count) == NO_STEPS


def test_nodes_are_created_after_what_they_depend_on():
    steps = plan(state(), state(**EVERYTHING))
    assert list_calls(steps.updates) == [
        "eksctl utils associate-iam-oidc-provider",
        "eksctl create addon",
        "eksctl update addon",
        "eksctl create podidentityassociation",
        "eksctl create iamserviceaccount",
        "eksctl create fargateprofile",
        "eksctl create nodegroup",
    ]
    assert steps.removals == []


@pytest.mark.parametrize("count", [1, 2], ids=["the next export", "every later one"])
def test_nodes_are_deleted_before_what_they_depend_on(count):
    steps = plan(state(clients(OFFICE), **EVERYTHING), *[state()] * count)
    assert list_calls(steps.removals) == [
        "eksctl delete nodegroup",
        "eksctl delete fargateprofile",
        "eksctl delete addon",
        "eksctl delete podidentityassociation",
        "eksctl delete iamserviceaccount",
        "aws ec2 revoke-security-group-ingress",
        "aws iam delete-open-id-connect-provider",
    ]
    assert steps.access == steps.updates == []


def test_each_deletion_names_its_entry_in_the_record():
    before, history = state(clients(OFFICE), **EVERYTHING), History()
    plan(before, history=history)
    *deletions, _ = plan(before, state()).removals
    assert list_calls(deletions)
    assert {step.deletes for step in deletions} <= {entry[:2] for entry in history.entries}


def test_a_later_edit_repeats_only_its_own_steps():
    added = state(clients(OFFICE) | KARPENTER, **EVERYTHING)
    more = {"managedNodeGroups": [group(), group("api")], "addons": [PINNED, *EVERYTHING["addons"]]}
    first = plan(state(), added)
    second = plan(state(), added, state(clients(OFFICE) | KARPENTER, **EVERYTHING | more))
    receipts = [step.once for step in (*first.access, *first.updates)]
    assert all(receipts)
    pending = [step for step in (*second.access, *second.updates) if step.once not in receipts]
    assert list_lines(pending) == [
        CREATE,
        UPDATE,
        "eksctl create nodegroup -f shop.yaml --include api",
        "require_node_groups api",
    ]


# Access to the API


def test_a_new_client_gets_a_rule_unless_it_has_one():
    access = [f"unless has_api_client {OFFICE}", f"admit_api_client {OFFICE}"]
    steps = show_plan(state(clients(VPN)), state(clients(VPN, OFFICE)))
    assert steps == NO_STEPS._replace(access=access)


def test_a_removed_client_loses_its_rule():
    removals = [f"if has_api_client {OFFICE}", f"revoke_api_client {OFFICE}"]
    steps = show_plan(state(clients(VPN, OFFICE)), state(clients(VPN)))
    assert steps == NO_STEPS._replace(removals=removals)


def test_a_client_that_returns_is_admitted_again_and_not_revoked():
    steps = plan(state(clients(VPN)), state(clients()), state(clients(VPN)))
    assert list_calls(steps.access) == ["aws ec2 authorize-security-group-ingress"]
    assert steps.removals == []


def test_the_vpc_is_admitted_before_the_public_endpoint_closes():
    public = {"control_plane.endpoint.public": True, "control_plane.endpoint.private": False}
    steps = plan(state(public), state(PRIVATE)).access
    _, admit, _, enable, test, close = list_lines(steps)
    assert admit == "admit_api_client 10.0.0.0/16"
    assert (enable, test) == ("enable_private_endpoint", "test_private_endpoint")
    assert close == (
        f"eksctl utils update-cluster-vpc-config {CLUSTER} --private-access=true "
        "--public-access=false --approve"
    )
    assert (steps[1].phase, steps[1].once.lasts_whole_run) == (Phase.BOTH, True)


def test_a_cluster_without_egress_admits_its_vpc():
    both = {"control_plane.endpoint.public": True, "control_plane.endpoint.private": True}
    _, admit = show_plan(state(both), state(both | {"network.nat.mode": "none"})).access
    assert admit == "admit_api_client 10.0.0.0/16"


def test_new_public_cidrs_leave_the_other_endpoint_settings_alone():
    steps = show_plan(state(), state({"control_plane.endpoint.public_cidrs": ["192.88.99.0/24"]}))
    options = "--public-access-cidrs=192.88.99.0/24 --approve"
    assert steps.access == [f"eksctl utils update-cluster-vpc-config {CLUSTER} {options}"]


# The control plane


def test_deletion_protection_is_removed_only_if_the_cluster_has_it():
    before, after = (state({"control_plane.deletion_protection": on}) for on in (True, False))
    assert show_plan(before, after).updates == [
        "unless has_cluster_value 'cluster.deletionProtection || `false`' False",
        (
            f"update=$(aws eks update-cluster-config {REGION} --name shop --no-deletion-protection "
            "--query update.id --output text)"
        ),
        'wait_for_eks_update "$update"',
    ]


@named_cases(
    "before, after, options",
    {
        "one more": (["api"], ["api", "audit"], "--enable-types=audit"),
        "one less": (["api", "audit"], ["api"], "--disable-types=audit"),
        "none left": (["audit", "api"], [], "--disable-types=api,audit"),
        "another": (["api"], ["audit"], "--enable-types=audit --disable-types=api"),
    },
)
def test_only_the_changed_log_types_are_named(before, after, options):
    command = f"eksctl utils update-cluster-logging {CLUSTER} {options} --approve"
    assert show_plan(logs(*before), logs(*after)).updates == [command]


def test_a_record_without_single_log_types_gets_no_command_for_the_same_types():
    history = History()
    show_plan(logs("api"), history=history)
    earlier = History(entry for entry in history.entries if entry.kind != "log type")
    assert show_plan(logs("api"), history=earlier) == NO_STEPS


@named_cases(
    "before, after, command",
    {
        "shorter": (90, 30, "put-retention-policy {} --retention-in-days 30"),
        "unlimited": (90, None, "delete-retention-policy {}"),
    },
)
def test_log_retention(before, after, command):
    steps = show_plan(logs("api", days=before), logs("api", days=after))
    where = f"{REGION} --log-group-name /aws/eks/shop/cluster"
    assert steps.updates == [f"aws logs {command.format(where)}"]


@named_cases(
    "before, after",
    {"logs are enabled": (logs(), logs("api")), "logs are disabled": (logs("api", days=7), logs())},
)
def test_a_retention_that_the_files_do_not_set_is_kept(before, after):
    assert list_calls(plan(before, after).updates) == ["eksctl utils update-cluster-logging"]


KEY = "arn:aws:kms:eu-central-1:111122223333:key/1"
BY_ALIAS = (
    f"key=$(aws kms describe-key {REGION} --key-id alias/shop-secrets --query KeyMetadata.Arn "
    f'--output text) && eksctl utils enable-secrets-encryption {CLUSTER} --key-arn "$key"'
)
PLAIN = {"security.secrets_encryption": False}
ENCRYPTED = {"security.secrets_encryption": True, "security.kms_key": KEY}


def test_secrets_are_encrypted_unless_the_cluster_has_a_key():
    enable = f"eksctl utils enable-secrets-encryption {CLUSTER} --key-arn {KEY}"
    assert show_plan(state(PLAIN), state(ENCRYPTED)).updates == ["unless has_secrets_key", enable]


def test_a_key_that_the_export_creates_is_found_by_its_alias():
    _, *calls = show_plan(state(PLAIN), state({"security.secrets_encryption": True})).updates
    assert " && ".join(calls) == BY_ALIAS


@named_cases(
    "changes, text",
    {
        "no key": (PLAIN, ""),
        "an alias": ({"security.secrets_encryption": True}, BY_ALIAS),
        "an ARN": (ENCRYPTED, f"eksctl utils enable-secrets-encryption {CLUSTER} --key-arn {KEY}"),
    },
)
def test_the_key_is_recorded_as_earlier_releases_did(changes, text):
    history = History()
    show_plan(state(changes), history=history)
    assert History(history.entries).is_as_latest("setting", "security.secrets_encryption", text)


@pytest.mark.parametrize("after", [ENCRYPTED, PLAIN], ids=["it stays", "EKS cannot turn it off"])
def test_an_encrypted_cluster_gets_no_encryption_step(after):
    assert show_plan(state(ENCRYPTED), state(after)) == NO_STEPS


def test_the_nodes_of_a_new_karpenter_get_an_access_entry_unless_they_have_one():
    api = {"identity.eks_auth_mode": "API"}
    role = 'arn:aws:iam::"$account":role/eksctl-KarpenterNodeRole-shop'
    assert show_plan(state(api), state(api | KARPENTER)).updates == [
        "unless has_node_entry aws eksctl-KarpenterNodeRole-shop",
        f"account=$(aws sts get-caller-identity {REGION} --query Account --output text)",
        f"aws eks create-access-entry {EKS_CLUSTER} --type EC2_LINUX --principal-arn {role}",
    ]
    assert show_plan(state(api | KARPENTER), state(api | KARPENTER)) == NO_STEPS


# Add-ons

CREATE, UPDATE = "eksctl create addon -f shop.yaml", "eksctl update addon -f shop.yaml"
PINNED = {"name": "coredns", "version": "v1.12.1-eksbuild.2"}
TUNED = {"name": "coredns", "configurationValues": "replicaCount: 3"}
RETUNED = {"name": "coredns", "configurationValues": "replicaCount: 4"}
CLEAR = "clear_addon_values coredns"


@named_cases(
    "exports, commands",
    {
        "a new one": ([[], ["coredns"]], [CREATE]),
        "a new one with settings may run without them": ([[], [TUNED]], [CREATE, UPDATE]),
        "a new one without values has none to clear": ([[], [PINNED]], [CREATE, UPDATE]),
        "one that returns": ([["coredns"], [], ["coredns"]], [CREATE, CLEAR, UPDATE]),
        "a version": ([["coredns"], [PINNED]], [UPDATE]),
        "no version any more": ([[PINNED], ["coredns"]], [UPDATE]),
        "the first values": ([["coredns"], [TUNED]], [UPDATE]),
        "other values": ([[TUNED], [RETUNED]], [UPDATE]),
        "no values any more": ([[TUNED], ["coredns"]], [CLEAR, UPDATE]),
        "a new one before an edited one": ([[TUNED], ["adot", RETUNED]], [CREATE, UPDATE]),
        "a new one after an edited one": ([[TUNED], [RETUNED, "adot"]], [CREATE, UPDATE]),
    },
)
def test_addon_updates(exports, commands):
    steps = show_plan(*(addons(*entries) for entries in exports))
    assert steps == NO_STEPS._replace(updates=commands)


def test_without_a_record_an_addon_may_be_missing_or_have_any_values():
    updates = show_plan(addons("coredns"), history=History([])).updates
    assert updates[-3:] == [CREATE, CLEAR, UPDATE]


def test_a_record_of_only_the_whole_addon_gets_no_command_for_the_same_one():
    history = History()
    show_plan(addons(TUNED), history=history)
    parts = ("installed add-on", "add-on values", "add-on settings")
    earlier = History(entry for entry in history.entries if entry.kind not in parts)
    assert show_plan(addons(TUNED), history=earlier) == NO_STEPS


def test_the_addons_of_each_config_are_applied_from_that_config():
    files = [ConfigFile(f"{name}.yaml", {"addons": [{"name": name}]}) for name in ("adot", "dns")]
    assert show_plan(state(), state()._replace(files=files)).updates == [
        "eksctl create addon -f adot.yaml",
        "eksctl create addon -f dns.yaml",
    ]


@named_cases(
    "name, changes",
    {
        "an optional one": ("aws-efs-csi-driver", {}),
        "Auto Mode replaces the VPC CNI": ("vpc-cni", AUTO_MODE),
    },
)
def test_a_removed_addon_is_deleted(name, changes):
    delete = [f"if has_eks_addon {name}", f"eksctl delete addon {CLUSTER} --name {name}"]
    assert show_plan(addons(name, "adot"), addons("adot", changes=changes)).removals == delete


@pytest.mark.parametrize("name", ["vpc-cni", "coredns", "kube-proxy"])
def test_an_addon_that_eksctl_installs_by_default_is_not_deleted(name):
    assert show_plan(addons(name), addons()) == NO_STEPS


# IAM roles of pods

ASSOCIATION = (
    f"podidentityassociation {CLUSTER} --namespace dns --service-account-name external-dns"
)


def test_a_new_association_is_created_as_the_config_states_it():
    own = {"namespace": "dns", "serviceAccountName": "own", "roleARN": "arn:aws:iam::1:role/own"}
    states = (state(iam={"podIdentityAssociations": [DNS_ROLE, *more]}) for more in ([], [own]))
    create = ["config=$(cat shop.yaml)", 'create_pod_identity dns own "$config"']
    assert show_plan(*states) == NO_STEPS._replace(updates=create)


def test_a_removed_association_is_deleted():
    steps = show_plan(state(iam={"podIdentityAssociations": [DNS_ROLE]}), state())
    assert steps.removals == [
        "if has_pod_identity dns external-dns",
        f"eksctl delete {ASSOCIATION}",
    ]


def test_one_command_creates_all_new_irsa_roles():
    both = state(iam={"serviceAccounts": [DNS_ACCOUNT, {"metadata": {"name": "app"}}]})
    assert show_plan(state(), both).updates == [
        "eksctl create iamserviceaccount -f shop.yaml --approve"
    ]


@named_cases(
    "metadata, namespace",
    {"its namespace": ({"namespace": "dns"}, "dns"), "the default namespace": ({}, "default")},
)
def test_a_removed_irsa_role_is_deleted(metadata, namespace):
    accounts = [{"metadata": {"name": "app", **metadata}}, DNS_ACCOUNT]
    steps = show_plan(*(state(iam={"serviceAccounts": each}) for each in (accounts, [DNS_ACCOUNT])))
    lookup = f"if has_eksctl_stack addon-iamserviceaccount-{namespace}-app"
    delete = f"eksctl delete iamserviceaccount {CLUSTER} --namespace {namespace} --name app --wait"
    assert steps == NO_STEPS._replace(removals=[lookup, delete])


def test_the_oidc_provider_is_created():
    steps = show_plan(state(iam={"withOIDC": False}), state(iam={"withOIDC": True}))
    assert steps.updates == [f"eksctl utils associate-iam-oidc-provider {CLUSTER} --approve"]


def test_only_a_person_can_have_the_oidc_provider_deleted():
    (step,) = plan(state(iam={"withOIDC": True}), state(iam={"withOIDC": False})).removals
    assert step.parts[0].text.startswith("Once none of your pods uses IRSA")
    assert (step.consent, step.mode, bool(step.once)) == (Consent.PERSON, Mode.OPTIONAL, True)
    assert list_lines([step]) == ["delete_iam_oidc_provider"]


def test_only_a_person_can_have_auto_mode_disabled():
    (step,) = plan(state(AUTO_MODE), state()).removals
    _, config, *command = step.calls[0].words
    assert (step.consent, bool(step.once)) == (Consent.PERSON, True)
    assert json.loads(config)["autoModeConfig"] == {"enabled": False}
    assert command == ["eksctl", "update", "auto-mode-config", "-f", "-"]


@named_cases(
    "before, changes, guards",
    {
        "the last group": ({"nodeGroups": [group()]}, AUTO_MODE, ["volumes", "NodePools"]),
        "the EBS driver": ({"addons": [{"name": "aws-ebs-csi-driver"}]}, AUTO_MODE, ["volumes"]),
        "no Auto Mode": ({"addons": [{"name": "aws-ebs-csi-driver"}]}, {}, []),
    },
)
def test_a_move_to_auto_mode_is_checked_before_the_deletion(before, changes, guards):
    steps = plan(state(**before), state(changes))
    assert [s.once.name for s in steps.removals[:-1] if s.once.lasts_whole_run] == guards
    assert list_calls(steps.removals)[-1].startswith("eksctl delete")
    assert steps.needs_kubectl == bool(guards)


# Fargate and Karpenter


def test_a_renamed_fargate_profile_is_created_before_the_old_one_is_deleted():
    kept = {"name": "kept", "selectors": [{"namespace": "kept"}]}
    steps = show_plan(
        *(state(fargateProfiles=[kept, each]) for each in (JOBS, JOBS | {"name": "new"}))
    )
    delete = f"eksctl delete fargateprofile {CLUSTER} --name jobs --wait"
    assert steps.updates == ["eksctl create fargateprofile -f shop.yaml"]
    assert steps.removals == ["if has_fargate_profile jobs", delete]


def read_annotations(patch_step):
    return json.loads(shlex.split(patch_step)[1])["spec"]["template"]["metadata"]


def test_each_new_pod_network_makes_the_nodes_of_karpenter_drift():
    plain, prefixes = addons("vpc-cni", changes=KARPENTER), addons(PREFIX_CNI, changes=KARPENTER)
    steps = show_plan(plain, prefixes)
    (patch,) = steps.removals
    assert patch.startswith("patch_node_pools ")
    assert list(read_annotations(patch)["annotations"]) == ["k8s-advisor/pod-network"]
    assert read_annotations(patch) != read_annotations(show_plan(prefixes, plain).removals[0])
    assert [note.split(".")[0] for note in steps.notes] == [
        "A node keeps the pod subnet and the pod limit that it started with"
    ]


@named_cases(
    "cni, changes",
    {
        "no Karpenter": (PREFIX_CNI, {}),
        "the same pod network": ({"name": "vpc-cni", "version": "latest"}, KARPENTER),
    },
)
def test_other_cni_changes_replace_no_nodes(cni, changes):
    steps = show_plan(addons("vpc-cni", changes=changes), addons(cni, changes=changes))
    assert steps == NO_STEPS._replace(updates=[UPDATE])
