"""A sibling keeps the company's answers and the platform, and nothing that names its original."""

from __future__ import annotations

from functools import cache
from itertools import combinations

import pytest

from advisor import presets
from advisor.compare import compare, sum_environments
from advisor.model import paths
from advisor.model.derived_fields import is_field, list_given_fields, record_given_fields
from advisor.model.design import Design
from advisor.model.documents.document import read_design, write_design
from advisor.model.imported.assumed_fields import find_covering_path
from advisor.model.queries.siblings import are_environments, are_siblings
from advisor.model.values.cidrs import find_overlap
from advisor.model.vocabulary import Environment
from advisor.plan.addresses.cluster_cidrs import resolve_pod_cidr, resolve_service_cidr
from advisor.plan.network.pod_subnets import list_vpc_cidrs
from advisor.recommend import choose_design
from advisor.recommend.answers.given import Given, read_given
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.derive import derive_design
from advisor.recommend.proposals import sibling_fields
from advisor.recommend.proposals.sibling import derive_sibling
from advisor.report.wording.siblings import describe_combined_cost
from advisor.sizing.group_roles import choose_smallest_sizes
from tests.unit.recommend.sessions import get_context

STAGING, DEVELOPMENT = Environment.STAGING, Environment.DEVELOPMENT
OWN_ANSWERS = {
    "account.id": "111122223333",
    "account.permissions_boundary": "arn:aws:iam::111122223333:policy/boundary",
    "identity.roles": [{"arn": "arn:aws:iam::111122223333:role/admins", "permissions": "admin"}],
    "security.kms_key": "arn:aws:kms:eu-central-1:111122223333:key/live",
    "load_balancing.domain": "live.example.org",
    "platform.backup_bucket": "live-backups",
    "provisioner.state_store": "s3://live-state",
    "identity.discovery_store": "s3://live-oidc",
    "control_plane.dns_zone": "live.example.org",
}
EXISTING_VPC = {
    "network.vpc_id": "vpc-0abc123",
    "network.vpc_cidr": "10.64.0.0/16",
    "network.nat.mode": "external",
    "network.flow_logs": False,
}


def get_derivation_context():
    context = get_context()
    return DerivationContext(context.evaluate, context.catalog, context.rules)


@cache
def derive_production(tool="terraform", pods=300):
    values = {"workload.pods": pods, "provisioner.tool": tool}
    given = Given(Design(name="shop"), frozenset(values), values)
    return derive_design(given, get_derivation_context()).design


def answer(design, values):
    return record_given_fields(paths.replace(design, values), {*list_given_fields(design), *values})


def derive(original, environment=STAGING, factor=0.5, others=()):
    name = f"shop-{environment}"
    return derive_sibling(original, name, environment, factor, others, get_derivation_context())


@cache
def derive_family(tool="terraform"):
    production = derive_production(tool)
    staging = derive(production)
    return production, staging, derive(production, DEVELOPMENT, 0.1, [staging])


def list_cidrs(design):
    catalog = get_context().catalog
    inner = (resolve_pod_cidr(design, catalog), resolve_service_cidr(design, catalog))
    return [*list_vpc_cidrs(design), *filter(None, inner)]


def test_the_lists_name_real_fields():
    lists = (value for name, value in vars(sibling_fields).items() if name.isupper())
    for path in (path for listed in lists for path in listed):
        paths.get(Design(name="shop"), path)  # raises for an unknown one
    assert all(map(is_field, sibling_fields.PLATFORM_AND_INGRESS))


@pytest.mark.slow(except_first=True)
@pytest.mark.long(except_first=True)
@pytest.mark.parametrize("tool", ["terraform", "kops", "eksctl"])
def test_siblings_share_the_platform_and_no_address(tool):
    production, staging, development = family = derive_family(tool)
    assert [design.workload.pods for design in family] == [300, 150, 30]
    assert [design.goals.environment for design in family] == list(Environment)
    for path in sibling_fields.PLATFORM_AND_INGRESS:
        assert len({paths.get(design, path) for design in family}) == 1, path
    for one, other in combinations(family, 2):
        assert not any(find_overlap(cidr, list_cidrs(other)) for cidr in list_cidrs(one))
    for design in (staging, development):
        assert not get_context().evaluate(design).findings.count("error")
        assert design.origin.sibling_of == production.name


def test_a_sibling_does_not_inherit_the_standby():
    standby = {"regions.mode": "warm-standby", "regions.additional": ["eu-west-1"]}
    assert derive(answer(derive_production(), standby)).regions.additional == ()


def test_a_sibling_is_an_ordinary_design_that_follows_from_its_answers():
    _, staging, _ = derive_family()
    assert read_design(write_design(staging), "staging") == staging
    given = read_given(staging, list_given_fields(staging))
    assert derive_design(given, get_derivation_context()).design == staging
    assert "workload.egress_gb_month" not in given.fields, "an estimate stays one"


def test_two_people_who_derive_one_sibling_each_get_separate_vpcs():
    production, staging, _ = derive_family()
    assert derive(production, DEVELOPMENT).network.vpc_cidr != staging.network.vpc_cidr


def test_the_company_s_answers_are_kept_and_the_cluster_s_are_not():
    kept = {
        "account.tags": {"team": "shop"},
        "security.pod_security": "restricted",
        "network.nat.mode": "external",
        "network.flow_logs": True,
    }
    goals = {"goals.monthly_budget_usd": 9000, "goals.availability_percent": 99.95}
    more = {"workload.egress_gb_month": 5000, "network.peer_cidrs": ["192.168.0.0/24"]}
    production = answer(derive_production(), OWN_ANSWERS | kept | goals | more)
    sibling = derive(production, DEVELOPMENT)
    assert {path: paths.get_plain(sibling, path) for path in kept} == kept
    text = write_design(sibling)
    assert "111122223333" not in text
    assert "live-" not in text
    assert "live." not in text
    assert (sibling.goals.monthly_budget_usd, sibling.goals.availability_percent) == (None, 99)
    assert sibling.workload.egress_gb_month == 2500
    assert sibling.network.api_client_cidrs == ("192.168.0.0/24",), "not the VPC of production"


def test_an_existing_vpc_leaves_nothing_behind():
    clients = {"network.api_client_cidrs": ["10.64.0.0/16", "192.168.0.0/24"]}
    network = derive(answer(derive_production(), EXISTING_VPC | clients)).network
    assert (network.vpc_id, network.vpc_cidr) == (None, "10.65.0.0/16")
    assert (network.nat.mode, network.flow_logs) == ("per-zone", True)
    assert network.api_client_cidrs == ("192.168.0.0/24",)


def test_development_does_not_pay_for_a_nat_gateway_in_each_az():
    production = answer(derive_production(), {"network.nat.mode": "per-zone"})
    assert derive(production, DEVELOPMENT).network.nat.mode == "single"


def test_the_vpc_leaves_its_usual_block_if_the_company_uses_that():
    production = answer(derive_production(), {"network.peer_cidrs": ["10.64.0.0/10"]})
    assert not find_overlap(derive(production).network.vpc_cidr, ["10.64.0.0/10", "10.0.0.0/16"])


def test_a_design_without_a_record_passes_on_its_choices_and_its_node_groups():
    changes = {"nodes.pools[0].labels": {"team": "a"}, "nodes.pools[0].purchase": "savings-plan-1y"}
    changes |= {"nodes.pools[0].zones": ["eu-central-1c"], "security.pod_security": "restricted"}
    sibling = derive(paths.replace(presets.load("eks-standard"), changes), DEVELOPMENT, 0.25)
    (pool,) = sibling.nodes.pools
    assert (pool.instance_types[0], pool.labels) == ("m6i.2xlarge", {"team": "a"})
    assert (pool.desired, pool.purchase, pool.zones) == (2, "on-demand", ())
    assert sibling.security.pod_security == "restricted"
    assert sibling.observability.log_retention_days == 7, "30 days was no choice of the user"


def test_what_an_import_only_assumes_is_not_passed_on():
    assumed = dict.fromkeys(["network.vpc_cidr", "security.pod_security", "workload.log_gb_month"])
    changes = {"security.pod_security": "none", "workload.log_gb_month": 9000}
    original = paths.replace(presets.load("eks-standard"), changes)
    sibling = derive(paths.replace(original, {"origin.assumed": assumed}))
    assert not any(
        find_covering_path(assumed, path) for path in sibling.origin.given if "vpc" not in path
    )
    assert "10.0.0.0/16" not in sibling.network.peer_cidrs


def test_comparing_siblings_adds_them_up_and_chooses_none():
    evaluations = [get_context().evaluate(design) for design in derive_family()]
    comparison = compare(evaluations, get_context().rules)
    total = sum(each.bill.total for each in evaluations)
    assert sum_environments(evaluations) == (total, total, False)
    assert f"cost ${total:,.2f}/month." in describe_combined_cost(sum_environments(evaluations))
    assert "side by side" in choose_design(evaluations).reason
    assert not comparison.transitions
    assert not comparison.one_way_doors
    assert "network.vpc_cidr" in {row.path for row in comparison.differences}


def test_a_sum_keeps_the_caveats_of_its_totals():
    _, staging, _ = derive_family()
    changes = {"nodes.pools[0].purchase": "savings-plan-1y", "storage.unknown_volume_type": "gp9"}
    changes["name"] = staging.origin.sibling_of
    production = paths.replace(presets.load("eks-standard"), changes)
    cost = sum_environments([get_context().evaluate(each) for each in (production, staging)])
    assert describe_combined_cost(cost).count("at least") == 2
    assert cost.without_commitments > cost.usd


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({}, (True, True)),
        ({"origin.sibling_of": None}, (True, False)),
        ({"name": "shop"}, (False, False)),
        ({"goals.environment": "production"}, (False, False)),
        ({"origin.assumed": {"goals": None}}, (False, False)),
    ],
)
def test_only_separate_clusters_for_other_environments_are_added_up(changes, expected):
    staging = {"name": "test", "goals.environment": "staging", "origin.sibling_of": "shop"}
    other = paths.replace(paths.replace(Design(name="shop"), staging), changes)
    designs = [Design(name="shop"), other]
    assert (are_environments(designs), are_siblings(designs)) == expected
    assert not are_environments(designs[:1])


@pytest.mark.parametrize(
    ("changes", "nodes"),
    [
        ({}, 3),
        ({"workload.applications[database].replicated": False}, 2),
        ({"workload.applications[database].zone_spread": False}, 2),
        ({"workload.applications[database].volume": "efs"}, 2),
    ],
)
def test_staging_has_a_node_for_each_replica_of_a_database(changes, nodes):
    staging = derive(paths.replace(presets.load("eks-standard"), changes))
    assert staging.nodes.pools[0].min == nodes
    assert changes or get_context().evaluate(staging).scenarios.required[0].met


def test_a_small_sibling_keeps_the_autoscaler_that_only_production_is_large_enough_for():
    production, _, development = derive_family()
    assert production.autoscaling.engine == development.autoscaling.engine == "karpenter"
    assert {"autoscaling.engine", "kubernetes.version", "network.cni"} <= {
        *development.origin.given
    }


def test_development_has_no_node_for_each_replica_of_a_database():
    design = paths.replace(presets.load("eks-standard"), {"goals.environment": "development"})
    changes = {"goals.survive_zone_loss": False, "goals.capacity_after_zone_loss": None}
    floors = choose_smallest_sizes(paths.replace(design, changes), get_context().catalog)
    assert floors == {"workers": 2}


def test_a_sibling_does_not_inherit_the_recovery_goals():
    goals = {"goals.rpo_minutes": 1_234, "goals.rto_minutes": 2_345}
    sibling = derive(answer(derive_production(), goals))
    assert [path for path, minutes in goals.items() if paths.get(sibling, path) == minutes] == []
