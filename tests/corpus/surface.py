"""What programs and people rely on, a line each: the promises of docs/compatibility.md.

``make corpus`` adds new lines to ``surface.txt``. One that is gone stays there until somebody takes
it out by hand: a break is a decision.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import click

from advisor.cli import root
from advisor.errors import ExitCode
from advisor.store.settings import Settings
from tests.corpus.program import answer, away
from tests.corpus.python_surface import (
    describe_name,
    describe_plugin_interface,
    describe_public_api,
    list_promised_names,
)
from tests.released.store_data import RELEASES, unpack

FILE = Path(__file__).with_name("surface.txt")

# Every command that answers in JSON, with what makes it say as much as it can.
JSON = {
    "advise": [
        "cluster.yaml",
        "--warnings",
        "--rule",
        "ETCD-011",
        "--rule",
        "SEC-004",
        "--rule",
        "UPG-009",
    ],
    "availability": ["ha-kops"],
    "check": ["cluster.yaml", "prod"],
    "compare": ["2018-kops", "ha-kops"],
    "cost": ["spot-saver"],
    "cost --assumptions": ["ha-kops"],
    "cost --control-planes": ["ha-kops"],
    "cost --sensitivity": ["ha-kops"],
    "cost diff": ["2018-kops", "ha-kops"],
    "designs history": ["prod"],
    "designs list": [],
    "designs presets": [],
    "explore": ["spot-saver"],
    "explain": ["ETCD-005", "prod"],
    "fix": ["2018-kops", "-o", "fixed.yaml"],
    "import": ["cluster.yaml", "--name", "imported"],
    "propose": [],
    "prices coverage": [],
    "prices diff": [],
    "prices status": [],
    "rules list": [],
    "rules search": ["etcd"],
    "upgrade": ["cluster.yaml", "--manifests", "."],
    "whatif": ["dev", "--fail", "zone:eu-central-1a"],
}
NOT_PROMISED = {"rules stats"}
"""For those who write rules."""


def surface() -> set[str]:
    """All lines of this state."""
    with TemporaryDirectory() as folder, away(Path(folder)):
        unpack(max(RELEASES), home=Path(folder), work=Path.cwd())
        # An object that no check reads, so that results have a gap.
        Path("widget.yaml").write_text(
            "{apiVersion: acme.test/v1, kind: Widget, metadata: {name: a}}"
        )
        return {
            *_commands(root, "k8s-advisor", click.Context(root)),
            *(f"exit code {code.value} {code.name}" for code in ExitCode),
            *(f"settings {name}" for name in Settings.model_fields),
            *(
                f"rule {name}"
                for rule in _answers("rules list")
                if not rule["pack"]
                for name in (rule["id"], *rule["aliases"])
            ),
            *(f"preset {each['name']}" for each in _answers("designs presets")),
            *_design_fields(),
            *(line for name in list_promised_names(read()) for line in describe_name(name)),
            *describe_public_api(),
            *describe_plugin_interface(),
            *(f"json {name}: {path}" for name in JSON for path in _keys(_answers(name), "")),
        }


def read() -> set[str]:
    """The lines that are promised."""
    return set(FILE.read_text(encoding="utf-8").splitlines())


def write(lines: Iterable[str]) -> None:
    """Promise these lines."""
    FILE.write_text("".join(f"{line}\n" for line in sorted(lines)), encoding="utf-8")


def _commands(command: click.Command, name: str, ctx: click.Context) -> Iterator[str]:
    yield name
    for parameter in command.params:
        words = getattr(parameter.type, "choices", ())
        for option in parameter.opts if isinstance(parameter, click.Option) else ():
            yield f"{name} {option}"
            yield from (f"{name} {option} {word}" for word in words if option.startswith("--"))
    if isinstance(command, click.Group):
        for each in command.list_commands(ctx):
            inner = command.get_command(ctx, each)
            assert inner is not None
            yield from _commands(inner, f"{name} {each}", click.Context(inner, parent=ctx))


def _design_fields() -> Iterator[str]:
    """Every field of a design with the words it takes, from the schema of the file."""
    schema = json.loads(answer("schema"))

    def fields(node: dict[str, Any], path: str) -> Iterator[str]:
        if "$ref" in node:
            node = schema["$defs"][node["$ref"].rpartition("/")[2]]
        for word in node.get("enum", ()):
            yield f"design {path} {word}"
        for name, inner in node.get("properties", {}).items():
            yield f"design {path}.{name}".replace("design .", "design ")
            yield from fields(inner, f"{path}.{name}".lstrip("."))
        if "items" in node:
            yield from fields(node["items"], f"{path}[]")
        for other in node.get("anyOf", ()):
            yield from fields(other, path)

    return fields(schema, "")


def _answers(command: str) -> list[Any]:
    said = answer(*command.split(), *JSON[command], "--format", "json")
    return [json.loads(line) for line in said.partition("--- exit code")[0].splitlines()]


def _keys(value: Any, path: str) -> Iterator[str]:
    if isinstance(value, list):
        for each in value:
            yield from _keys(each, f"{path}[]" if path else "")
    elif isinstance(value, dict):
        # Keys that are data, such as zones or names, stand as one; so do values of designs.
        named = all(key.isidentifier() and key.islower() for key in value)
        for key, inner in value.items():
            here = (f"{path}.{key}" if named else f"{path}.*").lstrip(".")
            yield here
            if path == "regions[].kinds" and key.isidentifier():  # fixed keys beside "spot average"
                yield f"{path}.{key}"
            if key not in ("value", "old", "new", "fix", "remedy"):
                yield from _keys(inner, here)
