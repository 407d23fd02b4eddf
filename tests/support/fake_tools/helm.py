"""A fake of Helm 4.2.4."""

from __future__ import annotations

from typing import Any

import yaml

from tests.support.fake_tools.call import Call, ToolError, parse_flags

_GLOBAL_FLAGS = "--kube-context= --kubeconfig= -n,--namespace="
_CHART_FLAGS = "--repo= --version="
COMMAND_FLAGS = {
    "pull": f"{_CHART_FLAGS} -d,--destination= --untar --untardir=",
    "show crds": _CHART_FLAGS,
    "template": f"{_CHART_FLAGS} -f,--values= --set= --include-crds",
    "uninstall": "--wait --timeout=",
    "upgrade": f"{_CHART_FLAGS} -f,--values= --set= -i,--install --create-namespace --timeout= "
    "--wait --reset-then-reuse-values",
    "version": "--short --template=",
}
_ARGUMENT_COUNTS = {
    "pull": 1,
    "show crds": 1,
    "template": 2,
    "uninstall": 1,
    "upgrade": 2,
    "version": 0,
}
_CRD = """---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: examples.chart.test
"""
_LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)


class FakeHelm:
    """Keeps the values files of each release, in the order in which Helm merges them."""

    def __init__(self) -> None:
        self.values: dict[str, list[dict[str, Any]]] = {}

    def __call__(self, call: Call) -> str:
        words = list(call.arguments)
        command = next((c for c in COMMAND_FLAGS if words[: c.count(" ") + 1] == c.split()), None)
        if command is None:
            raise ToolError(f'Error: unknown command "{" ".join(words[:1])}" for "helm"')
        known = f"{_GLOBAL_FLAGS} {COMMAND_FLAGS[command]}"
        names, flags = parse_flags(words[len(command.split()) :], known)
        if len(names) != _ARGUMENT_COUNTS[command]:
            raise ToolError(
                f'Error: "helm {command}" requires {_ARGUMENT_COUNTS[command]} arguments'
            )
        if command == "version":
            return call.settings.get("FAKE_HELM_VERSION", "v4.2.4+g3900f43") + "\n"
        if command == "uninstall":
            if self.values.pop(names[0], None) is None:
                raise ToolError(f"Error: uninstall: {names[0]}: release: not found")
            return f'release "{names[0]}" uninstalled\n'
        progress = _locate_chart(names[-1], flags, call)
        if command == "pull":
            _save_chart(names[0], flags, call)
            return progress
        if command != "show crds":
            self.values[names[0]] = [_read_values(f, call) for f in flags.get("--values", ())]
        if command == "upgrade":
            return f"{progress}NAME: {names[0]}\nSTATUS: deployed\n"
        return progress + _CRD


def _locate_chart(chart: str, flags: dict[str, list[str]], call: Call) -> str:
    """Return what Helm prints while it gets a chart. Since 4.2.1, that goes to stdout."""
    if chart.startswith("oci://"):
        if "--repo" in flags:
            raise ToolError(f"Error: invalid reference: {chart} cannot be used with --repo")
        tag = flags.get("--version", ["latest"])[-1]
        return f"Pulled: {chart.removeprefix('oci://')}:{tag}\nDigest: sha256:{'0' * 64}\n"
    if "--repo" in flags:
        if not flags["--repo"][-1].startswith("https://"):
            raise ToolError(f"Error: could not find protocol handler for: {flags['--repo'][-1]}")
    elif not (call.directory / chart).exists():
        raise ToolError(f'Error: path "{chart}" not found')
    return ""


def _save_chart(chart: str, flags: dict[str, list[str]], call: Call) -> None:
    name, version = chart.rpartition("/")[2], flags.get("--version", ["latest"])[-1]
    destination = call.directory / flags.get("--destination", ["."])[-1]
    if "--untar" in flags:
        unpacked = destination / flags.get("--untardir", ["."])[-1] / name
        if unpacked.exists():
            raise ToolError(f"Error: failed to untar: {unpacked} already exists")
        (unpacked / "crds").mkdir(parents=True)
        (unpacked / "crds" / "examples.yaml").write_text(_CRD)
    elif destination.is_dir():
        (destination / f"{name}-{version}.tgz").touch()
    else:
        raise ToolError(f"Error: open {destination}: no such file or directory")


def _read_values(file: str, call: Call) -> dict[str, Any]:
    try:
        values = yaml.load(call.read_file(file), _LOADER) or {}
    except yaml.YAMLError as error:
        raise ToolError(f"Error: failed to parse {file}: {error}") from None
    if not isinstance(values, dict):
        raise ToolError(f"Error: failed to parse {file}: cannot unmarshal into a map")
    return values
