"""apply.sh removes the old external-dns before the new one needs its objects and association."""

import re

import pytest

from advisor import presets
from advisor.formats.aws.steps.external_dns import plan_dns_replacement
from advisor.formats.exporting.history import History
from advisor.formats.steps.step import Consent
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
WITHOUT_GITOPS = {"platform.gitops": "none"}
CREATES_SUCCESSOR = re.compile(r"create (addon|podidentityassociation)|execute-change-set|^apply ")
REMOVAL = re.compile(r"uninstall|delete.(addon|pod)")
CONSENT = ["yes"] * 9


class DnsCluster:
    """A running cluster, which notes what is left of external-dns when its successor is created."""

    def __init__(self, root, target, installation, **failure):
        design = build_cluster("eks-standard", target, WITHOUT_GITOPS | SETTINGS[installation])
        self.folder, self.helm = AppliedFolder(root, target, design), FakeHelm()
        creation = self.folder.run("./apply.sh --yes --create", **failure)
        assert creation.code == (1 if failure else 0), creation.output
        self.cluster = self.folder.account.cluster
        self.install(installation)
        self.obstacles, self.gitops_tool = [], None
        tools = self.folder.toolbox.tools
        tools["helm"] = self.helm
        self._kubectl, tools["kubectl"] = tools["kubectl"], self._answer_kubectl
        program = {"cloudformation": "aws", "terraform": "tofu"}.get(target, target)
        self._deploy, tools[program] = tools[program], self._watch

    def _answer_kubectl(self, call):
        answer = self._kubectl(call)
        if "deployments" not in call.arguments:
            return answer
        exists = self.gitops_tool == "argo-cd" or NAME in self.helm.values
        is_selected = self.gitops_tool == "flux" or "--selector" not in call.arguments
        return f"deployment.apps/{NAME}\n" if exists and is_selected else ""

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
        output = " ".join(run.output.split())
        assert output.count("The DNS records are not updated") == 1
        assert ("deletes the record of each host" in output) == (new == "add-on")

        running.install(new)
        running.folder.kubectl.receipts.clear()
        running.folder.edit({"observability.log_retention_days": 14 if new == "add-on" else 7})
        run = running.folder.run("./apply.sh", *CONSENT)
        assert (run.code, list(filter(REMOVAL.search, run.calls))) == (0, []), run.output
        assert running.list_parts() == [new, "association"]
        assert "rollback does not" not in " ".join(run.output.split())

    running.install("add-on")  # the team's own
    running.folder.apply()
    assert "add-on" in running.list_parts()


@pytest.mark.long
@pytest.mark.needs("kubectl")
@pytest.mark.parametrize("target", EKS_TARGETS)
def test_a_resumed_creation_replaces_the_installation_too(tmp_path, target):
    running = DnsCluster(tmp_path, target, "release", FAKE_FAILURE="smoke.sh")
    running.folder.edit(SETTINGS["add-on"])
    run = running.folder.run("./apply.sh", *CONSENT)
    assert (run.code, running.obstacles[0]) == (0, []), run.output
    assert "These steps resume the creation." in run.output


@pytest.mark.slow
@pytest.mark.needs("kubectl")
def test_the_yes_option_does_not_remove_what_the_team_may_have_installed(tmp_path):
    running = DnsCluster(tmp_path, "cloudformation", "release")
    running.folder.edit(SETTINGS["none"])
    running.folder.edit(SETTINGS["add-on"] | {"load_balancing.dns": "external-dns"})
    run = running.folder.run("./apply.sh --yes", "yes", "no")
    assert (run.code, running.list_parts()) == (1, ["release", "association"])
    assert "even if you installed it yourself" in " ".join(run.output.split())


@pytest.mark.slow
@pytest.mark.needs("kubectl")
@pytest.mark.parametrize("tool", ["argo-cd", "flux"])
def test_what_gitops_installed_is_left_to_the_user(tmp_path, tool):
    running = DnsCluster(tmp_path, "cloudformation", "release")
    if tool == "argo-cd":
        running.helm.values.clear()
    running.gitops_tool, parts = tool, running.list_parts()
    running.folder.edit(SETTINGS["add-on"])
    run = running.folder.run("./apply.sh", *CONSENT)
    assert (run.code, running.obstacles, running.list_parts()) == (1, [], parts)
    assert "Delete its file from Git" in run.output


@pytest.mark.slow
@pytest.mark.needs("kubectl")
@pytest.mark.parametrize(
    ("target", "old", "new", "preview"),
    [
        ("cloudformation", "add-on", "release", "describe-change-set"),
        ("terraform", "release", "add-on", "k8s-advisor check"),
    ],
)
def test_the_removal_follows_the_preview_and_can_be_refused(tmp_path, target, old, new, preview):
    running = DnsCluster(tmp_path, target, old)
    running.folder.edit(SETTINGS[new])
    run = running.folder.run("./apply.sh", *CONSENT, REMOVE="no")
    assert (run.code, running.obstacles, running.list_parts()) == (1, [], [old, "association"])
    assert "cannot stay" in run.output
    assert run.find(preview)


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


def test_a_person_agrees_before_the_removal():
    base = build_cluster("eks-standard", "eksctl", {})
    history = History((), paths.replace(base, SETTINGS["add-on"]))
    (step,) = plan_dns_replacement(paths.replace(base, SETTINGS["release"]), history)
    effect, removal = step.parts
    assert (effect.consent, "remove_dns_addon" in removal.words) == (Consent.PERSON, True)


def test_an_installation_that_stays_is_not_recorded_as_retired():
    design = build_cluster("eks-standard", "eksctl", SETTINGS["add-on"])
    history = History((), design)
    plan_dns_replacement(design, history)
    assert not history.entries


def test_the_external_dns_of_a_self_managed_cluster_is_no_predecessor():
    changes = {"load_balancing.dns": "external-dns"}
    history = History((), paths.replace(presets.load("ha-kops"), changes))
    design = build_cluster("eks-standard", "eksctl", SETTINGS["add-on"])
    assert plan_dns_replacement(design, history) == []
