"""``ask``: every way a dialogue can end, and that no answer is lost in any of them."""

from __future__ import annotations

import io
from pathlib import Path

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.cli.creating import dialogue
from advisor.decisions import find_decision_by_path
from advisor.decisions.lookup.typed_values import parse_typed_value
from advisor.errors import AdvisorError, ExitCode
from advisor.model.vocabulary import Environment
from advisor.presets import load
from advisor.session import apply_changes
from advisor.store.designs import DesignStore
from tests.cli.conftest import DESIGN, Run


@pytest.mark.slow
def test_answers_from_a_pipe_that_ends_early_are_saved(run: Run, home: Path) -> None:
    done = run("ask", "dev", stdin="staging\n")
    assert done.code == ExitCode.OK
    saved = DesignStore(home).load("my-dev").design
    assert saved.name == "my-dev"
    assert saved.goals.environment is Environment.STAGING
    assert saved.title == "", "the preset's story is not that of the design"
    assert "my-dev.yaml" in done.err


def test_a_pipe_without_answers_saves_nothing(run: Run, home: Path) -> None:
    done = run("ask")
    assert done.code == ExitCode.OK
    assert "No changes to save" in done.err
    assert DesignStore(home).names() == []


@pytest.mark.long
def test_to_the_end_with_every_answer_kept(run: Run, home: Path) -> None:
    done = run("ask", "ha-kops", "--name", "mine", stdin="\n" * 500)
    assert done.code == ExitCode.OK
    assert DesignStore(home).names() == ["mine"]
    count = done.out.count("\nQuestion ")
    assert f"Question {count} of {count}" in done.out, "the last question is the last one"


@pytest.mark.long
def test_all_asks_more(run: Run) -> None:
    few = run("ask", "ha-kops", stdin="\n" * 500).out.count("\nQuestion ")
    many = run("ask", "ha-kops", "--all", stdin="\n" * 500).out.count("\nQuestion ")
    assert many > few > 10


@pytest.mark.slow
def test_a_file_of_another_tool_becomes_a_design_of_the_clusters_name(
    run: Run, home: Path, tmp_path: Path
) -> None:
    file = tmp_path / "cluster.yaml"
    file.write_text(
        "apiVersion: eksctl.io/v1alpha5\nkind: ClusterConfig\n"
        'metadata: {name: shop, region: eu-central-1, version: "1.36"}\n'
    )
    before = file.read_text()
    done = run("ask", str(file), stdin="staging\n")
    assert done.code == ExitCode.OK, done.err
    assert DesignStore(home).names() == ["shop"]
    assert DesignStore(home).load("shop").design.goals.environment is Environment.STAGING
    assert file.read_text() == before
    assert run("ask", str(file), stdin="staging\n").code == ExitCode.OK
    assert DesignStore(home).names() == ["shop", "shop-2"], "nothing is replaced"


class _Interrupted(io.TextIOWrapper):
    """Standard input of a person who presses Ctrl-C after the first answer."""

    def __init__(self) -> None:
        super().__init__(io.BytesIO(b"staging\n"))
        self._answers = 0

    def readline(self, *_: object) -> str:
        self._answers += 1
        if self._answers > 1:
            raise KeyboardInterrupt
        return "staging\n"


@pytest.mark.slow
def test_ctrl_c_saves_what_was_answered(
    home: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    from advisor.__main__ import main

    monkeypatch.setattr("sys.stdin", _Interrupted())
    assert main(["ask", "dev"]) == ExitCode.INTERRUPTED
    assert "Traceback" not in capsys.readouterr().err
    assert DesignStore(home).load("my-dev").design.goals.environment is Environment.STAGING


@pytest.mark.slow
def test_nonsense_is_refused_and_asked_again(run: Run, home: Path) -> None:
    done = run("ask", "dev", stdin="banana\n99\n\x1b[2J\nstaging\ns\n")
    assert '"banana" is not a valid value.\n  Valid values: ' in done.out
    assert "\x1b" not in done.out
    assert DesignStore(home).load("my-dev").design.goals.environment is Environment.STAGING


def test_endless_nonsense_ends(run: Run, home: Path) -> None:
    done = run("ask", "dev", stdin="banana\n" * 10_000)
    assert done.code == ExitCode.USAGE
    assert "Stopping after 20 invalid answers" in done.out
    assert DesignStore(home).names() == []


@pytest.mark.slow
def test_a_question_explains_itself_and_one_can_go_back(run: Run, home: Path) -> None:
    done = run("ask", "dev", stdin="?\nstaging\nb\nproduction\ns\n")
    assert "Source:" in done.out
    assert done.out.count(": Environment\n") == 2
    assert DesignStore(home).load("my-dev").design.goals.environment is Environment.PRODUCTION


@pytest.mark.slow
def test_q_saves_nothing(run: Run, home: Path) -> None:
    done = run("ask", "dev", stdin="staging\nq\n")
    assert done.code == ExitCode.OK
    assert "Nothing was saved" in done.err
    assert DesignStore(home).names() == []


@pytest.mark.slow
def test_a_saved_design_is_changed_in_place_and_keeps_its_history(run: Run, home: Path) -> None:
    run("new", "prod", "--preset", "dev")
    before = DesignStore(home).text("prod")
    assert run("ask", "prod", stdin="staging\ns\n").code == ExitCode.OK
    store = DesignStore(home)
    assert store.names() == ["prod"]
    assert store.load("prod").design.goals.environment is Environment.STAGING
    assert len(store.versions("prod")) == 1
    assert run("designs", "restore", "prod").code == ExitCode.OK
    assert store.text("prod") == before


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("word", ["99", "99.0", "99%"])
def test_an_answer_is_understood_as_it_is_shown(run: Run, home: Path, word: str) -> None:
    done = run("ask", "ha-kops", "--name", "prod", stdin=f"\n{word}\ns\n")
    assert done.code == ExitCode.OK, done.err
    assert DesignStore(home).load("prod").design.goals.availability_percent == 99


@pytest.mark.slow
def test_a_file_is_changed_in_place(run: Run, tmp_path: Path, home: Path) -> None:
    (tmp_path / "a.yaml").write_text(DESIGN, encoding="utf-8")
    assert run("ask", "a.yaml", stdin="staging\ns\n").code == ExitCode.OK
    assert "environment: staging" in (tmp_path / "a.yaml").read_text(encoding="utf-8")
    assert DesignStore(home).names() == []


@pytest.mark.slow
def test_a_second_design_from_a_preset_gets_its_own_name(run: Run, home: Path) -> None:
    for _ in range(2):
        assert run("ask", "dev", stdin="staging\n").code == ExitCode.OK
    assert DesignStore(home).names() == ["my-dev", "my-dev-2"]


@pytest.mark.parametrize(
    ("name", "says"),
    [
        ("ha-kops", '"ha-kops" is reserved for a preset'),
        ("taken", "already exists"),
        ("Bad Name", "Invalid design name"),
    ],
)
def test_a_name_that_cannot_be_is_refused_before_the_first_question(
    run: Run, name: str, says: str
) -> None:
    run("new", "taken")
    done = run("ask", "dev", "--name", name, stdin="staging\n")
    assert done.code == ExitCode.USAGE
    assert says in done.err
    assert done.out == ""


def test_answers_and_design_cannot_come_from_one_pipe(run: Run) -> None:
    done = run("ask", "-", stdin=DESIGN)
    assert done.code == ExitCode.USAGE
    assert "Cannot read the design from stdin" in done.err


@pytest.mark.long
@pytest.mark.parametrize("design", ["2016-true-ha", "eks-auto", "spot-saver"])
def test_lines_are_short_enough_for_any_terminal(run: Run, design: str) -> None:
    done = run("ask", design, "--all", stdin="?\n\n" * 500)
    assert done.code == ExitCode.OK
    prompts = ("  [", "  One of ")
    lines = [line for line in done.out.splitlines() if not line.startswith(prompts)]
    assert max(map(len, lines)) <= 80


PURCHASE = find_decision_by_path("nodes.pools[].purchase")


def parse_purchase(line):
    design = presets.load("ha-kops")
    pool = design.nodes.pools[0].name
    return parse_typed_value(PURCHASE, line, design, bundled(), pool, numbered=PURCHASE.options)


@pytest.mark.parametrize(
    ("line", "value"),
    [
        ("2", "savings-plan-1y"),
        ("on-demand", "on-demand"),
        ("40 1, 60 2", {"on-demand": 40, "savings-plan-1y": 60}),
        ("40 on-demand, 60 committed-1y", {"on-demand": 40, "committed-1y": 60}),
        ("40 % On-Demand, 60% Reserved Instances, 1 year", {"on-demand": 40, "committed-1y": 60}),
    ],
)
def test_shares_are_an_answer_where_answers_can_be_mixed(line: str, value: object) -> None:
    assert PURCHASE is not None
    assert parse_purchase(line) == value


@pytest.mark.parametrize("line", ["40 on-demand, 60 spot", "40 on-demand 60 committed-1y", "x, y"])
def test_shares_of_nothing_that_is_sold_are_refused(line: str) -> None:
    assert PURCHASE is not None
    with pytest.raises(AdvisorError, match="not a valid value"):
        parse_purchase(line)


def test_shares_that_do_not_add_up_are_refused_by_the_design() -> None:
    with pytest.raises(AdvisorError, match="but add up to 90"):
        apply_changes(load("ha-kops"), {"nodes.pools[workers].purchase": {"on-demand": 90}})


@pytest.mark.long
def test_external_etcd_subnets_and_taints_can_be_typed(run: Run, home: Path, monkeypatch) -> None:
    answers = {
        "etcd topology": "external",
        "Existing VPC ID": "vpc-0abc",
        "Subnets": "eu-central-1a private subnet-0a 10.0.32.0/19",
        "Node group name": "gpu",
        "Node taints": "nvidia.com/gpu=true:NoSchedule",
        "OIDC discovery bucket": "s3://acme-oidc",
    }
    typed: list[str] = []

    def print_line(text: str, *_: str, **_options: object) -> None:
        if text.startswith("Question "):
            typed.append(answers.get(text.rpartition(": ")[2], ""))

    monkeypatch.setattr(dialogue, "_print_wrapped", print_line)
    monkeypatch.setattr(dialogue, "_read_input_line", lambda _: typed.pop())
    monkeypatch.setattr(dialogue, "_MAX_LISTED_OPTIONS", 0)  # skips the slow previews
    assert run("ask", "ha-kops", "--all", "--name", "mine").code == ExitCode.OK
    design = DesignStore(home).load("mine").design
    assert (design.provisioner.tool, design.etcd.topology) == ("cloudformation", "dedicated")
    assert [subnet.id for subnet in design.network.subnets] == ["subnet-0a"]
    (pool,) = design.nodes.pools
    assert (pool.name, pool.taints[0].key) == ("gpu", "nvidia.com/gpu")
    assert design.identity.discovery_store == "s3://acme-oidc"
