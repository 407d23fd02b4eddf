"""Recognize clusters that only another tool can evaluate, and name the command that helps."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import islice
from pathlib import Path
from typing import TYPE_CHECKING, Final

from advisor.errors import AdvisorError
from advisor.formats.input_files import InputFile
from advisor.model.gaps import Gap, GapKind
from advisor.model.shell import quote_shell_word
from advisor.text import format_remainder

if TYPE_CHECKING:
    from advisor.formats.deployments import SearchScope

_IMPORT_LIVE: Final = (
    "Read the running cluster instead: k8s-advisor import --live eks:NAME --region REGION"
)
_PROGRAM_FILES: Final = ("cdk.json", "cdktf.json", "Pulumi.yaml", "Pulumi.yml")
_STACK_FILE: Final = "terragrunt.stack.hcl"
_JSON_UNIT_FILE: Final = "terragrunt.hcl.json"
_JSONNET_SUFFIXES: Final = (".jsonnet", ".libsonnet")
_SOURCE_SUFFIXES: Final = (".ts", ".js", ".mjs", ".py", ".go", ".java", ".cs", *_PROGRAM_FILES)
_MAX_SOURCE_FILES: Final = 500

# Compiled on first use, because every command imports this module.
_EKS_LIBRARY: Final = (
    rb"aws[-_]eks\b|awseks\b|services\.eks\b|AWS\.EKS\b|eks-blueprints|eks[-_]cluster\b"
    rb"|pulumi[/_.-](?:eks|Eks)\b|\b[eE]ks[.:](?:New)?Cluster\b|aws:eks[:/]"
)
_JSONNET_CLUSTER: Final = rb"eksctl\.io/|kops\.k8s\.io/|cluster\.x-k8s\.io/"
_CONTROLLER_CLUSTER: Final = (
    rb"apiVersion:\s*[\"']?eks\.(?:aws\.(?:m\.)?(?:upbound|crossplane)\.io|(services\.k8s\.aws))"
    rb"/\w+[\"']?\s+kind:\s*[\"']?Cluster\b"
)
_JINJA: Final = rb"\{%|\{\{-?\s*[a-z_]+\s*(?:\|\s*[a-z]|\}\})"
_GO_TEMPLATE: Final = rb"\{\{-?\s*(?:[.$]|if |range |with )"


def find_unsupported_projects(scope: SearchScope) -> Iterator[Gap]:
    """Yield a gap for each program, jsonnet file and Terragrunt stack that may define a cluster."""
    yield from _find_jsonnet_clusters(scope)
    for folder, names in scope.tree.folders.items():
        for name in names:
            if name in _PROGRAM_FILES:
                is_synthesized = name == "cdk.json" and folder / "cdk.out" in scope.tree.folders
                if not is_synthesized and _uses_eks_library(folder, scope):
                    yield _describe_program(folder / name)
            elif name in (_STACK_FILE, _JSON_UNIT_FILE):
                file = InputFile(str(folder / name), _read_if_possible(folder / name, scope))
                if gap := describe_unsupported_file(file):
                    yield gap


def _find_jsonnet_clusters(scope: SearchScope) -> Iterator[Gap]:
    """Yield one gap for the programs that import a cluster's definition, or else for that."""
    texts = {
        path: _read_if_possible(path, scope) for path in scope.tree.list_files(*_JSONNET_SUFFIXES)
    }
    for path, data in texts.items():
        if gap := describe_unsupported_file(InputFile(str(path), data)):
            name = re.escape(path.name).encode(errors="replace")
            importer = re.compile(rb"import\s+['\"](?:[^'\"\n]*/)?%s['\"]" % name)
            first, *others = [other for other in texts if importer.search(texts[other])] or [path]
            gap = _describe_jsonnet(first) if first != path else gap
            yield replace(gap, subject=f"{first}{format_remainder(len(others))}") if others else gap


def _describe_jsonnet(path: Path) -> Gap:
    remedy = f"Run: jsonnet {quote_shell_word(str(path))} | k8s-advisor check -"
    if path.suffix == ".libsonnet":
        remedy = "Render each file that imports it: jsonnet FILE | k8s-advisor check -"
    return _create_gap(path, "jsonnet programs are not evaluated", remedy)


def _run_in(folder: Path, command: str) -> str:
    return (
        f"Run: {command}"
        if folder == Path()
        else f"Run: cd {quote_shell_word(str(folder))} && {command}"
    )


def describe_unsupported_file(file: InputFile) -> Gap | None:
    """Return what to do with a file of a tool that is not supported; None for any other file."""
    path = Path(file.name)
    folder = quote_shell_word(str(path.parent))
    if path.name in _PROGRAM_FILES:
        return _describe_program(path)
    if path.name == _STACK_FILE:
        units = quote_shell_word(str(path.parent / ".terragrunt-stack"))
        remedy = (
            f"Run: terragrunt stack generate --working-dir {folder} && k8s-advisor check {units}"
        )
        return _create_gap(path, "it is a Terragrunt stack, whose units are generated", remedy)
    if path.name == _JSON_UNIT_FILE:
        plan = "terragrunt plan -out=plan && terragrunt show -json plan | k8s-advisor check -"
        return _create_gap(
            path, "Terragrunt's JSON syntax is not supported", _run_in(path.parent, plan)
        )
    if path.name.endswith(_JSONNET_SUFFIXES) and re.search(_JSONNET_CLUSTER, file.data):
        return _describe_jsonnet(path)
    return describe_controller_cluster(file)


def describe_controller_cluster(file: InputFile) -> Gap | None:
    """Return the gap for a manifest from which Crossplane or ACK creates an EKS cluster."""
    if b"eks." in file.data and (match := re.search(_CONTROLLER_CLUSTER, file.data)):
        tool = "AWS Controllers for Kubernetes" if match[1] else "Crossplane"
        return _create_gap(
            Path(file.name), f"clusters that {tool} manages are not supported", _IMPORT_LIVE
        )
    return None


def describe_rendering(file: InputFile, tool: str) -> str:
    """Return the next step for a template of a cluster file of ``tool``."""
    name = quote_shell_word(file.name)
    if re.search(rb"\{\{-?[^}]*\.(?:Values|Release)\.", file.data):
        chart = next((p.parent for p in Path(file.name).parents if p.name == "templates"), "CHART")
        command = f"helm template {quote_shell_word(str(chart))}"
    elif re.search(_GO_TEMPLATE, file.data):
        command = (
            f"kops toolbox template --name NAME --template {name} --values VALUES_FILE"
            if tool == "kops"
            else f"gomplate --file {name} --context .=VALUES_FILE"
        )
    elif file.name.endswith((".j2", ".jinja", ".jinja2")) or re.search(_JINJA, file.data):
        command = f"jinja2 {name} VALUES_FILE"
    elif file.name.endswith(".tftpl") or b"%{" in file.data:
        return "Apply the Terraform configuration that renders it, and check the result."
    elif b"{{" in file.data:
        return "Render it with the tool that you use, and pipe the result to: k8s-advisor check -"
    elif tool == "capa":
        command = f"clusterctl generate yaml --from {name}"
    else:
        command = f"envsubst < {name}"
    return f"Run: {command} | k8s-advisor check -"


def _describe_program(path: Path) -> Gap:
    if path.name == "cdk.json":
        remedy = _run_in(path.parent, "cdk synth && k8s-advisor check cdk.out")
        return _create_gap(path, "it belongs to an AWS CDK app, which is a program", remedy)
    if path.name == "cdktf.json":
        remedy = (
            "Run cdktf synth. Then run in the stack's folder below cdktf.out: terraform init && "
            "terraform plan -out=plan && terraform show -json plan | k8s-advisor check -"
        )
        return _create_gap(
            path, "it belongs to a CDK for Terraform app, which is a program", remedy
        )
    return _create_gap(path, "Pulumi programs are not supported", _IMPORT_LIVE)


def _create_gap(path: Path, reason: str, remedy: str) -> Gap:
    return Gap(GapKind.FILE, str(path), reason, remedy, file=str(path))


def _uses_eks_library(project: Path, scope: SearchScope) -> bool:
    """Whether a program may create a cluster. One that is too large to search may."""
    paths = (
        folder / name
        for folder, names in scope.tree.folders.items()
        if folder.is_relative_to(project)
        for name in names
        if name.endswith(_SOURCE_SUFFIXES)
    )
    searched = islice(paths, _MAX_SOURCE_FILES)
    is_used = any(re.search(_EKS_LIBRARY, _read_if_possible(path, scope)) for path in searched)
    return is_used or next(paths, None) is not None


def _read_if_possible(path: Path, scope: SearchScope) -> bytes:
    try:
        return scope.access.read(path).data
    except AdvisorError:  # such as a bundle that is too large
        return b""
