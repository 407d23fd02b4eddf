"""Find the state backend that a user has enabled in a Terraform file."""

from __future__ import annotations

import json
from typing import Final

from advisor.formats.terraform.hcl.parser import list_blocks, parse_source
from advisor.model.values.lists import wrap_in_list

BACKEND_FILE: Final = "backend.tf"
_KINDS: Final = ("backend", "cloud")


def extract_backend(source: bytes) -> bytes | None:
    """Return a file with only the ``backend`` or ``cloud`` block of ``source``, if it has one."""
    source = source.removeprefix(b"\xef\xbb\xbf").replace(b"\r\n", b"\n")
    bodies = (node for node in parse_source(source).named_children if node.type == "body")
    for settings in (block for body in bodies for block in list_blocks(body, "")):
        if settings.kind != "terraform":
            continue
        for block in list_blocks(settings.body, ""):
            if block.kind in _KINDS:
                return b"terraform {\n  " + source[block.spot.start : block.spot.end] + b"\n}\n"
    return None


def has_json_backend(source: bytes) -> bool:
    """Return whether a ``.tf.json`` file has a ``backend`` or ``cloud`` block."""
    try:
        settings = json.loads(source)["terraform"]
        blocks = wrap_in_list(settings)
        return any(kind in block for block in blocks for kind in _KINDS)
    except (ValueError, TypeError, KeyError, RecursionError):
        return False
