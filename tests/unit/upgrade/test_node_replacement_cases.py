"""The upgrade steps that drain, terminate or delete nodes, and what comes before them."""

import re
from decimal import Decimal

from advisor.availability import Parameters
from advisor.catalog import bundled
from advisor.upgrade import plan_upgrade
from advisor.upgrade.commands import Host
from advisor.upgrade.tools.base import Deployment, StepChange
from advisor.upgrade.tools.eksctl import EksctlUpgrade
from advisor.upgrade.tools.self_managed_stack import SelfManagedStackUpgrade
from tests.support.dates import TODAY
from tests.support.eksctl_changes import group, list_calls
from tests.support.tables import EKSCTL, KUBEADM_STACK, build_design, named_cases


def list_commands(tool, changes, before, after):
    """Return the commands that take a cluster from 1.34 to 1.35, and its file to ``after``."""
    design, catalog = build_design(changes | {"kubernetes.version": "1.34"}), bundled()
    today, cost = TODAY, Decimal(100)
    *_, step = plan_upgrade(design, (), catalog, today, "1.35", cost, Parameters.bundled()).steps
    upgrade = tool(Deployment(design, catalog, "shop", "1.34", "1.35", [before], has_files=True))
    return list(upgrade.build_commands(StepChange(step, [before], [after], {"step.yaml": ""})))


def test_eksctl_deletes_only_a_self_managed_group_and_only_after_its_successor_is_ready():
    before, after = (
        {"kind": "ClusterConfig", "managedNodeGroups": [group()], "nodeGroups": [group(name)]}
        for name in ("jobs", "jobs-1-35")
    )
    lines = [each.line for each in list_commands(EksctlUpgrade, EKSCTL, before, after)]
    assert [call for call in list_calls(lines) if call.endswith(("cluster", "nodegroup"))] == [
        "eksctl upgrade cluster",  # a preview
        "eksctl upgrade cluster",
        "eksctl upgrade nodegroup",
        "eksctl create nodegroup",
        "eksctl scale nodegroup",
        "eksctl delete nodegroup",
    ]
    wait = lines.index('wait_for_nodes alpha.eksctl.io/nodegroup-name=jobs-1-35 "$needed"')
    assert re.findall(r"delete nodegroup .* --name (\S+)", lines[wait + 1]) == ["jobs"]


WORKER = [(Host.EACH_WORKER, "kubectl drain"), (Host.EACH_WORKER, "terminate-instance")]


@named_cases(
    "topology, steps",
    {
        "stacked etcd is upgraded in place": ("stacked", WORKER),
        "external etcd goes before the workers": (
            "dedicated",
            [(Host.EACH_ETCD_INSTANCE, "terminate-instance"), *WORKER],
        ),
    },
)
def test_a_self_managed_stack_terminates_instances_only_after_its_update(topology, steps):
    template, changes = {"Resources": {}}, KUBEADM_STACK | {"etcd.topology": topology}
    commands = list_commands(SelfManagedStackUpgrade, changes, template, template)
    pattern = re.compile("execute-change-set|^kubectl drain|terminate-instance")
    update, *found = [(c.where, match[0]) for c in commands if (match := pattern.search(c.line))]
    assert (update[1], found) == ("execute-change-set", steps)
