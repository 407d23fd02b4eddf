"""``ask`` and ``propose`` start from an existing VPC, and stay in it."""

from __future__ import annotations

from urllib.parse import parse_qsl

import pytest

from advisor import api
from advisor.model import paths
from advisor.model.changes import apply_changes
from advisor.store.designs import DesignStore
from tests.support import company_vpc
from tests.support.exported_folders import write_export_directory
from tests.support.loopback import LoopbackHandler, LoopbackServer, running
from tests.support.pod_subnet_designs import export_case
from tests.support.vpc_replies import (
    VPC_ID,
    build_replies,
    build_route,
    build_subnet,
    build_table,
    format_replies,
    save_replies,
    subnet_id,
)

LOOK_UP = ("ask", "eks-standard", "--name", "a", "--no-input", "--vpc-from-aws", "--region")


def point_at(url, monkeypatch):
    for name, value in company_vpc.build_mock_environment(url).items():
        monkeypatch.setenv(name, value)


def assert_stays(design, selection):
    answers = selection.build_answers()
    assert {path: paths.get_plain(design, path) for path in answers} == answers


@pytest.mark.long
def test_the_files_and_the_account_give_the_same_vpc(home, tmp_path, monkeypatch):
    with company_vpc.run_company_vpc(tmp_path) as vpc:
        point_at(vpc.url, monkeypatch)
        live = api.read_vpc(from_aws=True, region=company_vpc.REGION, vpc_id=vpc.id)
        with pytest.raises(api.AdvisorError, match="2 VPCs") as several:
            api.read_vpc(from_aws=True, region=company_vpc.REGION)
    assert f"{vpc.id} (payments, 10.20.30.0/24)" in several.value.hint
    assert live == api.read_vpc(vpc.files)
    assert [subnet.id for subnet in live.subnets] == vpc.node_subnet_ids
    assert {subnet.route.target for subnet in live.subnets} == {vpc.transit_gateway_id}
    assert live.vpc.routed_cidrs == company_vpc.ROUTED_CIDRS


@pytest.mark.long
@pytest.mark.parametrize("needs", [{}, {"environment": "development", "budget_usd": 50}])
def test_every_proposal_stays_in_the_vpc(home, tmp_path, needs):
    selection = api.read_vpc([save_replies(tmp_path)])
    result = api.propose(pods=40, vpc=selection, **needs)
    designs = result.compromises if needs else result.designs
    assert designs
    for design in designs.values():
        assert_stays(design, selection)


@pytest.mark.long
@pytest.mark.parametrize("preset", ["ha-kops", "eks-standard"])
def test_recommendations_keep_the_azs_and_the_egress(run, tmp_path, preset):
    subnets = [build_subnet(1, "b", "10.1.0.0/19"), build_subnet(2, "d", "10.1.32.0/19")]
    file = save_replies(tmp_path, [subnets, build_table(1, [], build_route(NatGatewayId="nat-0a"))])
    done = run("ask", preset, "--name", "a", "--vpc-file", file, "--recommended")
    assert (done.code, subnet_id(2) in done.err) == (0, True)
    assert_stays(DesignStore().load("a").design, api.read_vpc([file]))


@pytest.mark.slow
def test_custom_networking_follows_the_pod_subnets(run, tmp_path):
    options = ("--vpc-file", save_replies(tmp_path), "--no-input")
    run("ask", "eks-standard", "--name", "a", *options)
    assert DesignStore().load("a").design.network.custom_networking
    run("ask", "a", *options, "--subnet", f"{subnet_id(1)},{subnet_id(2)}")
    assert not DesignStore().load("a").design.network.custom_networking


def test_chosen_subnets_and_typed_networks_are_used(run):
    choice = ("--subnet", f"{subnet_id(31)},{subnet_id(22)}=private")
    options = ("--vpc-file", "-", "--no-input", "--answer", "peer-ranges=10.7.0.0/16", *choice)
    options += ("--answer", "region=Virginia")
    run("ask", "eks-standard", "--name", "a", *options, stdin=format_replies(build_replies()))
    network = DesignStore().load("a").design.network
    assert [subnet.id for subnet in network.subnets] == [subnet_id(31), subnet_id(22)]
    assert network.peer_cidrs == ("10.7.0.0/16", "192.168.0.0/20")


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ("propose --region eu-west-1", "its subnets are in us-east-1"),
        ("propose --vpc-id other", f"{VPC_ID} (shop"),
        ("propose --subnet subnet-0f", "There is no subnet"),
        (f"propose --subnet {subnet_id(1)}=big", "expected private, public, pod"),
        (f"propose --subnet {subnet_id(21)}", "The nodes have no subnet"),
        (f"propose --subnet {subnet_id(1)},{subnet_id(22)}", "different AZs"),
        (f"propose --subnet {subnet_id(11)} --network private", "are public"),
        ("propose --network isolated", "have a default route"),
        ("propose --vpc-file - --load -", "both --load and --vpc-file"),
        ("ask --vpc-file -", "requires --no-input"),
        ("ask --no-input --answer vpc=vpc-0b", "contradicts"),
        ("ask --no-input --answer vpc-id=vpc-0b", "contradicts"),
        ("ask --no-input --answer aws-region=Ireland", "its subnets are in us-east-1"),
    ],
)
def test_a_contradiction_is_named(run, tmp_path, arguments, expected):
    done = run(*arguments.split(), "--vpc-file", save_replies(tmp_path))
    assert done.code == 2
    assert expected in " ".join(done.err.split())


class SubnetsOnly(LoopbackHandler):
    """EC2 for a role that may only describe subnets, which come in two pages."""

    def do_POST(self):  # noqa: N802 - named by http.server
        request = dict(parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        if (
            request["Action"] != "DescribeSubnets"
            or "us-east-1" not in self.headers["Authorization"]
        ):
            error = "<Error><Code>UnauthorizedOperation</Code><Message>No</Message></Error>"
            self.send_bytes(
                f"<Response><Errors>{error}</Errors></Response>".encode(), "text/xml", 403
            )
            return
        page = int(request.get("NextToken", 0))
        body = (
            f"<R><subnetSet><item><subnetId>{subnet_id(page)}</subnetId><vpcId>{VPC_ID}</vpcId>"
            f"<availabilityZone>us-east-1{'ab'[page]}</availabilityZone>"
            "<ownerId>444455556666</ownerId><blockPublicAccessStates><internetGatewayBlockMode>"
            "block-ingress</internetGatewayBlockMode></blockPublicAccessStates>"
            f"<cidrBlock>10.1.{page}.0/24</cidrBlock></item></subnetSet>"
            f"{'' if page else '<nextToken>1</nextToken>'}</R>"
        )
        self.send_bytes(body.encode(), "text/xml")


@pytest.mark.slow
def test_the_owner_and_block_public_access_are_read_from_aws(monkeypatch):
    with running(LoopbackServer(SubnetsOnly)) as server:
        point_at(server.url, monkeypatch)
        vpc = api.read_vpc(from_aws=True, region="us-east-1").vpc
    assert (vpc.owner, vpc.subnets[0].block_mode) == ("444455556666", "block-ingress")
    assert vpc.has_public_subnets is None


@pytest.mark.long
def test_missing_permissions_and_credentials_are_named(run, monkeypatch):
    with running(LoopbackServer(SubnetsOnly)) as server:
        point_at(server.url, monkeypatch)
        denied = run(*LOOK_UP, "eu-west-1")
        assert (denied.code, "ec2:DescribeSubnets" in denied.err) == (3, True)
        assert not DesignStore().names()
        partial = run(*LOOK_UP, "us-east-1")
        assert (partial.code, "ec2:DescribeRouteTables" in partial.err) == (0, True)
        monkeypatch.setenv("AWS_PROFILE", "missing")
        unknown = run("propose", "--vpc-from-aws", "--region", "us-east-1")
        assert (unknown.code, "Cannot authenticate" in unknown.err) == (3, True)
    assert [subnet.route for subnet in DesignStore().load("a").design.network.subnets] == [
        None,
        None,
    ]


@pytest.mark.long
def test_an_import_is_edited_into_the_config_beside_a_network_stack(run, tmp_path):
    folder, store = tmp_path / "exported", DesignStore()
    write_export_directory(export_case("node-groups", "eksctl"), folder)
    config = folder / "shop.yaml"
    before = config.read_text().splitlines()
    run("import", str(folder), "--name", "again")
    imported = store.load("again").design
    changes = {f"nodes.pools[{imported.nodes.pools[0].name}].root.size_gib": 77}
    store.save("again", apply_changes(imported, changes), overwrite=True)
    assert run("export", "eksctl", "again", "-o", str(config)).code == 0
    lines = zip(before, config.read_text().splitlines(), strict=True)
    assert {new.split("#")[0].strip() for old, new in lines if old != new} == {
        "volumeSize: 77",
        "k8s.io/cluster-autoscaler/node-template/resources/ephemeral-storage: 69939Mi",
    }
    assert store.load("again").design.network == imported.network
    assert "No changes" in run("export", "eksctl", "again", "-o", str(config)).err
