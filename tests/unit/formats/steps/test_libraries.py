"""Shell libraries pass shellcheck, have distinct names, and are reduced to what is used."""

import re
from pathlib import Path

import pytest

import advisor
from advisor.formats.aws.steps.vpc_endpoints import CLUSTER_VPC
from advisor.formats.steps.calls import call_function
from advisor.formats.steps.library import (
    BASICS,
    COMMENT_LINE,
    Library,
    drop_unused_functions,
    merge_functions,
    read_functions,
)
from advisor.formats.steps.scripts import EXPORT_CHECK, LIFECYCLE, RUNNER, render_single_script
from advisor.formats.steps.step import Notice, Phase, Procedure, Step
from tests.support.step_scripts import shellcheck, shellcheck_files
from tests.unit.formats.steps.sandbox import (
    REVIEW,
    always,
    ensure,
    guard,
    once,
    render_folder,
    retire,
)
from tests.unit.formats.steps.test_single_script import ASKING

ROOT = Path(advisor.__file__).parent
FILES = [
    path.relative_to(ROOT).as_posix()
    for path in sorted(ROOT.rglob("*.sh"))
    if path.read_text().startswith("# shellcheck shell=bash")
]
"""The scripts of a bundle and of an instance are checked where they are assembled."""
RUNNERS = [f"formats/steps/{library.path}" for library in (RUNNER, EXPORT_CHECK, LIFECYCLE)]
STANDBYS = "formats/exporting/standbys.sh"
"""It is never pasted, and runs another apply.sh."""
HOOKS = {
    "steps",
    "notices",
    "set_up",
    "cluster_exists",
    "log_in",
    "inspect_cluster",
    "describe_creation_risks",
}
STEPS = (guard(1), once("a"), ensure("b", REVIEW), retire("c"), retire("d"))


def read_code(*files):
    return COMMENT_LINE.sub("", "".join((ROOT / file).read_text() for file in files))


def list_assigned(code):
    return set(re.findall(r"\b([A-Z_]+)\+?=", code))


@pytest.mark.parametrize("file", [file for file in FILES if file not in RUNNERS])
def test_a_library_has_only_functions_and_leaves_the_runner_alone(file):
    code, functions = read_code(file), read_functions(Library("advisor", file))
    assert COMMENT_LINE.sub("", "\n".join(functions.values())).split() == code.split()
    assert not functions.keys() & {*HOOKS, *read_functions(RUNNER), *read_functions(LIFECYCLE)}
    shared = list_assigned(code) & list_assigned(read_code(*RUNNERS))
    assert shared <= {"KUBE", "KUBECONFIG"} or file == STANDBYS
    assert not re.findall(r"\blocal (?:\S+ )*(?:status|path)\b", code), "zsh reserves these names"


def test_a_function_is_kept_with_its_comment_if_anything_calls_it():
    kept = "# About a.\na() {\n  b\n}\n\nb() { b; }\nc() { :; }\nc\n"
    assert drop_unused_functions(f"# About d.\nd() {{\n  a\n}}\n\n{kept}", "a\n  # d") == kept


def test_two_libraries_cannot_define_one_name():
    with pytest.raises(ValueError, match="redefines has_output, "):
        merge_functions([Library("advisor", f"formats/steps/{BASICS.path}")])


def test_a_call_needs_its_function():
    with pytest.raises(ValueError, match=r"shell/basics\.sh has no function say"):
        call_function(BASICS, "say")


def test_the_list_has_one_line_for_each_step_and_one_for_all_deletions():
    scripts = render_folder(
        *STEPS, always("Test the team's new EKS cluster", REVIEW, phase=Phase.CHANGE)
    )
    listed = re.sub(r"-[0-9a-f]{7} ", " ", scripts.script.partition("steps() {\n")[2])
    assert listed.splitlines() == [
        "  if is_creating; then",
        "    prepare mark_creation",
        "    ensure 'Create cluster' has add cluster",
        "    ensure 'Create api' has add api",
        "  fi",
        "  prepare true",
        "  open_receipts",
        "  until_finished guard perform guard work guard",
        "  once setting perform a work a",
        "  ensure 'Create b (asks you)' has do_create_b b",
        "  delete_retired",
        "  if is_changing; then",
        "    perform 'Test the team'\"'\"'s new EKS cluster (asks you)' do_test_team_new_eks",
        "  fi",
        "}",
        "",
        'apply_steps "$@"',
    ]
    assert "offer_step" not in scripts.library


def test_the_steps_of_the_other_phase_follow_as_else(running):
    phases = [Phase.CHANGE, Phase.CREATION, Phase.CHANGE, Phase.BOTH, Phase.CREATION]
    running.export(*(always(str(number), phase=phase) for number, phase in enumerate(phases)))
    assert running.read("apply.sh").count("else") == 1
    assert running.apply() == ("0 2 3", 0)


@pytest.mark.long
@pytest.mark.needs("shellcheck")
def test_the_libraries_pass_shellcheck():
    assert not shellcheck_files(FILES, ROOT)


@pytest.mark.long
@pytest.mark.needs("shellcheck")
def test_each_kind_of_step_passes_shellcheck(empty):
    steps, notices = (*STEPS, *ASKING), [Notice(REVIEW)]
    empty.export(*steps, notices=notices)
    assert not shellcheck_files(["apply.sh", "apply/steps.sh", "apply/library.sh"], empty.root)
    assert not shellcheck([render_single_script(Procedure(steps, notices))], empty.root)


def test_a_folder_defines_the_functions_that_its_steps_call():
    step = Step("Find the VPC", [CLUSTER_VPC])
    assert "describe_cluster()" in render_folder(step).library
    assert "describe_cluster()" not in render_folder().library
