"""``new``, ``designs``, exports, the schema and completion."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from advisor import api, presets
from advisor.cli import COMMANDS
from advisor.errors import ExitCode
from advisor.model import paths
from advisor.model.changes import apply_changes
from advisor.model.derived_fields import remove_record
from advisor.model.design import Design
from advisor.store.designs import DesignStore
from advisor.store.recovery import RecoveryStore
from tests.cli.conftest import DESIGN, Run
from tests.support.existing_clusters import EKSCTL


@pytest.mark.parametrize("preset", presets.names())
def test_a_new_design_is_a_copy_with_its_own_name(run: Run, home: Path, preset: str) -> None:
    assert run("new", "mine", "--preset", preset).code == ExitCode.OK
    design = remove_record(DesignStore(home).load("mine").design)
    original = presets.load(preset)
    assert (design.name, design.title, design.story) == ("mine", "", "")
    assert (
        design.model_copy(
            update={
                "name": preset,
                "title": original.title,
                "story": original.story,
                "sources": original.sources,
            }
        )
        == original
    )


def test_a_new_design_in_another_region(run: Run, home: Path) -> None:
    assert run("new", "one", "--region", "us-east-1").code == ExitCode.OK
    placement = DesignStore(home).load("one").design.placement
    assert placement.region == "us-east-1"
    assert len(placement.zones) == 3
    (home / "settings.toml").write_text('region = "eu-west-1"\n', encoding="utf-8")
    assert run("new", "two").code == ExitCode.OK
    assert DesignStore(home).load("two").design.placement.region == "eu-west-1"
    assert run("check", "two").code == ExitCode.OK


@pytest.mark.parametrize("command", ["new", "duplicate"])
def test_a_design_cannot_take_the_name_of_a_preset(run: Run, home: Path, command: str) -> None:
    words = {"new": ["new", "dev"], "duplicate": ["designs", "duplicate", "ha-kops", "dev"]}
    done = run(*words[command])
    assert done.code == ExitCode.USAGE
    assert '"dev" is reserved for a preset' in done.err
    assert DesignStore(home).names() == []


def test_a_design_with_the_name_of_a_command_is_opened_by_open(run: Run) -> None:
    done = run("new", "check")
    assert "k8s-advisor open check" in done.err


def test_a_duplicate_of_an_import_is_a_second_cluster(run: Run, home: Path) -> None:
    store = DesignStore(home)
    store.save("live", apply_changes(presets.load("eks-standard"), {"origin.tool": "eksctl"}))
    assert run("designs", "duplicate", "live", "second").code == ExitCode.OK
    assert store.load("second").design.name == "second"


def test_the_life_of_a_design(run: Run, home: Path) -> None:
    store = DesignStore(home)
    assert "No saved designs" in run("designs", "list").err
    assert run("new", "prod").code == ExitCode.OK
    assert run("designs", "rename", "prod", "live").code == ExitCode.OK
    assert run("designs", "duplicate", "live", "copy").code == ExitCode.OK
    assert store.names() == ["copy", "live"]
    assert run("designs", "show", "copy").out == store.text("copy")
    assert run("designs", "delete", "copy").code == ExitCode.OK
    assert store.names() == ["live"]
    assert "restore copy" in run("designs", "show", "copy").err
    assert run("designs", "restore", "copy").code == ExitCode.OK
    listed = run("designs", "list").out.splitlines()
    assert [line.split()[0] for line in listed] == ["copy", "live"]
    assert all("/month  kops, eu-central-1" in line for line in listed)


def test_a_broken_design_is_listed_with_its_problem(run: Run, home: Path) -> None:
    run("new", "prod")
    (home / "designs" / "prod.yaml").write_text("name: [\n", encoding="utf-8")
    done = run("designs", "list")
    assert done.code == ExitCode.OK
    assert "! prod.yaml, line 2: not valid YAML" in done.out
    (line,) = run("designs", "list", "--format", "json").out.splitlines()
    assert "not valid YAML" in json.loads(line)["problem"]


@pytest.mark.parametrize("word", ["show", "rename", "delete", "restore", "history", "duplicate"])
def test_what_does_not_exist_is_said_to(run: Run, word: str) -> None:
    more = ["other"] if word in ("rename", "duplicate") else []
    done = run("designs", word, "nothing", *more)
    assert done.code == ExitCode.USAGE
    assert "nothing" in done.err


def test_presets_are_listed_with_their_titles(run: Run) -> None:
    out = run("designs", "presets").out
    assert [line.split()[0] for line in out.splitlines()] == list(presets.names())
    told = [
        json.loads(line) for line in run("designs", "presets", "--format", "json").out.splitlines()
    ]
    assert [(each["name"], each["title"]) for each in told] == [
        (name, presets.summary(name)[0]) for name in presets.names()
    ]


def test_earlier_versions_are_listed(run: Run, home: Path) -> None:
    run("new", "prod")
    DesignStore(home).save("prod", presets.load("dev"), overwrite=True)
    (line,) = run("designs", "history", "prod").out.splitlines()
    told = json.loads(run("designs", "history", "prod", "--format", "json").out)
    assert line.split()[0] == str(told["version"])
    assert run("designs", "restore", "prod", "--version", str(told["version"])).code == ExitCode.OK


@pytest.mark.slow
def test_an_export_goes_to_stdout_and_what_gets_lost_to_stderr(run: Run, tmp_path: Path) -> None:
    done = run("--export", "kops", "ha-kops")
    assert done.code == ExitCode.OK
    kinds = [document["kind"] for document in yaml.safe_load_all(done.out) if document]
    assert kinds[0] == "Cluster"
    assert "The kops export does not cover" in done.err
    assert run("export", "kops", "ha-kops") == done
    written = run("export", "kops", "ha-kops", "-o", "c.yaml")
    assert written.out == ""
    named = done.out.replace("kops create -f ha-kops.yaml", "kops create -f c.yaml")
    assert (tmp_path / "c.yaml").read_text(encoding="utf-8") == named
    other = run("ha-kops", "--export", "kops", "-o", "d.yaml")
    assert other.code == ExitCode.OK
    assert (tmp_path / "d.yaml").read_text(encoding="utf-8") == named.replace("c.yaml", "d.yaml")


@pytest.mark.slow
def test_what_kops_would_refuse_is_not_exported_unless_forced(run: Run) -> None:
    done = run("export", "kops", "2018-kops")
    assert done.code == ExitCode.FINDINGS
    assert done.out == ""
    assert "Rejected by: kops" in done.err
    assert "--force" in done.err
    forced = run("export", "kops", "2018-kops", "--force")
    assert forced.code == ExitCode.OK
    assert "kind: Cluster" in forced.out


def test_export_before_a_command_is_refused(run: Run) -> None:
    done = run("--export", "kops", "check", "ha-kops")
    assert done.code == ExitCode.USAGE
    assert "'check'" in done.err


def test_two_designs_need_a_verb(run: Run) -> None:
    done = run("ha-kops", "dev")
    assert done.code == ExitCode.USAGE
    assert "k8s-advisor compare ha-kops dev" in done.err


@pytest.mark.long
def test_the_schema_knows_the_fields(run: Run) -> None:
    schema = json.loads(run("schema").out)
    assert schema["properties"].keys() >= yaml.safe_load(DESIGN).keys()
    assert "2020-12" in schema["$schema"], "editors check nothing without it"
    goals = schema["$defs"]["Goals"]["properties"]
    assert (
        goals["environment"]["description"]
        == "Environment that the cluster serves. Some rules apply only to production."
    )


@pytest.mark.parametrize("command", [[], *([name] for name in COMMANDS), ["designs", "restore"]])
def test_help_is_short_lines_without_ellipses(run: Run, command: list[str]) -> None:
    done = run(*command, "--help")
    assert done.code == ExitCode.OK
    assert done.err == ""
    prose = done.out
    for syntax in ("[ARGS]...", "DESIGN...", "[C...]", "REF..."):
        prose = prose.replace(syntax, "")
    assert "..." not in prose
    assert max(map(len, done.out.splitlines())) <= 80


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("k8s-advisor chec", "check"),
        ("k8s-advisor ha-k", "ha-kops"),
        ("k8s-advisor check ha-k", "ha-kops"),
        ("k8s-advisor compare dev 2016-t", "2016-true-ha"),
        ("k8s-advisor export ko", "kops"),
        ("k8s-advisor designs res", "restore"),
    ],
)
def test_the_shell_completes_commands_and_designs(home: Path, words: str, expected: str) -> None:
    done = subprocess.run(
        [sys.executable, "-c", "from advisor.__main__ import main; main()"],
        env={
            "K8S_ADVISOR_HOME": str(home),
            "_K8S_ADVISOR_COMPLETE": "bash_complete",
            "COMP_WORDS": words,
            "COMP_CWORD": str(len(words.split()) - 1),
        },
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.stderr == ""
    assert f"plain,{expected}" in done.stdout.splitlines()


@pytest.mark.parametrize("shell", ["bash", "zsh", "fish"])
def test_completion_scripts(run: Run, shell: str) -> None:
    done = run("completion", shell)
    assert done.code == ExitCode.OK
    assert "_K8S_ADVISOR_COMPLETE" in done.out


def test_an_unknown_word_is_reported_as_neither_a_command_nor_a_design(run: Run) -> None:
    assert 'Cannot find a command, file, saved design or preset named "chek".' in run("chek").err


def test_opening_a_deleted_design_suggests_restoring_it_instead_of_a_similar_name(run: Run) -> None:
    assert run("new", "checks").code == ExitCode.OK
    assert run("designs", "delete", "checks").code == ExitCode.OK
    done = run("checks")
    assert done.code == ExitCode.USAGE
    assert "k8s-advisor designs restore checks" in done.err
    assert "Did you mean" not in done.err


def test_unsaved_work_follows_a_rename(run):
    store, design = DesignStore(), presets.load("ha-kops")
    saved, recoveries = store.save("shop", design), RecoveryStore(store.root)
    autosave = recoveries.begin()
    autosave.write(design, origin="shop", digest=saved.digest)
    autosave.close()
    assert run("designs", "rename", "shop", "web").code == ExitCode.OK
    assert [work.origin for work in recoveries.pending()] == ["web"]


def test_a_duplicate_is_as_private_as_its_original(run: Run, home: Path) -> None:
    original = DesignStore(home).save("private", presets.load("dev")).path
    original.chmod(0o600)
    assert run("designs", "duplicate", "private", "second").code == ExitCode.OK
    assert original.with_stem("second").stat().st_mode & 0o777 == 0o600


@pytest.mark.slow
@pytest.mark.parametrize(
    "command",
    [
        "designs duplicate eks-standard lab-recommended",
        "designs rename other lab-recommended",
        "new lab-recommended --preset eks-standard",
        "ask eks-standard --name lab-recommended --no-input",
        "import cluster.yaml --name lab-recommended",
        "fix other --name lab-recommended",
        "propose --pods 10 --name lab",
    ],
)
def test_every_new_design_leaves_a_deleted_one_restorable(run, command):
    store = DesignStore()
    store.save("other", presets.text("eks-standard"))
    store.save("lab-recommended", "name: deleted\n")
    store.delete("lab-recommended")
    Path("cluster.yaml").write_text(EKSCTL)
    assert "k8s-advisor designs restore lab-recommended-deleted" in run(*command.split()).err
    assert run("designs", "restore", "lab-recommended-deleted").code == 0
    assert store.text("lab-recommended-deleted") == "name: deleted\n"
    assert store.versions("lab-recommended") == []


@pytest.mark.slow
@pytest.mark.parametrize(
    "command", ["check", "cost", "fix", "ask --no-input", "export eksctl -o out/"]
)
def test_a_design_with_a_merge_conflict_stops_the_command(run, command):
    text = "name: shop\n<<<<<<< HEAD\ntitle: a\n=======\ntitle: b\n>>>>>>> theirs\n"
    Path("shop.yaml").write_text(text)
    done = run(*command.split(), "shop.yaml")
    assert (done.code, Path("shop.yaml").read_text(), Path("out").exists()) == (2, text, False)
    assert "shop.yaml, line 2: found a merge conflict marker" in done.err


def test_the_list_has_the_price_and_what_tells_the_designs_apart(run, home):
    store, base = DesignStore(home), paths.replace(presets.load("eks-standard"), {"title": ""})
    store.save("one", base)
    store.save("lean", paths.replace(base, {"network.nat.mode": "single"}))
    store.save("own", presets.load("ha-kops"))

    def list_lines():
        return {line.split()[0]: line for line in run("designs", "list").out.splitlines()}

    lines = list_lines()
    assert f" ${api.cost(api.load(base)).evaluation.bill.total:,.0f}/month " in lines["one"]
    assert lines["one"].endswith("6 x m6i.2xlarge; Egress: One NAT gateway per AZ")
    assert lines["lean"].endswith("; Egress: Single NAT gateway")
    assert " kops, eu-central-1, " in lines["own"]
    assert "; Platform: Self-managed; Control plane: 3 nodes" in lines["own"]
    store.save("two", base)
    assert "Egress" not in list_lines()["one"], "most designs share that answer"


def test_a_design_without_prices_has_no_total(run, home):
    DesignStore(home).save(
        "far", Design(name="far", placement={"region": "xx-east-9", "zones": ["xx-east-9a"]})
    )
    done = run("designs", "list")
    assert (done.code, "$" in done.out) == (0, False)
    assert "not priced" in done.out
    assert "xx-east-9" in done.out


def test_compare_without_arguments_names_the_saved_designs(run, home):
    assert "designs presets" in run("compare").err
    DesignStore(home).save("shop", presets.load("dev"))
    done = run("compare")
    assert (done.code, "Saved designs: shop." in done.err) == (2, True)


@pytest.mark.parametrize(
    ("word", "hint"),
    [
        ("list", "designs list"),
        ("help", "run: k8s-advisor --help"),
        ("wizard", "without arguments"),
    ],
)
def test_a_word_that_is_no_command_names_the_right_one_unless_it_is_a_design(run, home, word, hint):
    assert hint in run(word).err
    assert hint in run(word, "designs").err
    DesignStore(home).save(word, presets.load("dev"))
    assert "must be a terminal" in run(word).err
