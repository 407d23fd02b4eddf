"""Shell quoting for exported commands and scripts."""

from advisor.model.shell import quote_shell_word

__all__ = ["format_command", "format_option", "quote_shell_word"]


def format_command(*words: str) -> str:
    """Join ``words`` into a command in which each is one literal argument."""
    return " ".join(map(quote_shell_word, words))


def format_option(name: str, value: str) -> str:
    """Return `` --name value`` for appending to a command, or nothing if the value is unknown."""
    return f" --{name} {quote_shell_word(value)}" if value else ""
