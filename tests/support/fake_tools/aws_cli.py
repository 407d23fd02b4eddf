"""The command line of the AWS CLI 2: arguments, ``--query`` and ``--output``.

Services, operations, options and response fields come from botocore's service models.
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any

import botocore.session
import jmespath
from botocore import xform_name
from botocore.exceptions import DataNotFoundError
from botocore.model import OperationModel, ServiceModel, Shape
from botocore.validate import ParamValidator

from tests.support.fake_tools.call import ToolError

USAGE_ERROR = 252
_GLOBAL_OPTIONS = {"region", "profile", "output", "query", "no-cli-pager", "cli-input-json"}
_CUSTOM_COMMANDS = {
    # The required options, the other options and the number of positional arguments.
    "cloudformation deploy": (
        "stack-name template-file",
        (
            "capabilities parameter-overrides s3-bucket s3-prefix tags no-fail-on-empty-changeset "
            "disable-rollback no-execute-changeset"
        ),
        0,
    ),
    "eks update-kubeconfig": ("name", "alias kubeconfig role-arn", 0),
    "s3 cp": ("", "content-type recursive only-show-errors", 2),
    "s3 ls": ("", "recursive", 1),
    "s3 mb": ("", "", 1),
    "s3 rb": ("", "force", 1),
    "s3 rm": ("", "recursive", 1),
}


@dataclass(frozen=True)
class AwsCommand:
    """A valid command, such as ``eks describe-cluster`` or ``eks wait cluster-active``."""

    name: str
    positional: list[str]
    options: dict[str, list[str]]
    operation: OperationModel | None

    def get(self, option: str, default: str = "") -> str:
        """Return the first value of an option, named without its dashes."""
        return next(iter(self.options.get(option, ())), default)


def parse_command(arguments: Sequence[str]) -> AwsCommand:
    """Return the command, or fail as the CLI does before it sends a request."""
    words: list[str] = []
    options: dict[str, list[str]] = {}
    values = words
    for argument in arguments:
        if argument.startswith("--"):
            option, equals, value = argument[2:].partition("=")
            values = options[option] = [value] if equals else []
            if option == "recursive":  # a switch of aws s3, which a path can follow
                values = words
        else:
            values.append(argument)
    length = 3 if words[1:2] == ["wait"] else 2
    name, positional = " ".join(words[:length]), words[length:]
    if name in _CUSTOM_COMMANDS:
        required, optional, count = _CUSTOM_COMMANDS[name]
        _check_names(options, {*required.split(), *optional.split()}, required.split())
        operation = None
    else:
        operation, count = _find_operation(words[:length]), int(name == "s3api get-object")
        _check_options(operation, options)
    if len(positional) != count:
        raise ToolError(f"aws: [ERROR]: Unknown options: {' '.join(positional)}", USAGE_ERROR)
    return AwsCommand(name, positional, options, operation)


def format_response(command: AwsCommand, response: dict[str, Any]) -> str:
    """Apply ``--query`` and ``--output`` to a response."""
    result: Any = response
    if query := command.get("query"):
        try:
            result = jmespath.search(query, response)
        except jmespath.exceptions.JMESPathError as error:
            raise ToolError(f"Bad value for --query {query}: {error}", USAGE_ERROR) from None
    if command.get("output", "json") == "json":
        return "" if result == {} else json.dumps(result, indent=4) + "\n"
    if isinstance(result, dict):
        result = list(result.values())
    if not isinstance(result, list):
        return f"{result}\n"
    rows = result if all(isinstance(row, list) for row in result) else [result]
    return "".join("\t".join(map(str, row)) + "\n" for row in rows)


def build_example(shape: Shape | None, depth: int = 7) -> Any:
    """Return a response with every field of ``shape``, so that only a wrong query finds nothing."""
    if shape is None or depth == 0 or shape.type_name == "map":
        return {}
    if shape.type_name == "structure":
        return {name: build_example(member, depth - 1) for name, member in shape.members.items()}
    if shape.type_name == "list":
        return [build_example(shape.member, depth - 1)]
    return {"boolean": False, "integer": 1, "long": 1}.get(shape.type_name, "looked-up")


@cache
def _get_session() -> botocore.session.Session:
    return botocore.session.Session()


@cache
def _load_service(name: str) -> tuple[ServiceModel, dict[str, str]]:
    model = _get_session().get_service_model(name)
    return model, {xform_name(operation, "-"): operation for operation in model.operation_names}


def _find_operation(words: Sequence[str]) -> OperationModel:
    try:
        service = {"s3api": "s3", "s3": ""}.get(words[0], words[0])
        model, operations = _load_service(service)
        if words[1] != "wait":
            return model.operation_model(operations[words[1]])
        waiters = _get_session().get_waiter_model(service)
        names = {xform_name(waiter, "-"): waiter for waiter in waiters.waiter_names}
        return model.operation_model(waiters.get_waiter(names[words[2]]).operation)
    except (DataNotFoundError, LookupError):
        raise ToolError(f"aws: [ERROR]: Invalid choice: {' '.join(words)}", USAGE_ERROR) from None


def _check_names(options: dict[str, list[str]], known: set[str], required: Sequence[str]) -> None:
    if unknown := sorted(options.keys() - known - _GLOBAL_OPTIONS):
        raise ToolError(f"aws: [ERROR]: Unknown options: --{unknown[0]}", USAGE_ERROR)
    missing = [name for name in required if not options.keys() & {name, f"no-{name}"}]
    if missing and "cli-input-json" not in options:
        raise ToolError(
            f"aws: [ERROR]: the following arguments are required: --{missing[0]}", USAGE_ERROR
        )


def _check_options(operation: OperationModel, options: dict[str, list[str]]) -> None:
    shape = operation.input_shape
    members = (
        {xform_name(name, "-"): member for name, member in shape.members.items()} if shape else {}
    )
    if operation.service_model.service_name == "eks" and "version" in members:
        members["kubernetes-version"] = members.pop("version")
    members |= {f"no-{name}": m for name, m in members.items() if m.type_name == "boolean"}
    required = [
        xform_name(name, "-")
        for name in (shape.required_members if shape else ())
        if not shape.members[name].metadata.get("idempotencyToken")
    ]
    required = ["kubernetes-version" if name not in members else name for name in required]
    _check_names(options, set(members), required)
    for name in options.keys() & members.keys():
        _check_value(name, members[name], options[name])


def _check_value(name: str, shape: Shape, values: list[str]) -> None:
    expected = {"boolean": 0, "list": max(len(values), 1)}.get(shape.type_name, 1)
    if len(values) != expected:
        raise ToolError(f"aws: [ERROR]: argument --{name}: expected {expected} values", USAGE_ERROR)
    item = shape.member if shape.type_name == "list" else shape
    for value in values:
        if item.type_name == "structure" and value.startswith("{"):
            report = ParamValidator().validate(json.loads(value), item)
        elif item.type_name == "string":
            report = ParamValidator().validate(value, item)
            if item.enum and value not in item.enum:
                raise ToolError(f"An error occurred (ValidationError): --{name} {value}", 254)
        else:
            continue
        if report.has_errors():
            raise ToolError(
                f"Parameter validation failed:\n{report.generate_report()}", USAGE_ERROR
            )
