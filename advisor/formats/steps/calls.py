"""One call of a program or shell function, as words. Conditions and loops belong in a library."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Final

from advisor.formats.steps.library import Library, read_functions
from advisor.model.shell import quote_shell_word

WIDTH: Final = 100


@dataclass(frozen=True, slots=True)
class Expansion:
    """A word that the shell expands, such as ``"$VPC_ID"``. Quote any user text within it."""

    text: str


Word = str | Expansion
"""A ``str`` is one literal argument, whatever it contains."""


@dataclass(frozen=True, slots=True)
class Call:
    """A simple command."""

    words: tuple[Word, ...]
    library: Library | None = None
    """Where its function is defined. A program has none."""
    into: str = ""
    """The variable that gets its output."""

    def extend(self, *words: Word) -> Call:
        """Return the call with further arguments."""
        return replace(self, words=(*self.words, *words))

    def format(self) -> str:
        """Return the command on one line."""
        return " ".join(self._list_pieces())

    def wrap(self, indent: str = "", suffix: str = "") -> list[str]:
        """Return the command as continued lines, with ``suffix`` at the end of the last."""
        pieces = self._list_pieces()
        pieces[-1] += suffix
        lines = [indent + pieces[0]]
        for piece in pieces[1:]:
            if len(f"{lines[-1]} {piece} \\") <= WIDTH:
                lines[-1] += f" {piece}"
            else:
                lines[-1] += " \\"
                lines.append(f"{indent}  {piece}")
        return lines

    def _list_pieces(self) -> list[str]:
        """An option stays next to its value."""
        pieces: list[str] = []
        expects_value = False
        for word in map(format_word, self.words):
            is_option = word.startswith("-")
            if expects_value and not is_option:
                pieces[-1] += f" {word}"
            else:
                pieces.append(word)
            expects_value = is_option and "=" not in word
        if self.into:
            pieces[0] = f"{self.into}=$({pieces[0]}"
            pieces[-1] += ")"
        return pieces


def call_program(*words: Word, into: str = "") -> Call:
    """Return the call of a program, a script or a shell builtin."""
    return Call(words, into=into)


def call_function(library: Library, name: str, *words: Word, into: str = "") -> Call:
    """Return the call of a function of ``library``."""
    if name not in read_functions(library):
        raise ValueError(f"{library.path} has no function {name}")
    return Call((name, *words), library, into)


def expand_variable(name: str, prefix: str = "") -> Expansion:
    """Return the word for the value of a shell variable, after the literal ``prefix``."""
    start = quote_shell_word(prefix) if prefix else ""
    return Expansion(f'{start}"${name}"')


def format_word(word: Word) -> str:
    """Return ``word`` as it is typed."""
    return word.text if isinstance(word, Expansion) else quote_shell_word(word)
