"""AWS CLI output becomes the answers of a design, in whatever form it was saved."""

from __future__ import annotations

import json

import pytest
import yaml

from advisor.actions.existing_vpc import parse_vpcs
from advisor.catalog import bundled
from advisor.errors import AdvisorError
from advisor.formats.vpc import cli_output
from advisor.formats.vpc.cli_output import CliOutput
from advisor.formats.vpc.preselection import explain_unsuitable, preselect_subnets
from advisor.formats.vpc.selection import VpcSelection
from advisor.recommend.edits.existing_vpc import move_into_vpc
from tests.support.tables import build_design
from tests.support.vpc_replies import (
    build_replies,
    build_route,
    build_subnet,
    build_table,
    format_replies,
    subnet_id,
)

REPLIES = VPCS, SUBNETS, TABLES = build_replies()
TEXT = format_replies(REPLIES)
LISTS = [items for reply in REPLIES for items in reply.values()]
PAIR = [build_subnet(1, "a", "10.1.0.0/24"), build_subnet(2, "b", "10.1.1.0/24")]
PROMPT = "[cloudshell-user@ip-10-0-0-1 ~]$ "


def select(content: bytes | str | list) -> VpcSelection:
    text = format_replies(content) if isinstance(content, list) else content
    (vpc,) = parse_vpcs([CliOutput("a.json", text.encode() if isinstance(text, str) else text)])
    return VpcSelection(vpc, preselect_subnets(vpc, bundled()))


def test_the_replies_become_answers():
    selection = select(TEXT)
    answers = selection.build_answers()
    subnets, pods = answers.pop("network.subnets"), answers.pop("network.pod_subnets")
    zone_ids = {"us-east-1b": "use1-az2", "us-east-1c": "use1-az4", "us-east-1d": "use1-az6"}
    assert answers == {
        "placement.region": "us-east-1",
        "placement.zones": list(zone_ids),
        "placement.zone_ids": zone_ids,
        "network.vpc_id": "vpc-0123456789abcdef0",
        "network.vpc_cidr": "10.1.0.0/16",
        "network.additional_vpc_cidrs": ["100.64.0.0/16"],
        "network.node_subnets": "private",
        "network.nat.mode": "per-zone",
        "network.peer_cidrs": ["192.168.0.0/20"],
        "network.api_client_cidrs": [],
        "network.vpc_has_public_subnets": True,
    }
    assert [(s["id"], s["role"], s["free_ips"], s["route"]["target"]) for s in subnets] == [
        *((subnet_id(n), "private", 1018, f"nat-0{n}") for n in (1, 2, 3)),
        *((subnet_id(n), "public", 250, "igw-0a") for n in (11, 12, 13)),
    ]
    assert [subnet["id"] for subnet in pods] == [subnet_id(n) for n in (21, 22, 23)]
    (note,) = selection.list_notes()
    assert note.startswith("No S3 gateway endpoint serves the node subnets.")


SAVED = {
    "PowerShell": TEXT.replace("\n", "\r\n").encode("utf-16"),
    "a BOM in each joined file": b"".join(json.dumps(r).encode("utf-8-sig") for r in REPLIES),
    "a code page": TEXT.replace("shop", "café").encode("cp1252"),
    "appended YAML": "".join(map(yaml.safe_dump, [*REPLIES, {"Subnets": []}])),
    "YAML documents": yaml.safe_dump_all(REPLIES, explicit_start=True),
    "yaml-stream": yaml.safe_dump(REPLIES),
    "bare lists": LISTS,
    "bare YAML lists": "".join(map(yaml.safe_dump, LISTS)),
    "jq .[]": [item for items in LISTS for item in items],
    "one object": [VPCS | SUBNETS | TABLES],
    "a Markdown fence": f"```json\n{TEXT}\n```\n".replace("\n", "\r\n"),
    "a fence around each reply": "".join(f"~~~\n{json.dumps(r)}\n~~~\n" for r in REPLIES),
    "fenced YAML": f"```yaml\n{yaml.safe_dump(VPCS | SUBNETS | TABLES)}```",
    "twice": TEXT + TEXT,
    "all pages": [{"Subnets": LISTS[1][:2], "NextToken": "x"}, *REPLIES],
    "with prompts": f"{PROMPT}aws ec2 describe-vpcs \\\n  --output json\n{TEXT}{PROMPT}",
}


@pytest.mark.parametrize("form", SAVED)
def test_every_saved_form_gives_the_same_answers(form):
    selection, plain = select(SAVED[form]), select(TEXT)
    assert selection.build_answers() == plain.build_answers()
    assert selection.list_notes() == plain.list_notes()


REJECTED = {
    "is empty": ("\n", "subnets"),
    "table output": ("----------\n|  DescribeRouteTables  |\n+--------+", "route-tables"),
    "text output": ("VPCS\t10.1.0.0/16\tdopt-0a\n", "vpcs"),
    "truncated at line": (TEXT[:-200], "route-tables"),
    "truncated at its start": (TEXT[TEXT.index('"CidrBlock"') :], "subnets"),
    "JSON is invalid at line 1": ('{"Subnets": [,]}', "subnets"),
    "ExpiredToken": ("\nAn error occurred (ExpiredToken) when calling", "subnets"),
    "--query changed": ([[[subnet_id(1), "10.1.0.0/24"]]], "subnets"),
    "has no AvailabilityZone": ([PAIR[0] | {"AvailabilityZone": None}], "subnets"),
    "invalid CidrBlock": ([PAIR[0] | {"CidrBlock": "10.1.x.x/24"}], "subnets"),
    "no subnets": ([VPCS, {"Subnets": []}], "subnets"),
    "not the output": (b"\x89PNG\x00", "subnets"),
    "is not the output": ("[" * 100_000, "subnets"),
}


@pytest.mark.parametrize("reason", REJECTED)
def test_bad_input_gets_its_reason_and_the_right_command(reason):
    content, command = REJECTED[reason]
    with pytest.raises(AdvisorError, match=reason) as error:
        select(content)
    assert "a.json" in error.value.message
    assert f"`aws ec2 describe-{command} --output json`" in error.value.hint


WARNING = "/usr/lib/python3/boto.py:12: DeprecationWarning: old"
ONE_LINE = json.dumps(SUBNETS)
STRAY = {
    "above JSON": (f"{WARNING}\n  warnings.warn(\n{TEXT}", 1, WARNING),
    "above a bare list": (f"{WARNING}\n{json.dumps(PAIR)}", 1, WARNING),
    "valid YAML above JSON": (f"\nWarning: old\n{TEXT}", 2, "Warning: old"),
    "in brackets": (f"[WARNING] old\n{TEXT}", 1, r"\[WARNING\] old"),
    "between replies": (f"{ONE_LINE}\nCould not connect\n{ONE_LINE}", 2, "Could not connect"),
    "after a prompt": (f"{PROMPT}aws ec2 describe-vpcs \\\n -x\n{ONE_LINE}\nDone", 4, "Done"),
    "above YAML": (f"\n{WARNING}\n{yaml.safe_dump(SUBNETS)}", 2, WARNING),
}


@pytest.mark.parametrize("place", STRAY)
def test_a_stray_line_is_named(place):
    text, number, line = STRAY[place]
    with pytest.raises(AdvisorError, match=f'line {number} is not part of a reply, "{line}"'):
        select(text)


@pytest.mark.parametrize(("unit", "part"), [("lines", "\r"), ("values", "0,")])
def test_the_size_is_limited_before_parsing(monkeypatch, unit, part):
    monkeypatch.setattr(cli_output, "_MAX_PARTS", 1_000)
    text = json.dumps({"Subnets": PAIR})
    spare = 1_000 - (sum(map(text.count, ",[{")) + 1 if unit == "values" else 0)
    assert len(select(f"{text}[{part * spare}0]").subnets) == 2
    with pytest.raises(AdvisorError, match=f"a.json: it has more than 1,000 {unit}"):
        select(f"{text}[{part * (spare + 1)}0]")


def test_running_out_of_memory_is_an_input_error(monkeypatch):
    def exhaust(*_):
        raise MemoryError

    monkeypatch.setattr(json.JSONDecoder, "raw_decode", exhaust)
    with pytest.raises(AdvisorError, match="does not fit in memory"):
        select(TEXT)


@pytest.mark.parametrize("name", ["1.10", "007", "true", "[red]$(x)", "{{ a }}"])
def test_tag_values_stay_text(name):
    subnets = {"Subnets": [build_subnet(1, "a", "10.1.0.0/24", name)]}
    assert select(yaml.safe_dump(subnets)).subnets[0].reply.name == name


def test_subnets_alone_name_what_is_assumed():
    selection = select([SUBNETS])
    answers, notes = selection.build_answers(), " ".join(selection.list_notes())
    assert (answers["network.vpc_cidr"], answers["network.nat.mode"]) == ("10.1.0.0/17", "external")
    assert [s["role"] for s in answers["network.subnets"]] == ["private"] * 3 + ["public"] * 3
    assert not any(subnet["route"] for subnet in answers["network.subnets"])
    for words in ("Assumed the VPC CIDR", "Roles are assumed", "egress is assumed", "not checked"):
        assert words in notes


def test_local_routes_show_the_cidrs():
    assert select([SUBNETS, TABLES]).build_answers() == select(TEXT).build_answers()


def test_truncated_route_tables_do_not_imply_the_main_table():
    selection = select([PAIR, {"RouteTables": [build_table(1, [])], "NextToken": "x"}])
    assert [subnet.route for subnet in selection.subnets] == [None, None]
    assert "a.json is truncated" in selection.list_notes()[0]


@pytest.mark.parametrize(
    ("target", "nodes", "mode"),
    [
        ({"NatGatewayId": "nat-0a"}, "private", "single"),
        ({"NatGatewayId": "nat-0a", "State": "blackhole"}, "private", "none"),
        ({"TransitGatewayId": "tgw-0a"}, "private", "external"),
        ({"GatewayId": "vgw-0a"}, "private", "external"),
        ({"GatewayId": "igw-0a"}, "public", "none"),
    ],
)
def test_egress_follows_the_main_route_table(target, nodes, mode):
    answers = select([PAIR, build_table(1, [], build_route(**target))]).build_answers()
    assert (answers["network.node_subnets"], answers["network.nat.mode"]) == (nodes, mode)


def test_connected_networks_keep_summary_routes_and_name_prefix_lists():
    routes = (
        *(build_route(c, TransitGatewayId="tgw-0a") for c in ("0.0.0.0/0", "10.0.0.0/8")),
        build_route("10.1.1.0/24", GatewayId="vpce-0f"),
        {"DestinationPrefixListId": "pl-0c", "TransitGatewayId": "tgw-0a"},
        {"DestinationPrefixListId": "pl-053", "GatewayId": "vpce-053"},
    )
    selection = select([VPCS, PAIR, build_table(1, [], *routes)])
    assert selection.vpc.routed_cidrs == ("10.0.0.0/8",)
    lists, default, endpoint = selection.list_notes()
    assert "assumed to be for S3" in endpoint
    assert "not read: pl-0c." in lists
    assert "default route to tgw-0a" in default


UNSUITABLE = {
    "transit gateway": build_subnet(3, "c", "10.1.2.0/24", "TGWAttachC"),
    "too small": build_subnet(3, "c", "10.1.2.0/28"),
    "database": build_subnet(3, "c", "10.1.2.0/24", "prod_rds_1c"),
    "firewall": build_subnet(3, "c", "10.1.2.0/24", "Firewall C"),
    "full": build_subnet(3, "c", "10.1.2.0/24", AvailableIpAddressCount=0),
    "Local Zone": build_subnet(3, "-bos-1a", "10.1.2.0/24"),
    "Outpost": build_subnet(3, "c", "10.1.2.0/24", OutpostArn="arn:aws:outposts:x"),
    "IPv6 only": build_subnet(3, "c", "10.1.2.0/24", CidrBlock=None, Ipv6Native=True),
    "no EKS in use1-az3": build_subnet(3, "e", "10.1.2.0/24"),
}


@pytest.mark.parametrize("reason", UNSUITABLE)
def test_an_unsuitable_subnet_is_not_preselected(reason):
    selection = select([PAIR, UNSUITABLE[reason]])
    (left,) = set(selection.vpc.subnets) - set(selection.subnets)
    assert (left.id, explain_unsuitable(left, bundled())) == (subnet_id(3), reason)


def test_a_word_of_every_name_reserves_no_subnet():
    assert select(TEXT.replace("shop", "data")).build_answers() == select(TEXT).build_answers()


def test_default_subnets_show_the_cidr_of_the_default_vpc():
    selection = select([build_subnet(1, "a", "172.31.16.0/20", DefaultForAz=True)])
    assert selection.build_answers()["network.vpc_cidr"] == "172.31.0.0/16"


def test_more_free_addresses_than_the_cidr_holds_are_unknown():
    assert select([PAIR[0] | {"AvailableIpAddressCount": 4091}]).subnets[0].free_ips is None


def tag_subnets(subnets, **roles):
    tags = [{"Key": f"kubernetes.io/role/{role}", "Value": value} for role, value in roles.items()]
    return [subnet | {"Tags": tags} for subnet in subnets]


def test_node_subnets_with_the_discovery_tag_stay_node_subnets():
    others = [
        build_subnet(3, "a", "10.1.2.0/24", "db"),
        build_subnet(4, "a", "10.1.3.0/24", "public"),
    ]
    selection = select([*tag_subnets(PAIR, cni="1", **{"internal-elb": "1"}), *others])
    assert [subnet.id for subnet in selection.node_subnets] == [subnet_id(1), subnet_id(2)]


def test_pod_subnets_of_another_export_are_not_preselected():
    pods = [build_subnet(3, "a", "100.64.0.0/18"), build_subnet(4, "b", "100.64.64.0/18")]
    assert "network.pod_subnets" in select([*PAIR, *pods]).build_answers()
    assert (
        "network.pod_subnets"
        not in select([*PAIR, *tag_subnets(pods, pod="other")]).build_answers()
    )


def test_a_running_cluster_cannot_move_to_a_vpc_with_another_cidr():
    running = build_design(
        {"origin.exists": True, "placement": {"region": "us-east-1", "zones": ["us-east-1a"]}}
    )
    with pytest.raises(AdvisorError, match="Cannot move an existing cluster"):
        move_into_vpc(running, select(TEXT).build_answers(), None)
