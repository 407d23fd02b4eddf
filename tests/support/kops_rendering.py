"""Read the add-on manifests and IAM policies that the kops oracle rendered for a cluster."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import NamedTuple


class RenderedObject(NamedTuple):
    """An object of one of kops's add-ons. ``serves`` has the API versions and kind of a CRD."""

    api_version: str
    kind: str
    namespace: str
    name: str
    serves: tuple[tuple[str, str], ...]


def list_addon_objects(folder: Path) -> Iterator[RenderedObject]:
    """Yield the objects that kops applies to the cluster."""
    for file in sorted(folder.glob("data/aws_s3_object_*-addons-*")):
        if "-addons-bootstrap_" not in file.name:
            yield from map(_read_object, re.split(r"\n+---\n+", file.read_text()))


def list_policy_actions(folder: Path) -> Iterator[set[str]]:
    """Yield the actions that each IAM role of the cluster is allowed."""
    for file in folder.glob("data/aws_iam_role_policy_*"):
        actions = (statement["Action"] for statement in json.loads(file.read_text())["Statement"])
        yield {name for group in actions for name in ([group] if isinstance(group, str) else group)}


@cache
def _read_object(text: str) -> RenderedObject:
    """kops writes YAML in one style, and parsing its CRDs would take seconds for each cluster."""

    def find(pattern: str) -> str:
        match = re.search(pattern, text, re.MULTILINE)
        return match[1] if match else ""

    metadata = r"^metadata:\n(?: .*\n|\n)*?  {}: (\S+)"
    kind, serves = find(r"^kind: (\S+)"), ()
    if kind == "CustomResourceDefinition":
        group, served = find(r"^  group: (\S+)"), find(r"^    kind: (\S+)")
        versions = re.findall(r"^  [- ] name: (v\d\w*)$", text, re.MULTILINE)
        serves = tuple((f"{group}/{version}", served) for version in versions)
    namespace, name = find(metadata.format("namespace")), find(metadata.format("name"))
    return RenderedObject(find(r"^apiVersion: (\S+)"), kind, namespace, name, serves)
