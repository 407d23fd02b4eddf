"""Each step that changes a running eksctl cluster outside its node groups, and when it is taken.

The flags are those of eksctl 0.230 (pkg/ctl) and of the AWS CLI.
"""

import json
import shlex

import pytest

from advisor.formats.eksctl.planner import ChangeSteps
from advisor.formats.eksctl.planner.running_cluster import ConfigFile
from advisor.formats.exporting.history import History
from advisor.formats.steps.lines import Command
from tests.support.eksctl_changes import (
    AUTO_MODE,
    CLUSTER,
    EKS_CLUSTER,
    KARPENTER,
    PREFIX_CNI,
    REGION,
    group,
    if_found,
    if_output,
    list_calls,
    plan,
    state,
)
from tests.support.tables import named_cases

IS_EMPTY, HAS_TEXT = '-z "$found"', '-n "$found"'
NO_STEPS = ChangeSteps([], [], [], [])


def describe_cluster(query):
    return f"aws eks describe-cluster {REGION} --name shop --query {query} --output text"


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
    assert plan(*[state(clients(OFFICE) | KARPENTER, **EVERYTHING)] * count) == NO_STEPS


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
        "aws eks update-kubeconfig",
        "eksctl delete nodegroup",
        "eksctl delete fargateprofile",
        "eksctl delete addon",
        "eksctl delete podidentityassociation",
        "eksctl delete iamserviceaccount",
        "aws ec2 revoke-security-group-ingress",
        "aws iam delete-open-id-connect-provider",
    ]
    assert steps.access == steps.updates == []


# Access to the API

FIND_GROUP = f"group=$({describe_cluster(repr('cluster.resourcesVpcConfig.securityGroupIds[0]'))})"
IP_FAMILIES = {
    "IPv4": (OFFICE, "CidrIpv4", "IpRanges=[{CidrIp=192.168.0.0/24}]"),
    "IPv6": ("2001:db8::/56", "CidrIpv6", "Ipv6Ranges=[{CidrIpv6=2001:db8::/56}]"),
}


def find_rules(key, cidr):
    query = f'SecurityGroupRules[?{key}==`"{cidr}"` && FromPort==`443`].SecurityGroupRuleId'
    return (
        f"aws ec2 describe-security-group-rules {REGION} --query '{query}' --output text "
        '--filters Name=group-id,Values="$group"'
    )


@named_cases("cidr, key, source", IP_FAMILIES)
def test_a_new_client_gets_a_rule_unless_it_has_one(cidr, key, source):
    authorize = (
        f"aws ec2 authorize-security-group-ingress {REGION} --ip-permissions "
        f"'IpProtocol=tcp,FromPort=443,ToPort=443,{source}' --group-id \"$group\""
    )
    access = [FIND_GROUP, if_output(find_rules(key, cidr), IS_EMPTY, authorize)]
    assert plan(state(clients(VPN)), state(clients(VPN, cidr))) == NO_STEPS._replace(access=access)


@named_cases("cidr, key", {name: case[:2] for name, case in IP_FAMILIES.items()})
def test_a_removed_client_loses_its_rule(cidr, key):
    revoke = (
        f'aws ec2 revoke-security-group-ingress {REGION} --group-id "$group" '
        '--security-group-rule-ids $(echo "$found")'
    )
    removals = [FIND_GROUP, if_output(find_rules(key, cidr), HAS_TEXT, revoke)]
    steps = plan(state(clients(VPN, cidr)), state(clients(VPN)))
    assert steps == NO_STEPS._replace(removals=removals)


def test_a_client_that_returns_is_admitted_again_and_not_revoked():
    steps = plan(state(clients(VPN)), state(clients()), state(clients(VPN)))
    assert list_calls(steps.access) == ["aws ec2 authorize-security-group-ingress"]
    assert steps.removals == []


def test_the_vpc_is_admitted_before_the_public_endpoint_closes():
    public = {"control_plane.endpoint.public": True, "control_plane.endpoint.private": False}
    _, admit, enable, *_, test, close, note = plan(state(public), state(PRIVATE)).access
    assert "endpointPrivateAccess=true" in enable
    assert test.startswith("test_private_endpoint ")
    assert admit.startswith(f"found=$({find_rules('CidrIpv4', '10.0.0.0/16')})")
    assert close == (
        f"eksctl utils update-cluster-vpc-config {CLUSTER} --private-access=true "
        "--public-access=false --approve"
    )
    assert note == "The API endpoint is private, so continue on a host in 10.0.0.0/16."


def test_a_cluster_without_egress_admits_its_vpc():
    both = {"control_plane.endpoint.public": True, "control_plane.endpoint.private": True}
    _, admit = plan(state(both), state(both | {"network.nat.mode": "none"})).access
    assert admit.startswith(f"found=$({find_rules('CidrIpv4', '10.0.0.0/16')})")


def test_new_public_cidrs_leave_the_other_endpoint_settings_alone():
    steps = plan(state(), state({"control_plane.endpoint.public_cidrs": ["192.88.99.0/24"]}))
    options = "--public-access-cidrs=192.88.99.0/24 --approve"
    assert steps.access == [f"eksctl utils update-cluster-vpc-config {CLUSTER} {options}"]


# The control plane


def test_deletion_protection_is_removed_only_if_the_cluster_has_it():
    before, after = (state({"control_plane.deletion_protection": on}) for on in (True, False))
    lookup = describe_cluster("'cluster.deletionProtection || `false`'")
    update = (
        f"aws eks update-cluster-config {REGION} --name shop --no-deletion-protection && "
        f"aws eks wait cluster-active {REGION} --name shop"
    )
    assert plan(before, after).updates == [if_output(lookup, '"$found" != False', update)]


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
    assert plan(logs(*before), logs(*after)).updates == [command]


def test_a_record_without_single_log_types_gets_no_command_for_the_same_types():
    history = History()
    plan(logs("api"), history=history)
    earlier = History(entry for entry in history.entries if entry.kind != "log type")
    assert plan(logs("api"), history=earlier) == NO_STEPS


@named_cases(
    "before, after, command",
    {
        "shorter": (90, 30, "put-retention-policy --retention-in-days 30"),
        "unlimited": (90, None, "delete-retention-policy"),
    },
)
def test_log_retention(before, after, command):
    steps = plan(logs("api", days=before), logs("api", days=after))
    assert steps.updates == [f"aws logs {command} {REGION} --log-group-name /aws/eks/shop/cluster"]


@named_cases(
    "before, after",
    {"logs are enabled": (logs(), logs("api")), "logs are disabled": (logs("api", days=7), logs())},
)
def test_a_retention_that_the_files_do_not_set_is_kept(before, after):
    assert list_calls(plan(before, after).updates) == ["eksctl utils update-cluster-logging"]


KEY = "arn:aws:kms:eu-central-1:111122223333:key/1"
PLAIN = {"security.secrets_encryption": False}
ENCRYPTED = {"security.secrets_encryption": True, "security.kms_key": KEY}


def test_secrets_are_encrypted_unless_the_cluster_has_a_key():
    lookup = describe_cluster("'cluster.encryptionConfig[0].provider.keyArn || `\"\"`'")
    enable = f"eksctl utils enable-secrets-encryption {CLUSTER} --key-arn {KEY}"
    assert plan(state(PLAIN), state(ENCRYPTED)).updates == [if_output(lookup, IS_EMPTY, enable)]


def test_a_key_that_the_export_creates_is_found_by_its_alias():
    (step,) = plan(state(PLAIN), state({"security.secrets_encryption": True})).updates
    assert "--key-id alias/shop-secrets" in step
    assert step.endswith(f'eksctl utils enable-secrets-encryption {CLUSTER} --key-arn "$key"; fi')


@pytest.mark.parametrize("after", [ENCRYPTED, PLAIN], ids=["it stays", "EKS cannot turn it off"])
def test_an_encrypted_cluster_gets_no_encryption_step(after):
    assert plan(state(ENCRYPTED), state(after)) == NO_STEPS


def test_the_nodes_of_a_new_karpenter_get_an_access_entry_unless_they_have_one():
    api = {"identity.eks_auth_mode": "API"}
    (step,) = plan(state(api), state(api | KARPENTER)).updates
    lookup, create = step.split("elif [[ $answer == *NotFound* ]]; then ")
    role = f"--principal-arn arn:aws:iam::${{account}}:role/eksctl-KarpenterNodeRole-shop {REGION}"
    assert f"aws eks describe-access-entry --cluster-name shop {role} 2>&1" in lookup
    assert f"aws eks create-access-entry --cluster-name shop --type EC2_LINUX {role};" in create
    assert plan(state(api | KARPENTER), state(api | KARPENTER)) == NO_STEPS


# Add-ons

CREATE, UPDATE = "eksctl create addon -f shop.yaml", "eksctl update addon -f shop.yaml"
PINNED = {"name": "coredns", "version": "v1.12.1-eksbuild.2"}
TUNED = {"name": "coredns", "configurationValues": "replicaCount: 3"}
RETUNED = {"name": "coredns", "configurationValues": "replicaCount: 4"}
CLEAR = if_output(
    f"aws eks describe-addon {EKS_CLUSTER} --addon-name coredns "
    "--query 'addon.configurationValues || `\"{}\"`' --output text",
    "\"$found\" != '{}'",
    f"aws eks update-addon {EKS_CLUSTER} --addon-name coredns --configuration-values '{{}}' && "
    f"aws eks wait addon-active {EKS_CLUSTER} --addon-name coredns",
)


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
    steps = plan(*(addons(*entries) for entries in exports))
    assert steps == NO_STEPS._replace(updates=commands)


def test_without_a_record_an_addon_may_be_missing_or_have_any_values():
    updates = plan(addons("coredns"), history=History([])).updates
    assert updates[-3:] == [CREATE, CLEAR, UPDATE]


def test_a_record_of_only_the_whole_addon_gets_no_command_for_the_same_one():
    history = History()
    plan(addons(TUNED), history=history)
    parts = ("installed add-on", "add-on values", "add-on settings")
    earlier = History(entry for entry in history.entries if entry.kind not in parts)
    assert plan(addons(TUNED), history=earlier) == NO_STEPS


def test_the_addons_of_each_config_are_applied_from_that_config():
    files = [ConfigFile(f"{name}.yaml", {"addons": [{"name": name}]}) for name in ("adot", "dns")]
    assert plan(state(), state()._replace(files=files)).updates == [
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
    lookup = f"aws eks describe-addon {EKS_CLUSTER} --addon-name {name}"
    delete = if_found(lookup, f"eksctl delete addon {CLUSTER} --name {name}", "NotFound")
    assert plan(addons(name, "adot"), addons("adot", changes=changes)).removals == [delete]


@pytest.mark.parametrize("name", ["vpc-cni", "coredns", "kube-proxy"])
def test_an_addon_that_eksctl_installs_by_default_is_not_deleted(name):
    assert plan(addons(name), addons()) == NO_STEPS


# IAM roles of pods

FIND_ASSOCIATION = (
    f"aws eks list-pod-identity-associations {EKS_CLUSTER} --namespace dns "
    "--service-account external-dns --query 'associations[].associationId' --output text"
)
ASSOCIATION = (
    f"podidentityassociation {CLUSTER} --namespace dns --service-account-name external-dns"
)


def test_a_new_association_gets_its_enabled_policies_unless_it_exists():
    steps = plan(state(), state(iam={"podIdentityAssociations": [DNS_ROLE]}))
    create = f"eksctl create {ASSOCIATION} --well-known-policies externalDNS,certManager"
    assert steps.updates == [if_output(FIND_ASSOCIATION, IS_EMPTY, create)]


def test_an_association_without_well_known_policies_is_not_created_with_an_empty_role():
    own = {"namespace": "dns", "serviceAccountName": "own", "roleARN": "arn:aws:iam::1:role/own"}
    assert plan(state(), state(iam={"podIdentityAssociations": [own]})) == NO_STEPS


def test_a_removed_association_is_deleted():
    steps = plan(state(iam={"podIdentityAssociations": [DNS_ROLE]}), state())
    assert steps.removals == [if_output(FIND_ASSOCIATION, HAS_TEXT, f"eksctl delete {ASSOCIATION}")]


def test_one_command_creates_all_new_irsa_roles():
    both = state(iam={"serviceAccounts": [DNS_ACCOUNT, {"metadata": {"name": "app"}}]})
    assert plan(state(), both).updates == ["eksctl create iamserviceaccount -f shop.yaml --approve"]


@named_cases(
    "metadata, namespace",
    {"its namespace": ({"namespace": "dns"}, "dns"), "the default namespace": ({}, "default")},
)
def test_a_removed_irsa_role_is_deleted(metadata, namespace):
    accounts = [{"metadata": {"name": "app", **metadata}}, DNS_ACCOUNT]
    steps = plan(*(state(iam={"serviceAccounts": each}) for each in (accounts, [DNS_ACCOUNT])))
    stack = f"eksctl-shop-addon-iamserviceaccount-{namespace}-app"
    lookup = f"aws cloudformation describe-stacks {REGION} --stack-name {stack}"
    delete = f"eksctl delete iamserviceaccount {CLUSTER} --namespace {namespace} --name app --wait"
    assert steps == NO_STEPS._replace(removals=[if_found(lookup, delete, "'Stack with id'")])


def test_the_oidc_provider_is_created():
    steps = plan(state(iam={"withOIDC": False}), state(iam={"withOIDC": True}))
    assert steps.updates == [f"eksctl utils associate-iam-oidc-provider {CLUSTER} --approve"]


def test_only_the_oidc_provider_of_this_cluster_is_deleted_and_only_after_a_pause():
    pause, *commands = plan(state(iam={"withOIDC": True}), state(iam={"withOIDC": False})).removals
    assert not isinstance(pause, Command)
    assert pause == "Once none of your pods uses IRSA, delete the cluster's IAM OIDC provider:"
    assert commands == [
        f'issuer=$({describe_cluster("cluster.identity.oidc.issuer")}) && [ -n "$issuer" ]',
        if_output(
            'aws iam list-open-id-connect-providers --query "OpenIDConnectProviderList'
            "[?ends_with(Arn, '${issuer#https://}')].Arn\" --output text",
            HAS_TEXT,
            'aws iam delete-open-id-connect-provider --open-id-connect-provider-arn "$found"',
        ),
    ]


# Fargate and Karpenter


def test_a_renamed_fargate_profile_is_created_before_the_old_one_is_deleted():
    kept = {"name": "kept", "selectors": [{"namespace": "kept"}]}
    steps = plan(*(state(fargateProfiles=[kept, each]) for each in (JOBS, JOBS | {"name": "new"})))
    lookup = f"aws eks describe-fargate-profile {EKS_CLUSTER} --fargate-profile-name jobs"
    delete = f"eksctl delete fargateprofile {CLUSTER} --name jobs --wait"
    assert steps.updates == ["eksctl create fargateprofile -f shop.yaml"]
    assert steps.removals == [if_found(lookup, delete, "NotFound")]


def read_annotations(patch_step):
    words = shlex.split(patch_step.removesuffix("; fi"))
    return json.loads(words[words.index("--patch") + 1])["spec"]["template"]["metadata"]


def test_each_new_pod_network_makes_the_nodes_of_karpenter_drift():
    plain, prefixes = addons("vpc-cni", changes=KARPENTER), addons(PREFIX_CNI, changes=KARPENTER)
    steps = plan(plain, prefixes)
    connect, patch = steps.removals
    assert list_calls([connect]) == ["aws eks update-kubeconfig"]
    kubectl = 'kubectl --kubeconfig "${kubeconfig:?}"'
    assert patch.startswith(
        f"found=$({kubectl} get nodepools.karpenter.sh --output name) && "
        f'if [ {HAS_TEXT} ]; then {kubectl} patch $(echo "$found") --type merge --patch '
    )
    assert list(read_annotations(patch)["annotations"]) == ["k8s-advisor/pod-network"]
    assert read_annotations(patch) != read_annotations(plan(prefixes, plain).removals[1])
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
    steps = plan(addons("vpc-cni", changes=changes), addons(cni, changes=changes))
    assert steps == NO_STEPS._replace(updates=[UPDATE])
