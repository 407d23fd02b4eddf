"""A directory of fake tools, and the loopback server that answers their calls."""

from __future__ import annotations

import socketserver
import subprocess
import threading
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from io import BufferedIOBase
from pathlib import Path

from tests.support.fake_tools.aws import FakeAws
from tests.support.fake_tools.call import Call, ToolError
from tests.support.fake_tools.helm import FakeHelm
from tests.support.fake_tools.kubectl import FakeKubectl
from tests.support.versions import KOPS_PATCH, KUBERNETES

Tool = Callable[[Call], str]

PUBLIC_ADDRESS = "192.88.99.7"
"""The address from which the user's host reaches the internet."""

_VERSION_OUTPUTS = {
    "clusterawsadm": "v{}",
    "clusterctl": "v{}",
    "eksctl": "{}",
    "kops": "{}",
    "terraform": "Terraform v{}\non linux_amd64",
    "tofu": "OpenTofu v{}\non linux_amd64",
}
_CURRENT_VERSIONS = {
    "clusterawsadm": "2.13.0",
    "clusterctl": "1.13.6",
    "eksctl": "0.230.0",
    "kops": KOPS_PATCH,
    "terraform": "1.15.0",
    "tofu": "1.12.0",
}


@dataclass(frozen=True)
class ScriptRun:
    """The result of a script, the calls that it made, and what it piped into the tools."""

    code: int
    output: str
    calls: list[str]
    input: str

    def find(self, text: str) -> list[int]:
        """Return the positions of the calls that contain ``text``."""
        return [number for number, call in enumerate(self.calls) if text in call]


class Toolbox:
    """A fake account and cluster, whose state persists between runs.

    ``tools`` has the function that answers each program. A test may replace an entry.
    """

    def __init__(self, directory: Path) -> None:
        self.aws, self.helm, self.kubectl = FakeAws(), FakeHelm(), FakeKubectl()
        self.tools: dict[str, Tool] = {
            **{name: _build_provisioner(name) for name in _VERSION_OUTPUTS},
            "aws": self.aws,
            "curl": _answer_curl,
            "helm": self.helm,
            "k8s-advisor": lambda call: "",
            "kubectl": self.kubectl,
            "sleep": lambda call: "",
        }
        self.directory = directory
        directory.mkdir()
        client = directory / "client"
        client.write_text(Path(__file__).with_name("client.sh").read_text())
        client.chmod(0o755)
        for name in self.tools:
            (directory / name).symlink_to(client)

    def run(
        self,
        command: Sequence[str | Path],
        cwd: Path,
        variables: Mapping[str, str],
        typed: str = "",
    ) -> ScriptRun:
        """Run a command with only the fake tools and the base system.

        A call that contains the variable ``FAKE_FAILURE`` fails, and so does the one at position
        ``FAKE_FAILING_CALL``. With ``FAKE_LOST_REPLY``, it takes effect first.
        """
        with _Server(self.tools, variables) as server:
            threading.Thread(target=server.serve_forever, args=(0.005,), daemon=True).start()
            environment = {
                "PATH": f"{self.directory}:/usr/bin:/bin",
                "FAKE_PORT": str(server.server_address[1]),
                **variables,
            }
            try:
                done = subprocess.run(
                    command,
                    cwd=cwd,
                    env=environment,
                    input=typed,
                    capture_output=True,
                    text=True,
                    check=False,
                )
            finally:
                server.shutdown()
        if server.defects:
            raise server.defects[0]
        return ScriptRun(done.returncode, done.stdout + done.stderr, server.calls, server.input)


def _answer_curl(call: Call) -> str:
    if "https://checkip.amazonaws.com" in call.arguments:
        return f"{PUBLIC_ADDRESS}\n"
    return call.settings.get("FAKE_HTTP_STATUS", "200")


def _build_provisioner(name: str) -> Tool:
    """Return a fake that only knows its version. The Go oracles and OpenTofu check the rest."""

    def answer(call: Call) -> str:
        if call.arguments[0] == "version":
            version = call.settings.get(f"FAKE_{name.upper()}_VERSION", _CURRENT_VERSIONS[name])
            return _VERSION_OUTPUTS[name].format(version) + "\n"
        if name == "kops" and call.arguments[-2:] == ["--output", "yaml"]:
            kind = "apiVersion: kops.k8s.io/v1alpha2\nkind: Cluster\nmetadata: {name: it}\n"
            return f"{kind}spec: {{kubernetesVersion: {KUBERNETES}.2}}\n"
        if call.arguments[:2] == ["toolbox", "template"]:
            return "099720109477/ubuntu-noble\n"
        return "looked-up" if call.arguments[0] == "output" else ""

    return answer


class _Server(socketserver.ThreadingTCPServer):
    """The commands of a pipeline connect at the same time, so each has a thread."""

    def __init__(self, tools: Mapping[str, Tool], settings: Mapping[str, str]) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.tools, self.settings = tools, settings
        self.calls: list[str] = []
        self.input = ""
        self.defects: list[Exception] = []

    def answer(self, tool: str, call: Call) -> tuple[int, str, str]:
        line = " ".join((tool, *call.arguments)).replace("\n", " ")
        self.calls.append(line)
        self.input += call.input
        failure, position = map(self.settings.get, ("FAKE_FAILURE", "FAKE_FAILING_CALL"))
        if (failure and failure in line) or position == str(len(self.calls) - 1):
            if self.settings.get("FAKE_LOST_REPLY"):
                self._call_tool(tool, call)
            # For k8s-advisor, 1 means findings.
            return 2 if tool == "k8s-advisor" else 1, "", "Error: injected failure\n"
        return self._call_tool(tool, call)

    def _call_tool(self, tool: str, call: Call) -> tuple[int, str, str]:
        try:
            return 0, self.tools[tool](call), ""
        except ToolError as error:
            return error.code, "", f"{error}\n"
        except Exception as error:  # noqa: BLE001 - a script would hide a broken fake
            self.defects.append(error)
            return 70, "", ""


class _Handler(socketserver.StreamRequestHandler):
    server: _Server

    def handle(self) -> None:
        fields = _read_fields(self.rfile)
        directory, region, exported, piped, count = (next(fields) for _ in range(5))
        assignments = exported.split("\x1e")[:-1]  # a value can have several lines
        environment = dict(assignment.split("=", 1) for assignment in assignments)
        tool, *arguments = (next(fields) for _ in range(int(count)))
        call = Call(arguments, Path(directory), region, piped, self.server.settings, environment)
        self.wfile.write("".join(f"{part}\0" for part in self.server.answer(tool, call)).encode())


def _read_fields(stream: BufferedIOBase) -> Iterator[str]:
    pending = b""
    while chunk := stream.read1():
        *fields, pending = (pending + chunk).split(b"\0")
        yield from (field.decode() for field in fields)
