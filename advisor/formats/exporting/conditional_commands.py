"""Compound shell commands that fail if any part fails, in bash and zsh without options."""

from __future__ import annotations

from typing import Final

from advisor.formats.exporting.shell import quote_shell_word
from advisor.formats.steps.lines import Command

RANDOM_KEY: Final = "head -c 32 /dev/urandom | base64"

_NOT_FOUND: Final = {
    "aws cloudformation": "Stack with id",  # a missing SSO token "does not exist" too
    "aws iam": "NoSuchEntity",
    "aws": "NotFound",
    "eksctl": "ResourceNotFoundException",
    "helm": "release: not found",
    "kops get instancegroup": "instancegroup not found",
    "kops get secrets": "no secrets found",
    "kops get sshpublickeys": "no SSH public key found",
    "kubectl": "(NotFound)",
}
"""What a lookup prints for a missing subject, and not for expired credentials or a missing tool.

From kops 1.37.0 (cmd/kops/get_*.go) and eksctl 0.215.0 (pkg/actions/nodegroup/get.go).
"""
_REPORT_FAILURE: Final = 'echo "$answer" >&2; false'


def run_if_present(lookup: str, command: str, *, not_found: str = "") -> Command:
    """Return ``command``, which is skipped if ``lookup`` reports that its subject is missing.

    Any other failure of ``lookup`` is an error. ``not_found`` replaces the tool's usual message.
    ``command`` can read the output of ``lookup`` as ``$answer``.
    """
    return Command(
        f"if answer=$({lookup} 2>&1); then {command}; "
        f"elif [[ $answer != {_format_pattern(lookup, not_found)} ]]; then {_REPORT_FAILURE}; fi"
    )


def run_if_missing(
    lookup: str, command: str, *, not_found: str = "", otherwise: str = "true"
) -> Command:
    """Return ``command``, which runs only if ``lookup`` reports that its subject is missing."""
    return Command(
        f"if answer=$({lookup} 2>&1); then {otherwise}; "
        f"elif [[ $answer == {_format_pattern(lookup, not_found)} ]]; then {command}; "
        f"else {_REPORT_FAILURE}; fi"
    )


def run_if_empty(lookup: str, command: str) -> Command:
    """Return ``command``, which runs only if ``lookup`` succeeds and prints nothing."""
    return Command(f'found=$({lookup}) && if [ -z "$found" ]; then {command}; fi')


def run_unless_empty(lookup: str, command: str) -> Command:
    """Return ``command``, which reads the output of ``lookup`` as ``$found``, if there is any."""
    return Command(f'found=$({lookup}) && if [ -n "$found" ]; then {command}; fi')


def undo_on_failure(command: str, undo: str) -> Command:
    """Return ``command``. If it fails, ``undo`` runs, and the block still stops."""
    return Command(f"{command} || {{ {undo}; false; }}")


def pipe_on_success(source: str, command: str, variable: str = "config") -> Command:
    """Return ``source | command``, except that ``command`` starts only if ``source`` succeeded."""
    return Command(f"{variable}=$({source}) && printf '%s\\n' \"${variable}\" | {command}")


def split_variable(name: str) -> str:
    """Return the words of a variable as separate arguments. zsh does not split ``$name``."""
    return f'$(echo "${name}")'


def run_for_each(name: str, lookup: str, command: str) -> Command:
    """Return a loop that runs ``command`` with each word that ``lookup`` prints as ``$name``."""
    # In parentheses, exit ends only the loop.
    loop = f"(for {name} in {split_variable('found')}; do {command} || exit; done)"
    return Command(f"found=$({lookup}) && {loop}")


def pipe_new_key(template: str, generator: str, command: str) -> Command:
    """Return ``command``, which reads ``template`` with the output of ``generator`` for ``%s``.

    The key stays in neither a file nor the user's shell.
    """
    fill = f"printf '{template}' \"$key\""
    return Command(f"(set -o pipefail; key=$({generator}) && {fill} | {command})")


def _format_pattern(lookup: str, not_found: str) -> str:
    known = [text for start, text in _NOT_FOUND.items() if f"$({start}" in f"$({lookup}"]
    return f"*{quote_shell_word(not_found or known[0])}*"
