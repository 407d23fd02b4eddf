"""The desk as a server of the Model Context Protocol, on standard input and output."""

from __future__ import annotations

import functools
import inspect
import json
from collections.abc import Callable
from typing import Annotated, Any, Final

from mcp.server import MCPServer
from mcp.server.mcpserver.exceptions import ToolError
from mcp.types import CallToolResult, TextContent, ToolAnnotations

from advisor import __version__
from advisor.cli.assistant.answers import ANSWERS, Answer
from advisor.cli.assistant.tools import Desk
from advisor.errors import AdvisorError

_INSTRUCTIONS: Final = """\
Facts about Kubernetes clusters on AWS: what a design costs, how long it is away, what is wrong
with it, and which fields mend that. A design is a preset (ha-kops, eks-standard, dev, ...) or a
file below the folder of this server: a design of k8s-advisor, or a file of kops, eksctl,
CloudFormation or Terraform. Begin with check. Nothing is written, and no network is asked.
"""


def server(desk: Desk) -> MCPServer[Any]:
    """A server whose tools are the questions of ``desk``; each is marked as one that only reads."""
    made = MCPServer[Any](
        "k8s-advisor", instructions=_INSTRUCTIONS, version=__version__, log_level="WARNING"
    )
    only_reads = ToolAnnotations(read_only_hint=True, open_world_hint=False)
    for name, answer in ANSWERS.items():
        question = getattr(desk, name)
        made.add_tool(
            _told(question, answer),
            name=name,
            description=inspect.getdoc(question),
            annotations=only_reads,
        )
    return made


def _told(question: Callable[..., Answer], answer: type[Answer]) -> Callable[..., CallToolResult]:
    """``question`` as the protocol has it: short text, problems in words, and no crash."""

    @functools.wraps(question)
    def asked(*arguments: Any, **named: Any) -> CallToolResult:
        try:
            found = question(*arguments, **named)
        except AdvisorError as problem:
            raise ToolError(str(problem)) from None
        document = found.model_dump(mode="json", exclude_defaults=True)
        text = json.dumps(document, ensure_ascii=False, separators=(",", ":"))
        content: list[Any] = [TextContent(type="text", text=text)]
        return CallToolResult(content=content, structured_content=document)

    given = inspect.signature(question, eval_str=True)
    told = Annotated[CallToolResult, answer]
    asked.__signature__ = given.replace(return_annotation=told)  # type: ignore[attr-defined]
    return asked
