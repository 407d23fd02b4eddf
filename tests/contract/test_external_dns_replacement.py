"""apply.sh removes the old external-dns before the new one needs its objects and association."""

import re

import pytest

from advisor.formats.aws.steps.external_dns import plan_dns_replacement
from advisor.formats.exporting.history import History
from advisor.model import paths
from tests.support.access_designs import EKS_TARGETS
from tests.support.applied_folders import AppliedFolder
from tests.support.fake_tools.helm import FakeHelm
from tests.support.field_edits import build_cluster

NAME = "external-dns"
ASSOCIATION = (NAME, NAME)
SETTINGS = {
    "add-on": {"load_balancing.ingress": "alb"},
    "release": {"load_balancing.ingress": "gateway-api-alb"},
    "none": {"load_balancing.dns": "manual"},
    "import": {"load_balancing.ingress": "alb", "origin.tool": "eksctl"},
}
CREATES_SUCCESSOR = re.compile(r"create (addon|podidentityassociation)|execute-change-set|^apply ")
REMOVAL = re.compile(r"uninstall|delete.(addon|pod)")
CONSENT = ["yes"] * 9


class DnsCluster:
    """A running cluster, which notes what is left of external-dns when its successor is created."""

    def __init__(self, root, target, installation):
        design = build_cluster("eks-standard", target, SETTINGS[installation])
        self.folder, self.helm = AppliedFolder(root, target, design), FakeHelm()
        self.folder.apply("--create")
        self.cluster = self.folder.account.cluster
        self.install(installation)
        self.obstacles = []
        tools = self.folder.toolbox.tools
        tools["helm"] = self.helm
        program = {"cloudformation": "aws", "terraform": "tofu"}.get(target, target)
        self._deploy, tools[program] = tools[program], self._watch

    def _watch(self, call):
        if CREATES_SUCCESSOR.search(" ".join(call.arguments)):
            self.obstacles.append(self.list_parts())
        return self._deploy(call)

    def install(self, installation):
        self.cluster.associations.add(ASSOCIATION)
        if installation == "add-on":
            self.cluster.addons[NAME] = {"name": NAME}
        else:
            self.helm.values[NAME] = []

    def list_parts(self):
        parts = {
            "add-on": NAME in self.cluster.addons,
            "release": NAME in self.helm.values,
            "association": ASSOCIATION in self.cluster.associations,
        }
        return [name for name, exists in parts.items() if exists]


@pytest.mark.slow
@pytest.mark.needs("kubectl")
@pytest.mark.parametrize("target", EKS_TARGETS)
def test_each_installation_replaces_the_other(tmp_path, target):
    running = DnsCluster(tmp_path, target, "release")
    for new in ("add-on", "release"):
        running.folder.edit(SETTINGS[new])
        running.obstacles.clear()
        run = running.folder.run("./apply.sh", *CONSENT)
        assert (run.code, running.obstacles) == (0, [[]]), run.output
        assert " ".join(run.output.split()).count("The DNS records stay") == 1

        running.install(new)
        running.folder.kubectl.receipts.clear()
        running.folder.edit({"observability.log_retention_days": 14 if new == "add-on" else 7})
        run = running.folder.run("./apply.sh", *CONSENT)
        assert (run.code, list(filter(REMOVAL.search, run.calls))) == (0, []), run.output
        assert running.list_parts() == [new, "association"]


@pytest.mark.slow
@pytest.mark.needs("kubectl")
def test_a_deployment_that_helm_did_not_install_keeps_its_permissions(tmp_path):
    running = DnsCluster(tmp_path, "cloudformation", "release")
    running.helm.values.clear()
    tools = running.folder.toolbox.tools
    kubectl = tools["kubectl"]
    tools["kubectl"] = lambda call: kubectl(call) + (NAME if NAME in call.arguments else "")
    running.folder.edit(SETTINGS["add-on"])
    run = running.folder.run("./apply.sh", *CONSENT)
    assert (run.code, running.obstacles, running.list_parts()) == (1, [], ["association"])
    assert "Remove external-dns with the tool that installed it" in run.output


@pytest.mark.parametrize(
    ("exports", "removed"),
    [
        ("add-on add-on", None),
        ("release release", None),
        ("none release", None),
        ("none add-on", None),
        ("add-on none", None),
        ("import release", None),
        ("add-on release", "EKS add-on"),
        ("add-on release release", "EKS add-on"),
        ("add-on none release", "EKS add-on"),
        ("release add-on", "Helm release"),
        ("add-on release add-on", "Helm release"),
    ],
)
def test_only_what_an_earlier_export_installed_is_removed(exports, removed):
    base, history = build_cluster("eks-standard", "eksctl", {}), History()
    for installation in exports.split():
        design = paths.replace(base, SETTINGS[installation])
        titles = [step.title for step in plan_dns_replacement(design, history)]
        history = History(history.entries, design)
    assert titles == ([f"Remove the {removed} {NAME}"] if removed else [])
