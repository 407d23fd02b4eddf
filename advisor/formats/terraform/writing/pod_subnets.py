"""Generate the pod subnets: in ``network.tf``, or for an existing VPC in a separate root module."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Final

from advisor.formats.aws.writing.network.network_step import ADDITIONS_TITLE
from advisor.formats.aws.writing.network.vpc import creates_vpc
from advisor.formats.aws.writing.pod_networking import (
    POD_CIDR_COMMENT,
    build_pod_subnet_tags,
    describe_vpc_additions,
    extends_existing_vpc,
    find_node_subnet,
    get_route_table_id,
)
from advisor.formats.exporting.bundle_model.description import NetworkStep
from advisor.formats.exporting.draft import ExportDraft, reserve_name
from advisor.formats.exporting.result import ExportFile
from advisor.formats.steps.calls import call_program
from advisor.formats.steps.lines import Command
from advisor.formats.steps.step import Consent, Prose
from advisor.formats.terraform.hcl.writer import (
    HclExpression,
    NestedBlock,
    TopLevelBlock,
    interpolated_string,
    quote_string,
    render_file,
    resource_block,
)
from advisor.formats.terraform.writing.settings import (
    PROVIDER,
    build_backend_template,
    build_settings_blocks,
)
from advisor.model.design import Design
from advisor.model.sections.infrastructure import PodSubnet
from advisor.model.vocabulary import SubnetRole
from advisor.plan.network.pod_subnets import get_added_pod_cidr, list_new_pod_subnets

NETWORK_MODULE: Final = "network"
_CIDR_ASSOCIATION: Final = "aws_vpc_ipv4_cidr_block_association"


def _key_pod_subnets(design: Design) -> dict[PodSubnet, str]:
    taken: set[str] = set()
    return {subnet: reserve_name(subnet.zone, taken) for subnet in list_new_pod_subnets(design)}


def _get_address(design: Design) -> str:
    return "aws_subnet.pods" if creates_vpc(design) else "data.aws_subnet.pods"


def refer_to_pod_subnet(design: Design, subnet: PodSubnet) -> HclExpression:
    """Return the ID of a new pod subnet, for the root module of the cluster."""
    key = quote_string(_key_pod_subnets(design)[subnet])
    return HclExpression(f"{_get_address(design)}[{key}].id")


def format_cidr_address(design: Design, cidr: str) -> str:
    """Return the address of the resource that associates a secondary CIDR with a new VPC."""
    name = "pods" if cidr == get_added_pod_cidr(design) else f"more[{quote_string(cidr)}]"
    return f"{_CIDR_ASSOCIATION}.{name}"


def build_pod_subnet_blocks(draft: ExportDraft, vpc: Any) -> Iterator[TopLevelBlock]:
    """Yield the blocks for the root module of the cluster, which also has all new route tables."""
    design = draft.design
    if not list_new_pod_subnets(design):
        return
    if creates_vpc(design):
        yield from _build_resources(draft, vpc)
    else:
        why = f"If no subnet is found, apply the root module in {NETWORK_MODULE}/ first."
        yield TopLevelBlock("data", ("aws_subnet", "pods"), _describe_subnets(design, vpc), why)
    tables = {}
    for subnet, key in _key_pod_subnets(design).items():
        nodes = find_node_subnet(design, subnet.zone)
        if nodes.id is None:
            is_public = nodes.role == SubnetRole.PUBLIC
            table = "public" if is_public else f"private[{quote_string(subnet.zone)}]"
            tables[key] = HclExpression(f"aws_route_table.{table}.id")
    if tables:
        yield _associate_route_tables(_get_address(design), tables)


def _describe_subnets(design: Design, vpc: Any) -> dict[str, Any]:
    keys = _key_pod_subnets(design)
    return {
        "for_each": {key: {"zone": s.zone, "cidr": s.cidr} for s, key in keys.items()},
        "vpc_id": vpc,
        "availability_zone": HclExpression("each.value.zone"),
        "cidr_block": HclExpression("each.value.cidr"),
    }


def _build_resources(draft: ExportDraft, vpc: Any) -> Iterator[TopLevelBlock]:
    design = draft.design
    associations = ["more"] if design.network.additional_vpc_cidrs and creates_vpc(design) else []
    if cidr := get_added_pod_cidr(design):
        why = draft.with_comment("", "network.pod_vpc_cidr", POD_CIDR_COMMENT)
        yield resource_block(_CIDR_ASSOCIATION, "pods", {"vpc_id": vpc, "cidr_block": cidr}, why)
        associations.append("pods")
    name = interpolated_string(f"{design.name}-pods-", HclExpression("each.key"))
    body = {
        **_describe_subnets(design, vpc),
        "tags": {"Name": name, **build_pod_subnet_tags(design)},
        "depends_on": [HclExpression(f"{_CIDR_ASSOCIATION}.{a}") for a in associations] or None,
    }
    yield resource_block("aws_subnet", "pods", body)


def _associate_route_tables(address: str, tables: Any) -> TopLevelBlock:
    body = {
        "for_each": tables,
        "subnet_id": HclExpression(f"{address}[each.key].id"),
        "route_table_id": HclExpression("each.value"),
    }
    why = "Pods use the route table of the nodes in their AZ."
    return resource_block("aws_route_table_association", "pods", body, why)


def build_additions_step(draft: ExportDraft) -> NetworkStep | None:
    """Build the step that adds the pod subnets to an existing VPC, if the design needs it."""
    design = draft.design
    if not extends_existing_vpc(design):
        return None
    about = f"Pod subnets of the cluster {design.name} (root module, applied before the cluster)"
    text = render_file(_build_root_module(draft), [f"{about}."])
    backend = build_backend_template(f"{NETWORK_MODULE}/")
    tofu = call_program("tofu", f"-chdir={NETWORK_MODULE}")
    return NetworkStep(
        ADDITIONS_TITLE,
        [ExportFile(f"{NETWORK_MODULE}/main.tf", text, about), backend],
        [
            *describe_vpc_additions(design, f"The root module in {NETWORK_MODULE}/"),
            f"This root module has a separate state. To share it, first edit {backend.name}.",
        ],
        [
            tofu.extend("init"),
            tofu.extend("plan", "-out=plan"),
            Prose("Review the plan, then apply it:", Consent.REVIEW),
            tofu.extend("apply", "plan"),
        ],
        [Command(tofu.extend("destroy").format())],
        tofu.extend("apply", "plan").format(),
    )


def _build_root_module(draft: ExportDraft) -> Iterator[TopLevelBlock]:
    design = draft.design
    yield from build_settings_blocks(draft, PROVIDER, tags=design.account.tags)
    vpc = design.network.vpc_id
    if vpc is None:
        first = next(subnet.id for subnet in design.network.subnets if subnet.id)
        yield TopLevelBlock("data", ("aws_subnet", "existing"), {"id": first})
        vpc = HclExpression("data.aws_subnet.existing.vpc_id")
    yield from _build_resources(draft, vpc)
    yield from _share_existing_route_tables(design)
    ids = HclExpression("{ for key, subnet in aws_subnet.pods : key => subnet.id }")
    yield TopLevelBlock("output", ("pod_subnet_ids",), {"value": ids})


def _share_existing_route_tables(design: Design) -> Iterator[TopLevelBlock]:
    node_subnets = {
        key: subnet_id
        for subnet, key in _key_pod_subnets(design).items()
        if (subnet_id := find_node_subnet(design, subnet.zone).id)
    }
    tables: Any = {key: get_route_table_id(design, s) for key, s in node_subnets.items()}
    if not all(tables.values()):
        match = NestedBlock(name="association.subnet-id", values=[HclExpression("each.value")])
        why = "Finds none for a node subnet that uses the main route table, as its pods then do."
        body = {"for_each": node_subnets, "filter": match}
        yield TopLevelBlock("data", ("aws_route_tables", "nodes"), body, why)
        tables = HclExpression(
            "{ for key, tables in data.aws_route_tables.nodes : key => one(tables.ids) "
            "if length(tables.ids) > 0 }"
        )
    if tables:
        yield _associate_route_tables("aws_subnet.pods", tables)
