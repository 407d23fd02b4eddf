"""Run commands in a real shell, with a model in place of the tools."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.support.fake_tools.call import Call
from tests.support.fake_tools.toolbox import ScriptRun, Toolbox


def run_in_shell(
    execute: Callable[[list[str]], str | None],
    commands: Iterable[str],
    variables: Mapping[str, str] | None = None,
    *,
    shell: str = "bash",
    folder: Path = Path(),
) -> ScriptRun:
    """Run ``commands`` until one fails. ``execute`` gets piped input as a file instead of ``-``."""
    with TemporaryDirectory() as scratch:
        piped = Path(scratch, "input")

        def answer(tool: str, call: Call) -> str:
            piped.write_text(call.input)
            words = [str(piped) if word == "-" else word for word in call.arguments]
            return f"{output}\n" if (output := execute([tool, *words])) else ""

        toolbox = Toolbox(Path(scratch, "bin"))
        toolbox.tools |= {name: partial(answer, name) for name in toolbox.tools if name != "sleep"}
        script = " &&\n".join(f"{{ {command}\n}}" for command in commands)
        return toolbox.run([shell, "-c", script], folder, variables or {})


def list_calls(commands: Iterable[str]) -> list[str]:
    """Return ``commands`` without the definitions with which they start."""
    return [each.rpartition("} && ")[2] for each in commands]
