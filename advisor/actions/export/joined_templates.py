"""Keep the templates of several CloudFormation stacks from being written as one file."""

from __future__ import annotations

from advisor.errors import ExportError
from advisor.model.vocabulary import Tool


def reject_joined_templates(tool: str, text: str) -> None:
    """Raise ``ExportError`` if ``text`` has several templates. An import keeps them as one text."""
    if tool != Tool.CLOUDFORMATION or "\n---" not in text:
        return
    from advisor.formats.yaml.documents import parse_documents  # slow to import

    count = len(parse_documents(text, name="the imported files").documents)
    if count > 1:
        raise ExportError(
            f"Cannot write {count} CloudFormation stacks as one template.",
            hint="Edit the templates where they are: export a saved import with -o and the path "
            "that you imported, or run fix or upgrade on a template.",
        )
