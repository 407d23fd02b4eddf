"""What ``ask`` keeps, derives and says for a design that records its answers."""

import re
import shlex
from pathlib import Path

import pytest
import yaml

from advisor import presets
from advisor.cli.creating.dialogue import list_applicable_questions
from advisor.model import paths
from advisor.model.derived_fields import list_given_fields, remove_record
from advisor.model.documents.document import read_design, write_design
from advisor.session import Session
from advisor.store.designs import DesignStore
from tests.unit.recommend.sessions import get_context
from tests.unit.recommend.start_answers import propose

PIPED_ORDERS = yaml.safe_load(Path(__file__).with_name("piped_order.yaml").read_text("utf-8"))
SIXTY_PODS = {"pods": 60, "region": "us-east-1"}


@pytest.fixture(scope="module")
def sixty_pods():
    return propose(SIXTY_PODS).recommended


@pytest.fixture
def file(sixty_pods, tmp_path):
    path = tmp_path / "shop.yaml"
    path.write_text(write_design(sixty_pods), encoding="utf-8")
    return path


@pytest.fixture
def ask(run, file):
    """Run ``ask`` on the file, and return the saved design and everything printed."""

    def ask(*answers, options="--recommended", code=0):
        arguments = [word for answer in answers for word in ("--answer", answer)]
        result = run("ask", str(file), *arguments, *options.split())
        assert result.code == code, result.err
        return read(file), " ".join(f"{result.out} {result.err}".split())

    return ask


def read(file):
    return read_design(file.read_bytes(), file.name)


def edit(file, old, new):
    text = file.read_text(encoding="utf-8")
    assert old in text
    file.write_text(text.replace(old, new, 1), encoding="utf-8")


@pytest.mark.parametrize("command", PIPED_ORDERS)
def test_piped_questions_keep_their_released_order(command):
    preset, *options = command.split()
    session = Session(presets.load(preset), get_context().evaluate)
    asked = list_applicable_questions(session, every=bool(options))
    assert [decision.id for decision, _ in asked] == PIPED_ORDERS[command].split()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("is_saved", "typed_vcpus", "vcpus", "traffic_gb"),
    [
        pytest.param(False, "", 40, 1000, id="a preset's estimates follow"),
        pytest.param(False, "20", 20, 500, id="a typed value is held"),
        pytest.param(True, "", 20, 500, id="a design without the record keeps its values"),
    ],
)
def test_piping_twice_the_pods(run, home, tmp_path, is_saved, typed_vcpus, vcpus, traffic_gb):
    saved = tmp_path / "earlier.yaml"
    saved.write_text(write_design(presets.load("ha-kops")), encoding="utf-8")
    lines = "\n" * 5 + f"200\n{typed_vcpus}\ns\n"
    assert run("ask", str(saved) if is_saved else "ha-kops", "--name", "x", stdin=lines).code == 0
    workload = read(home / "designs" / "x.yaml").workload
    assert workload.pods == 200
    assert (workload.cpu_requests_vcpus, workload.east_west_gb_month) == (vcpus, traffic_gb)


@pytest.mark.slow
def test_the_file_states_its_architecture_and_what_was_given(file):
    tree = yaml.safe_load(file.read_text(encoding="utf-8"))
    assert tree["network"]["nat"] == {"mode": "per-zone"}
    assert tree["autoscaling"]["engine"] == "cluster-autoscaler"
    assert tree["kubernetes"] == {"version": read(file).kubernetes.version}
    assert tree["origin"]["given"] == ["goals.environment", "workload.pods", "placement.region"]


@pytest.mark.long
@pytest.mark.parametrize("options", ["--recommended --keep-answers", "--recommended"])
def test_ten_times_the_pods_give_the_design_that_starts_with_them(ask, options):
    design, text = ask("pods=600", options=options)
    assert design == propose(SIXTY_PODS, pods=600).recommended
    assert (design.workload.cpu_requests_vcpus, design.workload.east_west_gb_month) == (120, 3000)
    assert "If the cluster exists, start from the earlier design" in text


@pytest.mark.slow
def test_without_recommended_only_the_estimates_follow(ask, run, file, sixty_pods):
    design, text = ask("pods=600", options="--no-input")
    assert (design.workload.memory_requests_gib, design.nodes) == (240, sixty_pods.nodes)
    assert "CPU requests 12 vCPUs -> 120 vCPUs Total memory requests 24 GiB -> 240 GiB" in text
    assert "Node autoscaler: Karpenter" in text
    command = re.search(r"run: k8s-advisor (ask \S+ --recommended --keep-answers)", text)[1]
    assert run(*shlex.split(command)).code == 0
    assert read(file).autoscaling.engine == "karpenter"


@pytest.mark.slow
def test_stated_requests_do_not_follow_the_pods(ask):
    ask("cpu-requests=12", "memory-requests=24", options="--no-input")
    design, text = ask("pods=600", options="--no-input")
    assert design.workload.cpu_requests_vcpus == 12
    assert "--answer cpu-requests=120 --answer memory-requests=240" in text


@pytest.mark.slow
def test_an_older_file_keeps_its_requests_and_the_printed_command_sets_them(ask, run, file):
    file.write_text(write_design(remove_record(read(file))), encoding="utf-8")
    design, text = ask("pods=600", options="--no-input")
    assert design.workload.cpu_requests_vcpus == 12
    command = re.search(r"run: k8s-advisor (ask .* --recommended)", text)[1]
    assert run(*shlex.split(command)).code == 0
    assert (read(file).workload.cpu_requests_vcpus, read(file).origin.derived) == (120, {})


@pytest.mark.long
def test_recommended_names_the_answer_that_it_replaces_and_keep_answers_holds_it(ask):
    ask("load-balancer=nlb", options="--no-input")
    design, _ = ask("pods=80", options="--recommended --keep-answers")
    assert design.load_balancing.kind == "nlb"
    design, text = ask()
    assert design.load_balancing.kind == "alb"
    assert "This replaces your earlier answer" in text


@pytest.mark.slow
def test_a_manual_edit_counts_as_given(ask, file):
    edit(file, "flow_logs: true", "flow_logs: false")
    edit(file, "m6a.xlarge", "m6i.2xlarge")
    design, _ = ask("pods=600", options="--recommended --keep-answers")
    (workers,) = design.nodes.pools
    assert (design.network.flow_logs, workers.instance_types) == (False, ("m6i.2xlarge",))
    assert (design.autoscaling.engine, workers.min > 20) == ("cluster-autoscaler", True)


@pytest.mark.long
def test_an_existing_cluster_only_gets_more_nodes(ask, sixty_pods):
    design, _ = ask("pods=600", "environment=development", "cluster-exists=true")
    assert design.placement == sixty_pods.placement
    assert design.autoscaling.engine == sixty_pods.autoscaling.engine
    (workers,), (before,) = design.nodes.pools, sixty_pods.nodes.pools
    assert (workers.instance_types, workers.max > before.max) == (before.instance_types, True)


@pytest.mark.long
def test_an_option_is_printed_with_its_own_price(ask):
    ask("pods=150")
    _, text = ask("load-balancer=nlb")
    assert "-> Network Load Balancer" in text
    price = re.search(r"/month \(\+\$(\d+)\)", text)[1]
    assert int(price) < 20


@pytest.mark.slow
@pytest.mark.parametrize("option", ["--keep-answers", "--recommended"])
def test_a_cni_keeps_held_answers_or_a_cluster_on_eks_and_offers_the_overlay(ask, option):
    exists = f"cluster-exists={option == '--recommended'}"
    design, text = ask("cni=cilium-eni", exists, options=f"--no-input {option}", code=2)
    assert design.control_plane.managed
    assert "k8s-advisor cannot export" in text
    assert "(cni=cilium)" in text


@pytest.mark.slow
def test_another_platform_for_an_existing_cluster_says_first_that_it_needs_a_new_one(
    ask, run, file
):
    ask("cluster-exists=true", options="--no-input")
    result = run("ask", str(file), "--answer", "etcd=stacked", "--no-input")
    assert result.err.startswith("Warning: this needs a new cluster. One that runs EKS cannot")


@pytest.mark.slow
@pytest.mark.parametrize("option", ["--no-input", "--recommended"])
def test_ask_leaves_eks_for_a_cni_and_says_so(ask, option):
    design, text = ask("cni=cilium-eni", options=option)
    assert design.network.cni == "cilium-eni"
    assert "You chose kops" not in text
    assert design.provisioner.tool == "kops"
    assert "Platform Amazon EKS -> Self-managed. k8s-advisor cannot export that answer" in text


@pytest.mark.slow
def test_a_plain_answer_that_leaves_too_few_nodes_says_so_and_names_the_flags(ask):
    _, text = ask("pods=200", options="--no-input")
    assert "As saved, the design has too few nodes for its workload." in text
    assert "--recommended --keep-answers" in text
    assert "As saved" not in ask(options="--recommended --keep-answers")[1]


@pytest.mark.long
def test_a_budget_selects_once_and_the_printed_command_fits_it_again(ask):
    keep = "--recommended --keep-answers"
    ask("budget=950", options="--no-input")
    design, text = ask(options=keep)
    assert design.origin.conceded == ("no-spare-nodes",)
    assert "gives up the spare nodes" in text
    design, text = ask("pods=100", options=keep)
    assert design.origin.conceded == ("no-spare-nodes",)
    assert "uses Spot Instances meets the budget" in text
    assert f"--answer budget=950 {keep}" in text
    design, _ = ask("budget=950", options=keep)
    assert get_context().evaluate(design).bill.total <= 950


@pytest.mark.long
def test_external_etcd_gets_nodes_that_its_tool_can_scale(ask):
    ask("pods=200")
    design, text = ask("etcd-topology=dedicated", options="--recommended --keep-answers")
    assert "Amazon EKS -> Self-managed. EKS has no such setting. To stay on EKS" in text
    assert (design.etcd.topology, design.autoscaling.engine) == ("dedicated", "cluster-autoscaler")


@pytest.mark.slow
def test_a_node_pool_with_a_given_limit_becomes_a_node_group_of_one_size(ask):
    ask("pods=200")
    ask("nodes.pools[workers].max=60", options="--no-input")
    design, text = ask("autoscaler=cluster-autoscaler", options="--recommended --keep-answers")
    workers = design.nodes.pools[-1]
    assert (workers.max, {name[0] for name in workers.instance_types}) == (60, {"m"})
    assert "replaces your earlier answer" not in text


@pytest.mark.long
def test_converting_an_existing_cluster_says_that_it_needs_a_new_one(ask, run, file):
    ask("pods=200")
    _, text = ask("cluster-exists=true")
    assert "Warning" not in text
    command = re.search(r"run: k8s-advisor (ask .*)", run("export", "kops", str(file)).err)[1]
    result = run(*shlex.split(command))
    assert "Karpenter -> Cluster Autoscaler" in result.out + result.err
    assert "Not applied" not in result.out + result.err
    assert "needs new nodes or a new cluster" in result.err


@pytest.mark.slow
def test_contradicting_answers_name_both(ask):
    _, text = ask("load-balancer=nlb", "ingress=gateway-api-alb", code=2)
    assert "ingress=gateway-api-alb" in text
    assert "load-balancer=nlb" in text


@pytest.mark.slow
def test_an_answer_can_be_a_field_path(ask):
    answers = {
        "control_plane.endpoint.public_cidrs": ("198.51.100.0/24",),
        "network.dns.replicas": 4,
        "nodes.pools[workers].max": 20,
    }
    pairs = ("control_plane.endpoint.public_cidrs=198.51.100.0/24", "network.dns.replicas=4",
             "nodes.pools[workers].max=20")  # fmt: skip
    design, _ = ask(*pairs, options="--no-input")
    assert {path: paths.get(design, path) for path in answers} == answers
    assert list_given_fields(design) >= answers.keys()
    _, text = ask("network.no_such_field=1", options="--no-input", code=2)
    assert '"no_such_field" does not exist' in text


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("  derived:\n", "  derived:\n    no.such.field: x00000000\n"),
        ("  derived:\n", "  derived:\n    network.hubble: [1]\n"),
        ("    - goals.environment\n", "    - 7\n"),
    ],
)
def test_a_damaged_entry_is_named_and_the_others_stay(ask, file, old, new):
    edit(file, old, new)
    line = file.read_text().splitlines().index(new.splitlines()[-1]) + 1
    design, text = ask("pods=600", options="--no-input")
    assert f"{file.name}:{line}), because it is damaged" in text
    assert (design.workload.cpu_requests_vcpus, design.origin.gaps) == (120, ())
    assert "network.nat.mode" in design.origin.derived


@pytest.mark.slow
def test_check_names_the_line_of_a_damaged_entry_on_its_first_screen(run, file):
    edit(file, "- placement.region\n", "- placement.regoin\n")
    line = file.read_text().splitlines().index("    - placement.regoin") + 1
    text = "".join(run("check", str(file)).out.split())
    assert f'"placement.regoin"inorigin.given({file}:{line})' in text


@pytest.mark.slow
def test_the_counts_of_a_renamed_node_group_follow_the_workload(ask, file):
    edit(file, "name: workers", "name: apps")
    design, text = ask("pods=600", options="--recommended --keep-answers")
    assert [(pool.name, pool.desired) for pool in design.nodes.pools] == [("apps", 51)]
    assert "AZ down: met" in text
    assert "is not resized" not in text


@pytest.mark.slow
@pytest.mark.parametrize("options", ["--recommended --keep-answers", "--no-input"])
def test_a_given_count_that_is_too_low_is_named_with_a_command(ask, run, file, options):
    edit(file, "max: 12", "max: 20")
    _, text = ask("pods=600", options=options)
    assert 'Node group "workers" is not resized, because you set max 20.' in text
    assert "need min 51, desired 51, max 102." in text
    assert "The node counts were kept" not in text
    command = re.search("To resize it, run: k8s-advisor (.*? --no-input)", text)[1]
    resized = run(*shlex.split(command))
    assert "AZ down: met" in resized.err
    assert "is not resized" not in resized.err


@pytest.mark.slow
def test_a_plain_answer_prints_the_price_of_the_design_that_it_saves(ask):
    before, _ = ask("autoscaler=karpenter", options="--no-input")
    after, text = ask("etcd-topology=dedicated", options="--no-input")
    old, new = (get_context().evaluate(design).bill.total for design in (before, after))
    printed = re.search(r"/month \(\+\$(\d+)\)", text)[1]
    assert abs(int(printed) - (new - old)) <= 1
    assert "Karpenter -> Cluster Autoscaler. The export for CloudFormation has no NodePool" in text
    assert "no errors" in text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("preset", "answers"),
    [
        ("ha-kops", "etcd-topology=dedicated etcd-members=5 nat=single"),
        ("ha-kops", "etcd-members=5 etcd-topology=dedicated masters=1"),
        ("ha-kops", "nat=single zone-count=1 control-plane=true"),
        ("ha-kops", "autoscaler=karpenter etcd-topology=dedicated"),
        ("ha-kops", "load-balancer=alb masters=5 tool=cloudformation"),
        ("eks-standard", "masters=5 etcd-topology=dedicated"),
        ("eks-standard", "masters=1 zone-count=1 tool=cloudformation"),
        ("eks-standard", "nat=single zone-count=2"),
    ],
)
def test_the_parts_of_the_price_add_up_to_the_change_of_the_total(run, home, preset, answers):
    options = [word for answer in answers.split() for word in ("--answer", answer)]
    text = run("ask", preset, *options, "--name", "edited", "--no-input").out
    printed = re.findall(r"^  \S.*  ([+-])\$([\d,]+)$", text, re.MULTILINE)
    prices = [int(sign + usd.replace(",", "")) for sign, usd in printed]
    designs = (presets.load(preset), DesignStore(home).load("edited").design)
    old, new = (get_context().evaluate(design).bill.total for design in designs)
    assert old != new
    assert sum(prices) == round(new) - round(old)


def test_an_answer_that_changes_nothing_has_no_price(run):
    options = ("--answer", "etcd-topology=stacked", "--answer", "masters=5")
    text = run("ask", "ha-kops", *options, "--name", "edited", "--no-input").out
    assert re.findall(r"^(.*): .* -> ", text, re.MULTILINE) == ["Control plane", "Cost"]
