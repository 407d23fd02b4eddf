"""Shell quoting. Every value in a generated command or script must pass through here."""

from __future__ import annotations

from shlex import quote

_ESCAPES = {"'": r"\'", "\\": r"\\"}


def quote_shell_word(text: str) -> str:
    """Quote ``text`` as a single shell word, or part of one, on one line.

    Do not use the result inside quotes, because it would close them.
    """
    if text.isprintable():
        return quote(text)
    # A line break would end the comment or code block that contains the command.
    return f"$'{''.join(map(_escape_character, text))}'"


def _escape_character(char: str) -> str:
    if char.isprintable():
        return _ESCAPES.get(char, char)
    # The Bash 3.2 of macOS has no \u escape, and later versions need a UTF-8 locale for it.
    return "".join(f"\\x{byte:02x}" for byte in char.encode("utf-8", "surrogatepass"))
