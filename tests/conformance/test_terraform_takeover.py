"""The real AWS provider plans no change to a running cluster that an export imports."""

import json
import subprocess

import boto3
import pytest

from advisor.catalog import bundled
from advisor.formats.importer import import_file
from advisor.formats.live import LiveCluster, read_live
from advisor.model import paths
from tests.support.aws_services import sign_in
from tests.support.takeover import plan_takeover

pytestmark = [pytest.mark.conformance, pytest.mark.long, pytest.mark.needs("tofu", "git")]

REGION = "eu-west-1"
ROLE = "arn:aws:iam::123456789012:role/existing"
TAGS = {"Team": "checkout", "aws:cloudformation:stack-name": "orders"}
SECRET = "token-in-the-configuration"


def create_subnets(ec2):
    vpc = ec2.create_vpc(CidrBlock="10.5.0.0/16")["Vpc"]["VpcId"]
    subnets = (
        ec2.create_subnet(VpcId=vpc, CidrBlock=f"10.5.{i}.0/24", AvailabilityZone=REGION + letter)
        for i, letter in enumerate("ab")
    )
    return [each["Subnet"]["SubnetId"] for each in subnets]


def create_cluster(eks, logs, subnets):
    key = f"arn:aws:kms:{REGION}:123456789012:key/orders"
    eks.create_cluster(
        name="orders",
        version="1.35",
        roleArn=ROLE,
        tags=TAGS,
        accessConfig={"authenticationMode": "API"},
        upgradePolicy={"supportType": "STANDARD"},
        kubernetesNetworkConfig={"ipFamily": "ipv4", "elasticLoadBalancing": {"enabled": False}},
        computeConfig={"enabled": False},
        storageConfig={"blockStorage": {"enabled": False}},
        zonalShiftConfig={"enabled": False},
        controlPlaneScalingConfig={"tier": "standard"},
        encryptionConfig=[{"resources": ["secrets"], "provider": {"keyArn": key}}],
        remoteNetworkConfig={
            "remoteNodeNetworks": [{"cidrs": ["10.80.0.0/16"]}],
            "remotePodNetworks": [{"cidrs": ["10.81.0.0/16"]}],
        },
        deletionProtection=False,
        logging={"clusterLogging": [{"types": ["audit"], "enabled": True}]},
        resourcesVpcConfig={
            "subnetIds": subnets,
            "securityGroupIds": ["sg-0a1b"],
            "publicAccessCidrs": ["0.0.0.0/0"],
            "endpointPrivateAccess": True,
            "endpointPublicAccess": False,
        },
    )
    logs.create_log_group(
        logGroupName="/aws/eks/orders/cluster", kmsKeyId=key, tags={"Team": "checkout"}
    )


def create_node_groups(eks, ec2, subnets):
    def create_template(name, **data):
        created = ec2.create_launch_template(LaunchTemplateName=name, LaunchTemplateData=data)
        return {"id": created["LaunchTemplate"]["LaunchTemplateId"], "version": "1"}

    ssh = {"ec2SshKey": "ops", "sourceSecurityGroups": ["sg-0a1b"]}
    groups = {
        "ssh": {"remoteAccess": ssh, "diskSize": 50},
        "older": {"version": "1.34"},
        "fips": {"amiType": "BOTTLEROCKET_x86_64_FIPS"},
        "eksctl": {"labels": {"alpha.eksctl.io/cluster-name": "orders", "tier": "web"}},
        "typed": {
            "instanceTypes": [],
            "launchTemplate": create_template("typed", InstanceType="c7i.large"),
        },
        "Own_AMI": {"launchTemplate": create_template("own", ImageId="ami-0123456789abcdef0")},
        "tuned": {
            "capacityType": "SPOT",
            "instanceTypes": ["m7i.large", "m6i.large"],
            "taints": [
                {"key": "a", "effect": "NO_EXECUTE"},
                {"key": "b", "value": "c", "effect": "NO_SCHEDULE"},
            ],
            "updateConfig": {"maxUnavailablePercentage": 33, "updateStrategy": "MINIMAL"},
            "nodeRepairConfig": {"enabled": True, "maxParallelNodesRepairedCount": 2},
            "scalingConfig": {"minSize": 0, "desiredSize": 0, "maxSize": 4},
        },
        f"web-{REGION}a": {"subnets": subnets[:1], "amiType": "AL2023_x86_64_NVIDIA"},
        f"web-{REGION}b": {
            "subnets": subnets[1:],
            "labels": {"alpha.eksctl.io/cluster-name": "orders"},
        },
    }
    defaults = {
        "subnets": subnets,
        "version": "1.35",
        "amiType": "AL2023_x86_64_STANDARD",
        "capacityType": "ON_DEMAND",
        "instanceTypes": ["m7i.large"],
        "scalingConfig": {"minSize": 1, "desiredSize": 2, "maxSize": 4},
    }
    for name, settings in groups.items():
        eks.create_nodegroup(
            clusterName="orders",
            nodegroupName=name,
            nodeRole=ROLE,
            tags=TAGS,
            **defaults | settings,
        )
    return list(groups)


def create_addons(eks):
    addons = {
        "coredns": {"configurationValues": json.dumps({"corefile": ".:53 { forward . 10.5.0.9 }"})},
        "vpc-cni": {"serviceAccountRoleArn": ROLE},
        "kube-proxy": {"tags": TAGS},
        "eks-pod-identity-agent": {},
        "vendor_agent": {
            "configurationValues": f"token: {SECRET}",
            "namespaceConfig": {"namespace": "vendor"},
            "podIdentityAssociations": [{"serviceAccount": "agent", "roleArn": ROLE}],
        },
    }
    for name, settings in addons.items():
        eks.create_addon(
            clusterName="orders", addonName=name, addonVersion="v1.99.0-eksbuild.7", **settings
        )
    return list(addons)


def create_access(eks, iam):
    """Create access entries, Pod Identity and IRSA; return the IDs that a takeover imports."""
    policy = "arn:aws:eks::aws:cluster-access-policy/AmazonEKSEditPolicy"
    team = {"clusterName": "orders", "principalArn": f"{ROLE}-team"}
    eks.create_access_entry(**team, kubernetesGroups=["developers"], username="dev:{{SessionName}}")
    scope = {"type": "namespace", "namespaces": ["orders"]}
    eks.associate_access_policy(**team, policyArn=policy, accessScope=scope)
    eks.create_access_entry(clusterName="orders", principalArn=ROLE, type="EC2_LINUX")
    associations = [
        eks.create_pod_identity_association(
            clusterName="orders",
            namespace=namespace,
            serviceAccount="default",
            roleArn=ROLE,
            disableSessionTags=True,
        )["association"]["associationId"]
        for namespace in ("orders", "billing")
    ]
    issuer = eks.describe_cluster(name="orders")["cluster"]["identity"]["oidc"]["issuer"]
    _, provider = (
        iam.create_open_id_connect_provider(Url=url, ClientIDList=["sts.amazonaws.com", "vault"])
        for url in ("https://ci.invalid", issuer)
    )
    return {
        "aws_eks_access_entry": {f"orders:{ROLE}-team"},
        "aws_eks_access_policy_association": {f"orders#{ROLE}-team#{policy}"},
        "aws_eks_pod_identity_association": {f"orders,{each}" for each in associations},
        "aws_iam_openid_connect_provider": {provider["OpenIDConnectProviderArn"]},
    }


@pytest.fixture(scope="module")
def running(tofu):
    """A cluster that was built by hand: its imported design and the IDs of its resources."""
    with pytest.MonkeyPatch.context() as monkeypatch:
        sign_in(monkeypatch, tofu.aws_url)
        session = boto3.Session(region_name=REGION)
        ec2, eks, iam, logs = (
            session.client(name, endpoint_url=tofu.aws_url)
            for name in ("ec2", "eks", "iam", "logs")
        )
        subnets = create_subnets(ec2)
        create_cluster(eks, logs, subnets)
        groups, addons = create_node_groups(eks, ec2, subnets), create_addons(eks)
        eks.create_fargate_profile(
            clusterName="orders",
            fargateProfileName="Batch_Jobs",
            podExecutionRoleArn=ROLE,
            subnets=subnets,
            selectors=[{"namespace": "jobs-*", "labels": {"size": "s"}}, {"namespace": "cron"}],
        )
        identities = create_access(eks, iam) | {
            "aws_eks_cluster": {"orders"},
            "aws_cloudwatch_log_group": {"/aws/eks/orders/cluster"},
            "aws_eks_node_group": {f"orders:{name}" for name in groups},
            "aws_eks_addon": {f"orders:{name}" for name in addons},
            "aws_eks_fargate_profile": {"orders:Batch_Jobs"},
        }
        return read_live(LiveCluster("orders", REGION), catalog=bundled()).design, identities


def test_first_plan_only_imports_and_the_patch_updates_in_place(tofu, running, tmp_path):
    design, identities = running
    changes = {
        "control_plane.deletion_protection": True,
        "observability.log_retention_days": 30,
        "nodes.pools[eksctl].max": 6,
    }
    assert plan_takeover(tofu, paths.replace(design, changes), tmp_path) == identities
    tofu.run(tmp_path, "fmt", "-check", "-diff")
    assert not [each for each in tmp_path.glob("*.tf") if SECRET in each.read_text("utf-8")]
    findings = import_file(
        (tmp_path / "plan.json").read_bytes(), "p.json", catalog=bundled()
    ).findings
    assert not [each for each in findings if each.finding.severity == "error"]

    tofu.run(tmp_path, "apply", "tfplan")
    subprocess.run(["git", "apply", "improvements.patch"], cwd=tmp_path, check=True)
    planned = {
        e["address"]: e["change"]["actions"] for e in tofu.plan(tmp_path)["resource_changes"]
    }
    updated = ("aws_eks_cluster.this", "aws_cloudwatch_log_group.this", "aws_eks_node_group.eksctl")
    assert {address: actions for address, actions in planned.items() if actions != ["no-op"]} == {
        address: ["update"] for address in updated
    }


def test_design_from_an_earlier_release_only_imports(tofu, running, tmp_path):
    design, identities = running
    earlier = paths.replace(design, {"origin.resources": [], "origin.baseline": ""})
    imported = plan_takeover(tofu, earlier, tmp_path)
    assert imported["aws_eks_node_group"] == identities["aws_eks_node_group"]
