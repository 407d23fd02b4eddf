"""Read the blocks of commands that k8s-advisor prints, and paste them into a shell."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Iterable, Sequence
from pathlib import Path
from shlex import quote
from shutil import which
from tempfile import mkdtemp
from typing import NamedTuple

from advisor.formats.steps.command_blocks import format_block
from tests.support.sample_sizes import is_exhaustive
from tests.support.step_scripts import open_terminal

_INTERACTIVE = {"bash": ("--norc", "--noediting", "-i"), "zsh": ("--no-rcs", "--no-zle", "-i")}
SCRIPT = "script"
"""In place of a shell: each block is a script, which runs in a terminal."""
_PROGRAMS = (
    "aws awk base64 basename cat clusterawsadm clusterctl cp curl cut date diff eksctl envsubst "
    "grep head helm hostname install jq k8s-advisor kops kubeadm kubectl mkdir mktemp modprobe od "
    "openssl patch rm sed seq sha256sum sleep sort sudo swapoff sysctl systemctl tail terraform "
    "tofu tr"
)
_FILE_REDIRECTION = re.compile(r'([<>] ?)(?:[\w-]*[./][\w./-]+|(?<= )"\$\d")')
"""The blocks for nodes write to /etc."""
_SHELL_ERROR = r".*(?:command not found|event not found|no matches found|(?:syntax|parse) error).*"


def join_block(commands: Iterable[str]) -> str:
    """Return the text that is printed for ``commands``."""
    return "\n".join(format_block(commands))


def read_blocks(markdown: str) -> list[str]:
    """Return the shell blocks of a page."""
    return re.findall(r"```sh\n(.*?)\n```", markdown, re.DOTALL)


def read_terminal_blocks(text: str) -> list[str]:
    """Return each run of indented lines that follows a blank line."""
    return re.findall(r"\n\n(  .*(?:\n  .*)*)", text)


class Paste(NamedTuple):
    """One paste of a block."""

    block: str
    calls: list[str]
    code: int
    failed: int | None
    """The position of the call that was made to fail."""


def paste_with_each_failure(
    shell: str, blocks: Sequence[str], folder: Path, *, is_missing: bool = False
) -> list[Paste]:
    """Paste each block once for each call that can fail in it, and then without a failure."""
    clean = _paste(shell, [Paste(block, [], 0, None) for block in blocks], folder, is_missing)
    planned = [
        paste._replace(failed=failed)
        for paste in clean
        for failed in (*_choose_calls(paste.calls), None)
    ]
    return _paste(shell, planned, folder, is_missing)


def _choose_calls(calls: Sequence[str]) -> list[int]:
    """Return the calls to fail. The small sample has the first of those that repeat."""
    kinds = [call.split()[:3] for call in calls]
    return [at for at, kind in enumerate(kinds) if is_exhaustive() or kinds.index(kind) == at]


def _paste(shell: str, planned: Sequence[Paste], folder: Path, is_missing: bool) -> list[Paste]:
    folder = Path(mkdtemp(dir=folder))
    lines = [f". {quote(str(Path(__file__).with_name('failing_tools.sh')))}"]
    if shell == SCRIPT:
        lines.append(f". {quote(str(Path(__file__).with_name('answering_user.sh')))}")
    for number, (block, calls, _, failed) in enumerate(planned):
        call = "" if failed is None else calls[failed]
        count = calls[:failed].count(call) + 1
        typed = _FILE_REDIRECTION.sub(r"\1/dev/null", block).replace("$$-$RANDOM", "1")
        if shell == SCRIPT:
            (folder / f"{number}.sh").write_text(typed)
            typed = f"(. ./{number}.sh)"
        lines += [
            f'LOG="$HOME/{number}.log" FAILING={quote(call)} FAILING_NUMBER={count}',
            typed,
            'echo $? >>"$LOG"',
        ]
    (folder / "typed").write_text("\n".join(lines) + "\n")
    scripts = set(re.findall(r"[\w./-]*/[\w-]+\.sh", " ".join(paste.block for paste in planned)))
    scripts |= {f"value{name}" for name in scripts if name.startswith("/")}  # in "$FOLDER"
    text = " ".join({paste.block for paste in planned})
    variables = dict.fromkeys(re.findall(r"\$\{([A-Z]\w+):\?", text), "value")
    variables |= dict.fromkeys(re.findall(r'\$\{([A-Z]\w+)-\}" = yes', text), "yes")
    variables |= {
        "PROGRAMS": " ".join((_PROGRAMS, *scripts)),
        "IS_MISSING": "yes" * is_missing,
        "GREP": which("grep"),
        "HOME": str(folder),
    }
    is_script = shell == SCRIPT
    with open_terminal() if is_script else (folder / "typed").open() as stdin:
        done = subprocess.run(
            [which("bash"), "typed"] if is_script else [which(shell), *_INTERACTIVE[shell]],
            stdin=stdin, cwd=folder, env=variables, capture_output=True, text=True,
            start_new_session=True, timeout=300, check=False,
        )  # fmt: skip
    errors = re.findall(_SHELL_ERROR, done.stderr)
    assert not errors, errors
    results = []
    for number, paste in enumerate(planned):
        *calls, code = (folder / f"{number}.log").read_text().splitlines() or [""]
        assert code.isdigit(), f"The shell was closed by:\n{paste.block}\n{done.stderr[-300:]}"
        # A repeated paste can skip what the one before it completed.
        failed = calls.index("FAILED") - 1 if "FAILED" in calls else None
        calls = [call for call in calls if call != "FAILED"]
        results.append(Paste(paste.block, calls, int(code), failed))
    return results
