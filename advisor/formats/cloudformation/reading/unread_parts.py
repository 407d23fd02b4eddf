"""Find the parts of templates that only CloudFormation can expand."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Final

from advisor.formats.aws.resources import AwsResources
from advisor.formats.cloudformation.reading.findings import build_pitfall_diagnostic
from advisor.formats.cloudformation.reading.references import NestedStacks
from advisor.formats.import_result import Diagnostic, Place
from advisor.formats.yaml.documents import Tree
from advisor.model.text import printable
from advisor.model.values.lists import wrap_in_list

_NESTED: Final = ("AWS::CloudFormation::Stack", "AWS::Serverless::Application")
_CDK_PROVIDER_PREFIX: Final = "awscdkawseks"
"""Prefix of the CDK's nested provider stacks, which contain no cluster settings."""
_HARMLESS: Final = ("AWS::LanguageExtensions",)
"""Transforms that only add intrinsic functions."""
_TITLE: Final = "Part of the template was not checked"


def report_unread_parts(templates: AwsResources) -> Iterator[Diagnostic]:
    """Report the macros, loops, modules and nested stacks that were not read."""
    for number, document in enumerate(templates.documents):
        yield from _report_macros(document, number)
        yield from _report_loops(document, (number,))
    nested = NestedStacks(templates.documents)
    for resource in templates.all:
        if resource.name.startswith(_CDK_PROVIDER_PREFIX) or nested.has_template(
            resource.document, resource.name
        ):
            continue
        if resource.kind in _NESTED:
            yield _build_unread_warning(
                resource.place,
                f'The template of nested stack "{resource.name}" was not read.',
                "Import a folder that also contains the nested template.",
            )
        elif resource.kind.endswith("::MODULE"):
            yield _build_unread_warning(
                resource.place,
                f'Module "{resource.name}" ({printable(resource.kind)}) was not expanded.',
                "Import the processed template: aws cloudformation get-template "
                "--template-stage Processed.",
            )


def _build_unread_warning(place: Place, message: str, remedy: str) -> Diagnostic:
    return build_pitfall_diagnostic("040", place, message, remedy, title=_TITLE)


def _report_macros(document: Tree, number: int) -> Iterator[Diagnostic]:
    stated = document.get("Transform")
    items = wrap_in_list(stated)
    for each in items:
        name = each.get("Name") if isinstance(each, dict) else each
        if isinstance(name, str) and name not in _HARMLESS:
            yield _build_unread_warning(
                (number, "Transform"),
                f"Macro {printable(name)} transforms the template at deployment; its output was "
                f"not read.",
                "Import the processed template: aws cloudformation get-template "
                "--template-stage Processed.",
            )


def _report_loops(value: Any, place: Place) -> Iterator[Diagnostic]:
    if isinstance(value, dict):
        for key, inner in value.items():
            name = str(key)
            if name.startswith("Fn::ForEach") or name == "Fn::Transform":
                yield _build_unread_warning(
                    (*place, name),
                    f"The output of {printable(name)} was not read.",
                    "Import the processed template: aws cloudformation get-template "
                    "--template-stage Processed.",
                )
            else:
                yield from _report_loops(inner, (*place, name))
    elif isinstance(value, list):
        for i, inner in enumerate(value):
            yield from _report_loops(inner, (*place, i))
