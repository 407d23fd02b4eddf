"""Expose the tools through the Model Context Protocol."""

from __future__ import annotations

import functools
import inspect
import json
from collections.abc import Callable, Iterable, Sequence
from typing import Annotated, Any, Final

from mcp.server import MCPServer
from mcp.server.mcpserver.exceptions import ToolError
from mcp.types import CallToolResult, TextContent, Tool, ToolAnnotations

from advisor import __version__
from advisor.actions.input_spec import spell_as_arguments
from advisor.decisions.lookup.unmodeled_topics import find_unmodeled_topic
from advisor.errors import (
    AdvisorError,
    did_you_mean,
)
from advisor.mcp.arguments import ARGUMENTS_BY_OPTION
from advisor.mcp.responses import RESPONSES, Response
from advisor.mcp.tools import AdvisorTools
from advisor.model.text import printable

_INSTRUCTIONS: Final = """\
Cost, downtime, findings and fixes for Kubernetes clusters on AWS. A design is a preset (ha-kops,
eks-standard, dev, ...) or a path below this server's root: a k8s-advisor design, or Terraform,
eksctl, kops, CloudFormation, Cluster API or kubeadm files. Without file access, pass
the text as design_text. Start with check. To design a cluster, call propose with take set to
recommended, then pass its design to check and export. No tool writes a file or uses the network.
"""

_PROSE_KEYS: Final = frozenset(
    {"assumptions", "cause", "cost_notes", "do", "drain", "input_warnings", "notes", "reason",
     "remedy", "scheduling"}
)  # fmt: skip
"""The parts of a result that can name an input. Diffs, commands and exports are left alone."""


class _StrictServer(MCPServer[Any]):
    """A server that rejects unknown arguments, which the library would silently drop."""

    async def list_tools(self) -> list[Tool]:
        """Return the tools, with schemas that allow no other arguments."""
        tools = await super().list_tools()
        for tool in tools:
            tool.input_schema["additionalProperties"] = False
        return tools

    async def call_tool(
        self, name: str, arguments: dict[str, Any], *args: Any, **kwargs: Any
    ) -> Any:
        """Call a tool if it has all of the arguments."""
        for tool in await super().list_tools():
            if tool.name == name:
                _reject_unknown_arguments(name, arguments, list(tool.input_schema["properties"]))
        return await super().call_tool(name, arguments, *args, **kwargs)


def _reject_unknown_arguments(tool: str, given: Iterable[str], valid: Sequence[str]) -> None:
    if unknown := [name for name in given if name not in valid]:
        listed = ", ".join(f'"{printable(name)}"' for name in unknown[:10])
        suggestion = did_you_mean(unknown[0], valid, otherwise="")
        if tool == "propose" and (topic := find_unmodeled_topic(unknown[0])):
            suggestion = f"{topic.title} is not modeled. {topic.advice}"
        text = f"{tool} has no argument {listed}. {suggestion}".rstrip()
        raise ToolError(f"{text}\nValid arguments: {', '.join(valid)}.")


def create_server(tools: AdvisorTools) -> MCPServer[Any]:
    """Create a server that offers each method of ``tools`` as a read-only tool."""
    server = _StrictServer(
        "k8s-advisor", instructions=_INSTRUCTIONS, version=__version__, log_level="WARNING"
    )
    read_only = ToolAnnotations(read_only_hint=True, open_world_hint=False)
    for name, response_type in RESPONSES.items():
        method = getattr(tools, name)
        server.add_tool(
            _wrap_tool(method, response_type),
            name=name,
            description=inspect.getdoc(method),
            annotations=read_only,
        )
    return server


def _wrap_tool(
    method: Callable[..., Response], response_type: type[Response]
) -> Callable[..., CallToolResult]:
    """Return compact JSON from ``method``, and turn an ``AdvisorError`` into a tool error."""

    @functools.wraps(method)
    def call(*args: Any, **kwargs: Any) -> CallToolResult:
        try:
            response = method(*args, **kwargs)
        except AdvisorError as error:
            raise ToolError(spell_as_arguments(str(error), ARGUMENTS_BY_OPTION)) from None
        document = _spell_inputs(response.model_dump(mode="json", exclude_defaults=True))
        text = json.dumps(document, ensure_ascii=False, separators=(",", ":"))
        content: list[Any] = [TextContent(type="text", text=text)]
        return CallToolResult(content=content, structured_content=document)

    signature = inspect.signature(method, eval_str=True)
    returns = Annotated[CallToolResult, response_type]
    call.__signature__ = signature.replace(return_annotation=returns)  # type: ignore[attr-defined]
    return call


def _spell_inputs(value: Any, *, is_prose: bool = False) -> Any:
    """Return a result whose hints name arguments instead of command line options."""
    if isinstance(value, dict):
        return {
            key: _spell_inputs(item, is_prose=is_prose or key in _PROSE_KEYS)
            for key, item in value.items()
        }
    if isinstance(value, list):
        return [_spell_inputs(item, is_prose=is_prose) for item in value]
    if is_prose and isinstance(value, str):
        return spell_as_arguments(value, ARGUMENTS_BY_OPTION)
    return value
