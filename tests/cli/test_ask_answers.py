"""``ask --answer`` and ``--recommended``, and a typed answer to every question."""

import pytest

from advisor import decisions, presets
from advisor.catalog import bundled
from advisor.decisions import Input
from advisor.decisions.lookup.typed_values import format_answer, parse_typed_value
from advisor.decisions.notation import STRUCTURED_INPUTS
from advisor.errors import AdvisorError, ExitCode
from advisor.formats.writing import export
from advisor.model import paths
from advisor.session import Session
from advisor.store.designs import DesignStore


def ask(run, home, design, *answers, flags=("--recommended",), stdin=""):
    options = [word for answer in answers for word in ("--answer", answer)]
    done = run("ask", design, "--name", "mine", *options, *flags, stdin=stdin)
    assert done.code == ExitCode.OK, done.err
    return done, DesignStore(home).load("mine").design


@pytest.mark.slow
def test_recommended_asks_nothing_and_keeps_the_fixed_answers(run, home):
    done, design = ask(
        run, home, "dev", "environment=production", "pool-min:workers=4", "cni=calico"
    )
    assert "Question" not in done.out
    assert "Control plane 1 node -> 3 nodes." in " ".join(done.out.split())
    assert (design.network.cni, design.nodes.pools[0].min) == ("calico", 4)
    assert (design.control_plane.count, design.provisioner.tool) == (3, "kops")


@pytest.mark.long
def test_a_missed_budget_is_named_and_never_called_met(run, home):
    done, _ = ask(run, home, "eks-standard", "budget=900")
    text = " ".join((done.out + done.err).split())
    assert "Budget: missed ($" in text
    assert "meets your requirements" not in text


def test_a_value_is_not_an_option_number(run, home):
    _, design = ask(run, home, "dev", "control-plane-count=3", flags=())
    assert design.control_plane.count == 3


@pytest.mark.slow
def test_the_order_of_answers_does_not_matter(run, home):
    answers = ("control-plane-count=5", "etcd-members=3", "etcd-topology=dedicated")
    _, design = ask(run, home, "eks-standard", *answers, flags=())
    assert (design.control_plane.count, design.etcd.members) == (5, 3)


@pytest.mark.slow
def test_a_fixed_question_is_not_asked_and_holds_against_typed_answers(run, home):
    lines = "\n" * 13 + "Amazon EKS\ns\n"
    done, design = ask(run, home, "dev", "control-plane-count=1", flags=(), stdin=lines)
    assert "conflicts with the fixed answer control-plane-count=1" in " ".join(done.out.split())
    assert not design.control_plane.managed


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("answers", "message"),
    [
        (["qqq=single"], "Valid IDs: environment, "),
        (["nat=both"], "Valid values: per-zone, single, regional, external, none."),
        (["control-plane-count=2"], "Valid values: 1, 3, 5."),
        (["pool-min:web=3"], "Node groups in this design: workers."),
        (["pool-min=many"], "Type a whole number from 0 to 5,000,"),
        (["pool-min=2.5"], "Type a whole number from 0 to 5,000"),
        (["pool-types=m6i.huge"], "Valid values: "),
        (["nat:workers=single"], "not about a node group"),
        (["etcd-members=3"], "does not apply to this design"),
        (["vpc=\x1b[2J"], "Cannot set vpc="),
        (["nat"], "expected ID=VALUE"),
        (["pool-min=8", "pool-max=5"], "conflicts with the fixed answer pool-min=8"),
        (["cni=calico", "cni=cilium"], "conflicts with the fixed answer cni=calico"),
    ],
)
def test_a_wrong_answer_exits_with_2_and_saves_nothing(run, home, answers, message):
    options = [word for answer in answers for word in ("--answer", answer)]
    done = run("ask", "dev", *options, "--recommended")
    assert done.code == ExitCode.USAGE
    assert message in " ".join(done.err.split())
    assert "\x1b" not in done.err
    assert DesignStore(home).names() == []


@pytest.mark.slow
def test_an_instance_type_of_another_architecture_names_the_missing_answer(run):
    command = ("ask", "eks-standard", "--recommended", "--answer", "pool-types=m7g.large")
    done = run(*command)
    assert done.code == ExitCode.USAGE
    error = " ".join(done.err.split())
    assert 'is an arm64 instance type, but node group "workers" has' in error
    assert "pool-architecture:workers=arm64" in error
    assert run(*command, "--answer", "pool-architecture:workers=arm64").code != ExitCode.USAGE


@pytest.mark.slow
def test_recommended_does_not_replace_an_imported_cluster(run, home, tmp_path):
    file = tmp_path / "cluster.yaml"
    public = paths.replace(presets.load("ha-kops"), {"network.node_subnets": "public"})
    file.write_text(export("kops", public, bundled()).text)
    done, design = ask(run, home, str(file), "environment=production")
    text = " ".join(done.out.split())
    assert "Not applied: Node subnets: Public subnets -> Private subnets." in text
    assert "needs a new cluster" in text
    assert design.network.node_subnets == "public"
    assert "Availability Zones" not in text, "fewer AZs may break a requirement that is not known"


@pytest.mark.slow
def test_a_piped_workload_keeps_the_node_counts(run, home):
    _, design = ask(run, home, "dev", flags=(), stdin="\n" * 6 + "40\ns\n")
    assert design.workload.cpu_requests_vcpus == 40
    assert design.nodes == presets.load("dev").nodes


@pytest.mark.slow
def test_a_stored_design_is_offered_its_node_counts(run, home):
    run("new", "prod", "--preset", "dev")
    done = run("ask", "prod", "--answer", "cpu-requests=40")
    assert "The node counts were kept. For the new workload, set Minimum" in done.err
    assert DesignStore(home).load("prod").design.nodes == presets.load("dev").nodes


def iter_questions(design):
    for decision in decisions.list_offered_decisions(design):
        for pool in [group.name for group in design.nodes.pools] if decision.pool else [None]:
            if decisions.is_offered(decision, design, pool):
                yield decision, pool


@pytest.mark.long
@pytest.mark.parametrize("preset", ["eks-standard", "ha-kops", "spot-saver"])
def test_every_question_takes_a_typed_answer_or_explains_why_not(preset):
    design = presets.load(preset)
    for decision, pool in iter_questions(design):
        if decision.input in STRUCTURED_INPUTS:
            continue
        options = decisions.list_offered_options(decision, design, bundled(), pool)
        for line in ("8", "1", "0.5", "-1", "nan", "x", "-"):
            session = Session(design, lambda _: None)
            try:
                value = parse_typed_value(decision, line, design, bundled(), pool, numbered=options)
                session.answer(decision, value, pool)
            except AdvisorError:
                is_count = decision.id in ("pool-min", "pool-desired", "pool-max", "pool-spot")
                assert not (is_count and line == "8"), decision.id


@pytest.mark.parametrize("preset", ["eks-standard", "ha-kops", "spot-saver", "eks-private"])
def test_every_value_of_a_design_file_is_a_valid_answer(preset):
    design = presets.load(preset)
    for decision, pool in iter_questions(design):
        value = decisions.get_answer(decision, design, pool)
        text = format_answer(value)
        if decision.input in (Input.TAINTS, Input.SUBNETS):
            text = f"[{text}]"
        assert parse_typed_value(decision, text, design, bundled(), pool) == value, decision.id
