"""Run the scripts of small procedures against the functions of stubs.sh."""

import subprocess
from pathlib import Path
from typing import NamedTuple

from advisor.formats.steps.calls import call_program, expand_variable
from advisor.formats.steps.scripts import (
    APPLY_SCRIPT,
    DETAILS_FILE,
    LIBRARY_FILE,
    MARK_CREATION,
    render_apply_scripts,
    render_single_script,
)
from advisor.formats.steps.step import (
    Consent,
    Lifecycle,
    Once,
    Phase,
    Procedure,
    Prose,
    Resource,
    Step,
)
from tests.support.step_scripts import open_terminal

STUBS = Path(__file__).with_name("stubs.sh")
HOSTILE = 'it\'s "$(touch injected)" `touch injected` * \n\x1b[2J; touch injected #'
NOTE, REVIEW, PERSON = (Prose(f"About {each.name}.", each) for each in Consent)
CONNECT = Step("", [call_program("true")], connects=True)
LIFECYCLE = Lifecycle(
    exists=call_program("has", "cluster"),
    log_in=call_program("log_call", "login", expand_variable("KUBECONFIG")),
    setup=[call_program("log_call", "setup")],
    inspections=[call_program("log_call", "inspect")],
)


def work(*words):
    return call_program("work", *words)


def always(name, *prose, **settings):
    return Step(name, [*prose, work(name)], **settings)


def once(value, *prose, **settings):
    return always(value, *prose, once=Once("setting", value), **settings)


def guard(value, **settings):
    return always("guard", once=Once("guard", value, lasts_whole_run=True), **settings)


def ensure(name, *prose, **settings):
    parts = [*prose, call_program("add", name)]
    return Step(f"Create {name}", parts, check=call_program("has", name), **settings)


def retire(name, *prose, **settings):
    parts, check = [*prose, call_program("drop", name)], call_program("has", name)
    return Step(f"Delete {name}", parts, check=check, deletes=Resource("group", name), **settings)


def render_folder(*steps, notices=(), current=(), new_cluster=""):
    """Return the scripts that create a cluster and its API, and then run ``steps``."""
    creation = [ensure(name, phase=Phase.CREATION) for name in ("cluster", "api")]
    steps = [MARK_CREATION, *creation, *([] if CONNECT in steps else [CONNECT]), *steps]
    procedure = Procedure(steps, notices, {"CLUSTER": "shop", "REGION": "eu-west-1"})
    resources = [Resource("group", name) for name in current]
    return render_apply_scripts(procedure, LIFECYCLE, resources, new_cluster)


class Run(NamedTuple):
    code: int
    output: str
    calls: list[str]

    @property
    def result(self):
        """What the steps did, and the exit code."""
        done = (call.removeprefix("work ") for call in self.calls if call.startswith("work "))
        return " ".join(done), self.code


class Sandbox:
    """A script, and the things that exist."""

    def __init__(self, root):
        self.root = root
        (root / "apply").mkdir()

    def export(self, *steps, **settings):
        names = APPLY_SCRIPT, DETAILS_FILE, LIBRARY_FILE
        for name, text in zip(names, render_folder(*steps, **settings), strict=True):
            (self.root / name).write_text(text)
        return self

    def write_single(self, *steps, notices=(), setup=()):
        return self.write(render_single_script(Procedure(steps, notices), setup))

    def write(self, script):
        (self.root / APPLY_SCRIPT).write_text(script)
        return self

    def set(self, **things):
        for name, value in things.items():
            (self.root / name).write_text(f"{value}\n" if value else "")
        return self

    def read(self, name):
        return (self.root / name).read_text().strip()

    def run(self, *options, answers=None, **variables):
        """Without ``answers``, the input is a pipe that says yes."""
        self.set(calls="")
        variables |= {"PATH": "/usr/bin:/bin", "BASH_ENV": STUBS, "STATE": self.root}
        with open_terminal(*answers or ()) as terminal:
            source = {"input": "yes\n" * 9} if answers is None else {"stdin": terminal}
            done = subprocess.run(
                ["bash", self.root / APPLY_SCRIPT, *options], cwd=self.root / "apply",
                env=variables, capture_output=True, text=True, timeout=60, check=False, **source,
            )  # fmt: skip
        assert not list(self.root.rglob("injected"))
        return Run(done.returncode, done.stdout + done.stderr, self.read("calls").splitlines())

    def apply(self, *options, **variables):
        return self.run("--yes", *options, **variables).result
