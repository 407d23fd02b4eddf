"""Load a Terraform plan, state or configuration as a document for one cluster.

Only the values that describe the cluster are kept, because plans contain secrets in plain text.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any, Final, NoReturn

from advisor.formats.aws import resource_types
from advisor.formats.aws.evidence import Evidence
from advisor.formats.aws.network_record import (
    RECORD_ADDRESS,
    NetworkRecord,
    parse_network_record,
)
from advisor.formats.aws.reading.controllers import CONTROLLER_ACTIONS
from advisor.formats.aws.values import ResourceReference
from advisor.formats.eks_module_use import EksModuleUse
from advisor.formats.import_result import Diagnostic, FilePosition
from advisor.formats.importing.billable_resources import BILLABLE_TYPES
from advisor.formats.input_files import InputFile, Role
from advisor.formats.objects.fields import get_mappings
from advisor.formats.objects.inventory import Inventory, Unread
from advisor.formats.terraform import redact_unexpected_errors
from advisor.formats.terraform.reading.account import add_account_evidence
from advisor.formats.terraform.reading.gaps import (
    describe_syntax_error,
    iter_encrypted_files,
    iter_gaps,
)
from advisor.formats.terraform.reading.kubernetes_objects import (
    OBJECT_TYPE_PREFIXES,
    read_terraform_objects,
)
from advisor.formats.terraform.reading.module_objects import add_module_objects
from advisor.formats.terraform.reading.module_use import find_eks_module_use
from advisor.formats.terraform.reading.network_connections import has_custom_dns
from advisor.formats.terraform.reading.node_selection_tags import add_selection_tags
from advisor.formats.terraform.reading.ownership import (
    find_cluster_addresses,
    select_cluster_resources,
)
from advisor.formats.terraform.reading.plan_checks import (
    PLAN_COMMAND,
    SYNTAX,
    list_resource_changes,
)
from advisor.formats.terraform.reading.plan_json import (
    is_partial_plan,
    list_instances,
    list_prior_instances,
    list_unplanned_blocks,
    parse_plan_json,
)
from advisor.formats.terraform.reading.planned_policies import add_planned_policies
from advisor.formats.terraform.reading.provider_targets import ProviderTarget
from advisor.formats.terraform.reading.to_resources import (
    LOAD_BALANCER_TYPES,
    MAIN_ROUTE_TABLE_TYPES,
    ResourceConverter,
    to_terraform_location,
)
from advisor.formats.terraform.reading.unknown_fields import (
    COUNT,
    EXTERNAL,
    FIELDS_BY_ARGUMENT,
    SOFTWARE,
    Uncertainty,
)
from advisor.formats.terraform.reading.volume_keys import list_volume_keys
from advisor.formats.terraform.references import (
    ReferenceResolver,
    TerraformResourceInstance,
    Tree,
    UnknownArgument,
    split_address,
)
from advisor.formats.yaml.documents import ParsedDocuments, SourceText
from advisor.model.parse import raise_document_error
from advisor.model.text import printable
from advisor.model.vocabulary import Tool

if TYPE_CHECKING:
    from advisor.formats.terraform.hcl.values import SourceRanges

_OMITTED_IF_UNCERTAIN: Final = frozenset(
    {"aws_eks_node_group", "aws_autoscaling_group", "aws_eks_fargate_profile", "aws_nat_gateway",
     "aws_eks_capability", "aws_vpc_endpoint", "aws_flow_log", "aws_subnet"}
)  # fmt: skip
"""Resources that are left out if they may not exist, because they would add costs or AZs."""
_CONDITIONAL_IF_UNCERTAIN: Final = frozenset(
    {"aws_eks_access_entry", "aws_eks_addon", "aws_eks_pod_identity_association", "helm_release",
     "aws_iam_policy", "aws_iam_role_policy", "aws_cloudwatch_log_group"}
)  # fmt: skip
"""Resources whose settings are not checked if they may not exist."""
_CLUSTER_INPUT: Final = re.compile(r"\b(?:eks_)?cluster_(?:name|id)\b")
_NODE_GROUP_INPUT: Final = re.compile(r"instance_type|desired_|node_groups")
"""Arguments which suggest that a module that cannot be read adds nodes to a cluster."""
_WHOLE_CONFIGURATION_LABEL: Final = "entire configuration"
"""The location label of a finding that is not about a single resource."""
_ZONE: Final = re.compile(r"([a-z]{2,4}(?:-[a-z]+)+-[0-9])[a-z]")
_REGION: Final = re.compile(r"[a-z]{2,4}(?:-[a-z]+)+-[0-9]")


@dataclass(frozen=True, slots=True)
class TerraformDocuments(ParsedDocuments):
    """The resources parsed from a plan, a state or configuration files."""

    lines: SourceRanges = field(default_factory=dict)
    """Source positions by resource address and argument path, if .tf files are available."""
    objects: Inventory | None = None
    eks_module: EksModuleUse | None = None

    def get_eks_module(self) -> EksModuleUse | None:
        """Return the call of the EKS module that creates the cluster, if there is one."""
        return self.eks_module

    def read_objects(self) -> Inventory | None:
        """Return what the resources apply to the cluster."""
        return self.objects

    def where(self, place: Sequence[str | int]) -> FilePosition:
        """Return the line that sets the value at ``place``, or else its resource address."""
        for length in range(len(place), 0, -1):
            spot = self.lines.get(tuple(place[1:length]))
            if spot is not None:
                return FilePosition(spot.line, spot.column, spot.file)
        if len(place) > 1:
            return FilePosition(1, 1, self.name, "" if self.lines else str(place[1]))
        return FilePosition(1, 1, self.name, _WHOLE_CONFIGURATION_LABEL)


def parse_terraform_files(
    files: Sequence[InputFile], name: str, cluster: str = ""
) -> ParsedDocuments:
    """Parse one cluster from Terraform files. ``cluster`` selects it by address.

    Raises:
        DocumentError: the files are invalid, have no cluster, or have several and none is selected.
    """
    with redact_unexpected_errors():
        return _parse_plan_or_configuration(files, name, cluster)


def _parse_plan_or_configuration(
    files: Sequence[InputFile], name: str, cluster: str
) -> ParsedDocuments:
    tree, sources = split_plan_from_sources(files)
    if tree is not None and not sources:
        return _build_cluster_document(tree, files[0].name, cluster)
    # Import the HCL parser only when there are .tf files.
    from advisor.formats.terraform.reading.static_plan import (
        build_static_plan,
        find_first_syntax_error,
    )

    configured, lines = build_static_plan(sources)
    if tree is None and not find_cluster_addresses(list_instances(configured).values()):
        _raise_no_cluster_error(sources, name, configured)
    resources = _build_cluster_document(tree or configured, name, cluster, lines, sources)
    resources.documents[0]["gaps"] += iter_encrypted_files(sources)
    if (spot := find_first_syntax_error(sources)) is not None:
        lines[SYNTAX,] = spot
        resources.documents[0]["broken"] = True
        resources.documents[0]["gaps"].append(describe_syntax_error(spot.file, spot.line))
    return resources


def split_plan_from_sources(files: Sequence[InputFile]) -> tuple[Tree | None, Sequence[InputFile]]:
    """Return the parsed plan or state, if there is one, and the remaining files."""
    for file in files:
        # Callers that pass plain bytes assign no role, so a lone file may be a plan too.
        if (file.role is Role.PLAN or len(files) == 1) and (tree := parse_plan_json(file)):
            return tree, [each for each in files if each is not file]
    return None, files


def list_cluster_addresses(files: Sequence[InputFile]) -> tuple[str, ...]:
    """Return the addresses of the clusters in Terraform files, or nothing for other files."""
    with redact_unexpected_errors():
        tree, sources = split_plan_from_sources(files)
        if tree is None:
            from advisor.formats.terraform.reading.static_plan import build_static_plan

            tree, _ = build_static_plan(sources)
        return tuple(find_cluster_addresses(_list_checked_instances(tree).values()))


def _raise_no_cluster_error(files: Sequence[InputFile], name: str, tree: Tree) -> NoReturn:
    """Raise an error that explains why the files contain no cluster and what to do."""
    if not any(each.data.strip() for each in files):
        raise_document_error(
            name, "the file is empty", "Create a plan and check plan.json instead: " + PLAN_COMMAND
        )
    from advisor.formats.terraform.reading.static_plan import find_first_syntax_error

    if (spot := find_first_syntax_error(files)) is not None:
        mark = FilePosition(spot.line, spot.column, spot.file)
        raise_document_error(
            spot.file, "invalid HCL syntax", "Run terraform validate for details.", mark
        )
    if disabled := tree["disabled_clusters"]:
        reasons = printable("; ".join(gap.reason for gap in disabled), 1_000)
        remedies = printable(" ".join(dict.fromkeys(gap.remedy for gap in disabled)), 1_000)
        raise_document_error(name, reasons, remedies)
    unread = tree["unread_modules"]
    missing = f" (not downloaded: {printable(', '.join(unread), 300)})" if unread else ""
    if files[0].role is Role.TERRAGRUNT:
        raise_document_error(
            name,
            f"this Terragrunt unit creates no cluster{missing}",
            "Specify the unit that creates the cluster, or a folder above it. If a module is not "
            "downloaded, run terragrunt init first.",
        )
    raise_document_error(
        name,
        "no cluster found: the files contain no aws_eks_cluster resource and no known module "
        f"that creates one{missing}",
        f"Run terraform init and specify the root module folder. Alternatively, create a plan and "
        f"specify plan.json: {PLAN_COMMAND}",
    )


# Selecting one cluster


def _list_checked_instances(tree: Tree) -> dict[str, TerraformResourceInstance]:
    """Return the planned instances, or the existing ones if the plan deletes every cluster."""
    planned = list_instances(tree)
    if find_cluster_addresses(planned.values()):
        return planned
    prior = list_prior_instances(tree)
    return prior if find_cluster_addresses(prior.values()) else planned


def _classify_input(tree: Tree) -> str:
    if "files" in tree:
        return "files"
    return "plan" if "planned_values" in tree else "state"


def _build_cluster_document(
    tree: Tree,
    name: str,
    wanted: str,
    lines: SourceRanges | None = None,
    sources: Sequence[InputFile] = (),
) -> ParsedDocuments:
    instances = _list_checked_instances(tree)
    known = find_cluster_addresses(instances.values())
    address = _select_cluster_address(known, name, wanted, empty=not instances)
    references = ReferenceResolver(instances, tree.get("configuration"))
    instances = add_planned_policies(instances, references)
    kept = [instances[each] for each in select_cluster_resources(instances, references, address)]
    kept = _drop_subnets_of_other_regions(kept, instances[address])
    certain = [
        e.address for e in kept if not (e.count_depends_on and e.kind in _OMITTED_IF_UNCERTAIN)
    ]
    is_partial = is_partial_plan(tree)
    region = _infer_region(tree, kept, address)
    stated_region = instances[address].values.get("region")
    uncertain = list(_list_unknown_counts(kept, tree))
    if is_partial:
        uncertain += _list_unplanned(tree)
    uncertain += _list_external_oidc_providers(kept)
    # Without a provider block, the Region comes from the environment and only AZ names are assumed.
    if not region and isinstance(stated_region, UnknownArgument) and stated_region.has_variable:
        uncertain.append(Uncertainty(address, "aws_eks_cluster", "region", stated_region))
    resources = ResourceConverter(instances, references).resources(certain)
    _add_unknown_conditions(resources, kept, instances[address])
    billable = (
        instance.address
        for instance in instances.values()
        if instance.managed
        and instance.kind in BILLABLE_TYPES
        and instance.address not in resources
    )
    kind = _classify_input(tree)
    incomplete = _list_incomplete_types(tree, instances, address, uncertain)
    # Without the provider's Region, the value of aws_partition is assumed.
    knows_partition = kind != "files" or isinstance(stated_region, str)
    document: Tree = {
        "terraform": kind,
        "Resources": resources,
        "evidence": replace(
            _build_evidence(kind, region, incomplete, instances),
            knows_partition=knows_partition,
            network_record=_find_network_record(instances),
        ),
        "changes": list_resource_changes(tree, {each.address for each in kept}),
        "uncertain": uncertain,
        "region_depends_on": getattr(stated_region, "depends_on", ()),
        "partial": is_partial,
        "assumed_zones": tree.get("assumed_zones", []),
        "unread_modules": tree.get("unread_modules", []),
        "module_findings": _select_module_findings(
            tree, kept, instances if len(known) == 1 else ()
        ),
        "workspace": tree.get("workspace", ""),
        "gaps": list(iter_gaps(tree, billable)),
        "program": tree.get("program", "terraform"),
    }
    if len(known) == 1:
        document["before"] = _build_prior_state_document(tree, address, region)
    if lines and (address,) in lines:
        lines[()] = lines[address,]  # the fallback position for findings without a line
    text = SourceText(name, "", (1,), ())
    own, undecided = _split_objects_by_cluster(
        instances, address, known, tree.get("provider_targets", {})
    )
    objects = read_terraform_objects(own, name, lines or {}, sources)
    objects = add_selection_tags(objects, own, tree.get("module_calls", {}), sources)
    if len(known) == 1:
        objects = add_module_objects(objects, tree.get("module_calls", {}), lines or {})
    objects = replace(objects, unread=(*objects.unread, *undecided))
    document["evidence"] = _add_pod_subnet_selectors(document["evidence"], objects)
    document["evidence"] = add_account_evidence(document["evidence"], tree, instances[address])
    volume_keys = list_volume_keys(objects, resources)
    document["evidence"] = replace(document["evidence"], volume_keys=volume_keys)
    module = find_eks_module_use(tree, address, kept)
    return TerraformDocuments(
        name, (text,), (document,), (), (), (), (), lines or {}, objects, module
    )


def _split_objects_by_cluster(
    instances: Mapping[str, TerraformResourceInstance],
    cluster: str,
    clusters: Sequence[str],
    targets: Mapping[str, ProviderTarget],
) -> tuple[list[TerraformResourceInstance], list[Unread]]:
    """Return the resources of a cluster, and the objects that could belong to any of several.

    An object's provider decides if it names a cluster. Otherwise, the nearest module does.
    """
    own, undecided = [], []
    for instance in instances.values():
        target = targets.get(instance.address, ProviderTarget())
        named = [each for each in clusters if f"{each}.".startswith(f"{target.address}.")] or [
            each
            for each in clusters
            if target.name and instances[each].values.get("name") == target.name
        ]
        if target.is_foreign or len(named) == 1:
            own += [instance] if named == [cluster] else []
            continue
        steps = split_address(instance.address)[0]
        by_depth = (
            [each for each in clusters if split_address(each)[0][:depth] == steps[:depth]]
            for depth in range(len(steps), -1, -1)
        )
        near = list(clusters) if len(clusters) == 1 else next(filter(None, by_depth))
        if near == [cluster]:
            own.append(instance)
        elif cluster in near and instance.kind.startswith(OBJECT_TYPE_PREFIXES):
            undecided.append(Unread(instance.address, "the module has several clusters"))
    return own, undecided


def read_root_objects(files: Sequence[InputFile], name: str) -> dict[str, Inventory]:
    """Return the objects of a root module that creates no cluster, by their cluster's name.

    The name is empty if the provider does not give it. Objects outside AWS are left out.

    Raises:
        DocumentError: the configuration cannot be evaluated.
    """
    from advisor.formats.terraform.reading.static_plan import build_static_plan

    with redact_unexpected_errors():
        tree, lines = build_static_plan([each for each in files if each.role is not Role.PLAN])
        targets: Mapping[str, ProviderTarget] = tree["provider_targets"]
        instances = list_instances(tree).values()
        clusters = {target.name for target in targets.values() if not target.is_foreign}
        if not targets or any(
            each.kind.startswith(OBJECT_TYPE_PREFIXES) and each.address not in targets
            for each in instances
        ):
            clusters.add("")

        def read_objects(cluster: str) -> Inventory:
            own = [
                each
                for each in instances
                if not each.kind.startswith(OBJECT_TYPE_PREFIXES)
                or targets.get(each.address, ProviderTarget())[1:] == (cluster, False)
            ]
            objects = read_terraform_objects(own, name, lines, files)
            return add_module_objects(objects, tree["module_calls"], lines)

        return {cluster: read_objects(cluster) for cluster in sorted(clusters)}


def _list_incomplete_types(
    tree: Tree,
    instances: Mapping[str, TerraformResourceInstance],
    cluster: str,
    uncertain: Sequence[Uncertainty],
) -> set[str]:
    """Return the resource types of which there may be more than were read."""
    incomplete: set[str] = set()
    # A load balancer that may not exist hides no software, route or subnet.
    counted = {each.kind for each in uncertain if each.argument == COUNT}
    if is_partial_plan(tree) or counted.difference(LOAD_BALANCER_TYPES):
        incomplete.update((*resource_types.SOFTWARE, resource_types.ROUTE, resource_types.SUBNET))
    if tree.get("unread_modules"):
        incomplete.update(
            (*resource_types.SOFTWARE, resource_types.ROUTE, *resource_types.POLICIES)
        )
    if any(map(_changes_main_route_table, instances.values())):
        incomplete.add(resource_types.ROUTE)
    # A plan does not show which group a new rule belongs to, but it does show that there is none.
    has_rules = any("security_group" in instance.kind for instance in instances.values())
    if ("files" not in tree and has_rules) or _has_additional_security_groups(instances[cluster]):
        incomplete.add(resource_types.INGRESS_RULE)
    return incomplete


def _build_evidence(
    kind: str,
    region: str,
    incomplete_types: Iterable[str],
    instances: Mapping[str, TerraformResourceInstance],
) -> Evidence:
    return Evidence(
        Tool.TERRAFORM,
        region,
        frozenset(incomplete_types),
        is_deployed=kind == "state",
        has_exact_references=kind != "plan",
        has_custom_dns=has_custom_dns(instances.values()),
        locate=to_terraform_location,
    )


def _find_network_record(
    instances: Mapping[str, TerraformResourceInstance],
) -> NetworkRecord | None:
    if (instance := instances.get(RECORD_ADDRESS)) is None:
        return None
    return parse_network_record(instance.values.get("input"), (0, RECORD_ADDRESS))


def _add_pod_subnet_selectors(evidence: Evidence, inventory: Inventory) -> Evidence:
    configs = [config for config in inventory.objects if config.kind == "ENIConfig"]
    specs = [node_class.spec for node_class in inventory.objects if node_class.kind == "NodeClass"]
    return replace(
        evidence,
        eni_config_subnets=tuple(config.get_text("spec", "subnet") for config in configs),
        pod_subnet_terms=tuple(
            term for spec in specs for term in get_mappings(spec, "podSubnetSelectorTerms")
        ),
    )


def _has_additional_security_groups(cluster: TerraformResourceInstance) -> bool:
    blocks = cluster.values.get("vpc_config")
    config = blocks[0] if isinstance(blocks, list) and blocks else blocks
    return not isinstance(config, dict) or bool(config.get("security_group_ids"))


def _changes_main_route_table(instance: TerraformResourceInstance) -> bool:
    return instance.kind in MAIN_ROUTE_TABLE_TYPES and bool(
        instance.values.get("route") or instance.kind == "aws_main_route_table_association"
    )


def _add_unknown_conditions(
    resources: Tree, kept: Sequence[TerraformResourceInstance], cluster: TerraformResourceInstance
) -> None:
    """Mark the resources that may be missing even if the cluster exists."""
    for each in kept:
        causes = tuple(e for e in each.count_depends_on if e not in cluster.count_depends_on)
        is_conditional = each.kind in _CONDITIONAL_IF_UNCERTAIN or each.kind in LOAD_BALANCER_TYPES
        if causes and is_conditional and each.address in resources:
            resources[each.address]["Condition"] = UnknownArgument.describe("the count", causes)


def _select_module_findings(
    tree: Tree, kept: Sequence[TerraformResourceInstance], addresses: Collection[object]
) -> list[Diagnostic]:
    """Return the findings about ``addresses`` and the calls that create ``kept`` resources."""
    modules = {
        "".join(f"module.{name}{key}." for name, key in steps[: i + 1])
        for steps in {split_address(each.address)[0] for each in kept}
        for i in range(len(steps))
    }
    selected = [
        each
        for each in tree.get("module_findings", ())
        if f"{each.place[1]}." in modules
        or each.place[1] in addresses
        or (addresses and str(each.place[1]).startswith("provider."))
    ]
    # One invalid call fails the whole root module, and so each of its clusters.
    return [*tree.get("invalid_calls", ()), *selected]


def _drop_subnets_of_other_regions(
    kept: list[TerraformResourceInstance], cluster: TerraformResourceInstance
) -> list[TerraformResourceInstance]:
    """Leave out subnets in another Region, unless the cluster may refer to them."""
    region, config = cluster.values.get("region"), cluster.values.get("vpc_config")
    config = config[0] if isinstance(config, list) and config else config
    subnets = config.get("subnet_ids") if isinstance(config, dict) else None
    refers = isinstance(subnets, list) and any(isinstance(e, ResourceReference) for e in subnets)
    if refers or not isinstance(region, str):
        return kept
    zones = (_ZONE.fullmatch(str(each.values.get("availability_zone"))) for each in kept)
    return [each for each, zone in zip(kept, zones, strict=True) if not zone or zone[1] == region]


def _list_unknown_counts(
    kept: Sequence[TerraformResourceInstance], tree: Tree
) -> Iterator[Uncertainty]:
    """Yield the resources that may not exist, and the unread modules that may add node groups."""
    for each in kept:
        if each.count_depends_on:
            cause = UnknownArgument.describe(f"the number of {each.kind}", each.count_depends_on)
            yield Uncertainty(each.address, each.kind, COUNT, cause)
            for name in _identify_software(each):
                yield Uncertainty(each.address, SOFTWARE, name, cause)
        elif isinstance(chart := each.values.get("chart"), UnknownArgument):
            for name in _list_mentioned_software(each.address):
                yield Uncertainty(each.address, SOFTWARE, name, chart)
    for address in tree.get("unread_modules", ()):
        call = tree["module_calls"].get(address, {})
        arguments = " ".join(call.get("values", ()))
        for name in _list_mentioned_software(f"{address} {call.get('source')} {arguments}"):
            cause = UnknownArgument.describe(f"whether {name} is installed", (address,))
            yield Uncertainty(address, SOFTWARE, name, cause)
        if _CLUSTER_INPUT.search(arguments) and _NODE_GROUP_INPUT.search(arguments):
            cause = UnknownArgument.describe("the number of node groups", (address,))
            yield Uncertainty(address, "aws_eks_node_group", COUNT, cause)


def _list_external_oidc_providers(kept: Sequence[TerraformResourceInstance]) -> list[Uncertainty]:
    """Return the OIDC providers that are looked up, unless the files also create one."""
    providers = [each for each in kept if each.kind == "aws_iam_openid_connect_provider"]
    if any(each.managed for each in providers):
        return []
    return [
        Uncertainty(e.address, e.kind, EXTERNAL, UnknownArgument.describe("IRSA", (e.address,)))
        for e in providers
    ]


def _identify_software(instance: TerraformResourceInstance) -> list[str]:
    """Return the chart of a Helm release, or the controllers that an IAM policy is for."""
    if instance.kind == "helm_release":
        chart = instance.values.get("chart")
        return _list_mentioned_software(chart if isinstance(chart, str) else instance.address)
    text = str(instance.values) if instance.kind.startswith("aws_iam_") else ""
    return [
        name
        for name, actions in CONTROLLER_ACTIONS.items()
        if all(each in text for each in actions) or f":{name}" in text
    ]


def _list_mentioned_software(text: str) -> list[str]:
    words = text.lower().replace("_", "-")
    return [name for name in FIELDS_BY_ARGUMENT[SOFTWARE] if name.removeprefix("aws-") in words]


def _list_unplanned(tree: Tree) -> Iterator[Uncertainty]:
    """Yield the resources that a partial plan declares but neither creates nor has in its state."""
    for each in list_unplanned_blocks(tree):
        cause = UnknownArgument.describe(each["address"], ("a complete plan",))
        yield Uncertainty(each["address"], str(each.get("type")), COUNT, cause)


def _build_prior_state_document(tree: Tree, cluster: str, region: str) -> Tree | None:
    """Return the document for the state before apply, or None for a new or unchanged cluster."""
    changes = [(each, each.get("change") or {}) for each in tree.get("resource_changes") or ()]
    if all(set(change.get("actions") or ()) <= {"no-op", "read"} for _, change in changes):
        return None
    instances = list_prior_instances(tree)
    if cluster not in instances:
        return None
    found = ResourceConverter(instances, ReferenceResolver(instances, None)).resources(instances)
    evidence = _build_evidence("state", region, (), instances)
    return {"terraform": "state", "Resources": found, "evidence": evidence, "changes": []}


def _select_cluster_address(known: Sequence[str], name: str, wanted: str, *, empty: bool) -> str:
    if wanted and wanted not in known:
        listed = ", ".join(known) or "none"
        raise_document_error(
            name, f'cluster "{printable(wanted)}" not found', f"Available clusters: {listed}."
        )
    if len(known) > 1 and not wanted:
        raise_document_error(
            name,
            f"found {len(known)} clusters: {', '.join(known)}",
            "The check command evaluates all of them. For other commands, select one: "
            f"k8s-advisor import {printable(name)} --cluster '{known[0]}'",
        )
    if not known:
        raise_document_error(
            name,
            "no resources found" if empty else "no aws_eks_cluster resource found",
            "Use the root module that creates the cluster, or import the running cluster: "
            "k8s-advisor import --live eks:NAME --region REGION",
        )
    return wanted or known[0]


def _infer_region(tree: Tree, kept: Sequence[TerraformResourceInstance], address: str) -> str:
    """Infer the region from the cluster, its subnets' AZs or the provider; "" if it is unknown."""
    stated = (str(each.values.get("availability_zone")) for each in kept)
    zones = (zone for zone in stated if zone not in tree.get("assumed_zones", ()))
    found = Counter(match[1] for zone in zones if (match := _ZONE.fullmatch(zone)))
    cluster = next(each for each in kept if each.address == address)
    arn = str(cluster.values.get("arn") or "").split(":")
    known = (
        *(region for region, _ in found.most_common(1)),
        cluster.values.get("region"),
        *_list_provider_regions(tree, address),
        *arn[3:4],
    )
    return next((each for each in known if isinstance(each, str) and _REGION.fullmatch(each)), "")


def _list_provider_regions(tree: Tree, cluster: str) -> Iterator[Any]:
    """Yield the region of the cluster's provider, if it is a literal or a root module variable."""
    configuration = tree.get("configuration") or {}
    block = ReferenceResolver({}, configuration).get_resource_block(cluster)
    key = block.get("provider_config_key") or "aws"
    providers = configuration.get("provider_config") or {}
    # Before Terraform 1.2, a key in a module has a prefix even if the provider is inherited.
    provider = providers.get(key) or providers.get(key.rpartition(":")[2]) or {}
    region = (provider.get("expressions") or {}).get("region") or {}
    yield region.get("constant_value")
    for name in region.get("references") or ():
        if name.startswith("var."):
            yield ((tree.get("variables") or {}).get(name.removeprefix("var.")) or {}).get("value")
