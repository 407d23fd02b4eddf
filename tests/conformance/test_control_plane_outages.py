"""The outcomes of control plane failures, against real etcd and API servers.

The exported template says which instances a failure takes, and the design says what to expect.
``-rP`` shows every verdict.
"""

from contextlib import closing
from itertools import combinations
from typing import NamedTuple

import pytest
import yaml

from advisor import presets
from advisor.catalog import bundled
from advisor.formats.writing import export
from advisor.model.paths import replace
from advisor.scenarios import Outcome, ScenarioId, evaluate_scenarios
from advisor.scenarios.failure_tolerance import measure_tolerance
from tests.support.stack_nodes.account import Account
from tests.support.stack_nodes.outages import Instance, Outages, list_instances

pytestmark = [
    pytest.mark.conformance,
    pytest.mark.long,
    pytest.mark.needs("go", "kubeadm", "kube-apiserver", "ip", "unshare"),
]

COMMON = {
    "provisioner.tool": "cloudformation",
    "provisioner.version": None,
    "kubernetes.version": "1.34",  # the version of the real kubeadm
    "etcd.clusters": [{"name": "main"}],
}
TOPOLOGIES = {
    "1-node": {"control_plane.count": 1, "etcd.members": 1},
    "3-stacked-1-az": {"control_plane.zones": ["eu-central-1a"]},
    "3-stacked-2-azs": {"control_plane.zones": ["eu-central-1a", "eu-central-1b"]},
    "3-stacked-3-azs": {},
    "5-stacked": {"control_plane.count": 5, "etcd.members": 5},
    "3-external": {"etcd.topology": "dedicated", "etcd.members": 3},
    "5-external": {"etcd.topology": "dedicated", "etcd.members": 5},
}


class Failure(NamedTuple):
    components: tuple[str, ...]
    """The arguments of ``whatif --fail``."""
    instances: tuple[Instance, ...]
    scenario: ScenarioId | None = None
    """The column of the option tables that includes this failure."""
    cut_off: bool = False

    def __str__(self):
        return f"{'cut off' if self.cut_off else 'stop'} {' '.join(self.components)}"


def list_instance_failures(instances):
    """Return one instance of each role, one pair of each kind, and three of five members."""
    kinds = {}
    for chosen in (*combinations(instances, 1), *combinations(instances, 2)):
        roles, zones = tuple(each.role for each in chosen), {each.zone for each in chosen}
        kinds.setdefault((roles, len(zones)), chosen)
    selections = list(kinds.values())
    members = [each for each in instances if each.role == instances[-1].role]
    if len(members) == 5:  # they survive all the rest, which alone would prove no limit
        selections.append(tuple(members[:3]))
    return [
        Failure(
            tuple(each.component for each in chosen),
            chosen,
            ScenarioId.CONTROL_PLANE_NODE if len(chosen) == 1 else None,
        )
        for chosen in selections
    ]


def list_zone_failures(instances, zones):
    """Return an outage of each AZ, and a cut for one of the AZs that hold the same roles."""
    outages, cuts = [], {}
    for zone in zones:
        inside = tuple(each for each in instances if each.zone == zone)
        outages.append(Failure((f"zone:{zone}",), inside, ScenarioId.ZONE))
        if inside:  # to the model, an AZ that cannot be reached is down
            roles = tuple(each.role for each in inside)
            cuts.setdefault(roles, outages[-1]._replace(cut_off=True))
    return [*outages, *cuts.values()]


def observe_outcomes(account, failures):
    """Boot the cluster, and return what each failure does to its API."""
    account.boot_members()
    outages, trials, outcomes = Outages(account), {}, {}
    for failure in failures:
        groups = frozenset(each.group for each in failure.instances)
        trial = (groups, failure.cut_off)
        if trial not in trials:  # an AZ can hold exactly the instances of an earlier failure
            trials[trial] = outages.accepts_writes(groups, cut_off=failure.cut_off)
        outcomes[failure] = Outcome.UNAFFECTED if trials[trial] else Outcome.DOWN
    return outcomes


@pytest.mark.parametrize("topology", TOPOLOGIES)
def test_api_takes_writes_exactly_when_the_model_says_it_survives(topology, tmp_path):
    design = replace(presets.load("ha-kops"), COMMON | TOPOLOGIES[topology])
    tree = yaml.load(export("cloudformation", design, bundled()).text, yaml.CSafeLoader)
    scenarios, instances = evaluate_scenarios(design, bundled()), list_instances(tree)
    planned = scenarios.cluster.control_plane
    assert sorted((each.component, each.zone) for each in instances) == sorted(
        (*planned.api_servers, *planned.etcd_hosts)
    )

    failures = list_instance_failures(instances)
    failures += list_zone_failures(instances, design.placement.zones)
    expected = {each: scenarios.assess(each.components).api.outcome for each in failures}
    with closing(Account(tmp_path, tree)) as account:
        observed = observe_outcomes(account, failures)
    for failure in failures:
        print(f"{failure}: model {expected[failure]}, real {observed[failure]}")  # noqa: T201
    assert [str(each) for each in failures if observed[each] is not expected[each]] == []

    tolerance = measure_tolerance(scenarios.cluster)
    servers, hosts = {s.name for s in planned.api_servers}, {m.host for m in planned.members}
    for names, limit in ((servers, tolerance.nodes), (hosts, tolerance.members)):
        for failure in (each for each in failures if names.issuperset(each.components)):
            survives = observed[failure] is Outcome.UNAFFECTED
            assert survives == (len(failure.components) <= limit.failures), failure

    # The wizard and the option tables show the worst case of a scenario.
    for scenario in (ScenarioId.CONTROL_PLANE_NODE, ScenarioId.ZONE):
        outcomes = [observed[each] for each in failures if each.scenario is scenario]
        worst = max(outcomes, key=lambda outcome: outcome.rank)
        assert scenarios[scenario].api.outcome is worst
