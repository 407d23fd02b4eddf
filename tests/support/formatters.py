"""A formatter that changes nearly every line of a folder, and none of its content."""

import json
import re


def reformat_text(name, text):
    """Return ``text`` with another layout, if it is YAML, JSON or Markdown."""
    if name.endswith(".yaml"):
        return "---\n" + re.sub(r"(?m)^(?!---|$)", "  ", text.removeprefix("---\n"))
    if name.endswith(".json"):
        return json.dumps(json.loads(text), indent="\t", sort_keys=True)
    if name.endswith(".md"):
        return re.sub(r"(?m)^- ", "*   ", text).replace("|---", "| ----- ").replace(" | ", "  | ")
    return text


def reformat_folder(folder, newline="\n"):
    """Reformat all such files below ``folder``."""
    for path in folder.rglob("*"):
        if path.suffix in (".yaml", ".json", ".md"):
            path.write_text(reformat_text(path.name, path.read_text()), newline=newline)
