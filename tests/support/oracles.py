"""Test oracles: each target tool's own code, run on a batch of exports.

The oracles written in Go are built once, read a directory and print one JSON line for each file.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any, Final

from advisor.catalog import bundled
from advisor.formats.writing import Export, ExportFile
from advisor.model.design import Design
from advisor.plan.network.pod_subnets import list_pod_subnets, list_vpc_cidrs
from tests.support import cloudformation_templates
from tests.support.cloudformation_templates import resolve_network_outputs
from tests.support.eksctl_oracle import remove_newer_keys, run_eksctl
from tests.support.exported_folders import write_export_directory
from tests.support.go_oracles import (
    KUBEADM_VERSION,
    build_oracle,
    download_source,
    locate_kops_source,
    select_kops_release,
)
from tests.support.mock_aws import connect_to_mock
from tests.support.opentofu import MODULE_PREFIX, run_opentofu

_HOUR: Final = 3600
_MODULES_PER_PLAN: Final = 20


@dataclass(frozen=True, slots=True)
class Verdict:
    """What a target says to one export; ``resources`` counts what it would create, by type."""

    accepted: bool
    message: str = ""
    resources: Mapping[str, int] = field(default_factory=dict)


Oracle = Callable[[Mapping[str, Export], Path], dict[str, Verdict]]
"""Checks exports by name, in an empty working directory."""


def _describe_aws() -> dict[str, Any]:
    """Return the AZs of each Region, and each instance type as DescribeInstanceTypes has it."""
    catalog = bundled()
    types = {
        instance.name: {
            "ProcessorInfo": {
                "SupportedArchitectures": ["arm64" if instance.arch == "arm64" else "x86_64"]
            },
            "VCpuInfo": {"DefaultVCpus": instance.vcpus},
            "MemoryInfo": {"SizeInMiB": int(instance.memory_gib * 1024)},
            "NetworkInfo": {
                "MaximumNetworkInterfaces": instance.max_enis,
                "Ipv4AddressesPerInterface": instance.ipv4_per_eni,
            },
            "GpuInfo": {} if instance.accelerator_kind == "gpu" else None,
        }
        for instance in map(catalog.require_instance_type, catalog.instance_type_names())
    }
    zones = {
        region: [region + letter for letter in "abcdefgh"[: len(catalog.zone_ids(region))]]
        for region in catalog.region_names()
    }
    return {"Zones": zones, "InstanceTypes": types}


def kops(
    exports: Mapping[str, Export], folder: Path, release: str | None = None
) -> dict[str, Verdict]:
    """That release of kops: creates the cluster and renders Terraform, against its mock of AWS.

    What it renders for an export stays in ``folder/files/NAME``.
    """
    release = release or select_kops_release()
    oracle = build_oracle(f"kops-{release}")
    facts = folder / "aws.json"
    facts.write_text(json.dumps(_describe_aws()), encoding="utf-8")
    manifests = _write(exports, folder)
    for file in manifests.iterdir():  # as the user must: S3 refuses a name in capitals
        text = file.read_text("utf-8").replace("YOUR-STATE-BUCKET-assets", "acme-state-assets")
        file.write_text(text, encoding="utf-8")
    output = folder / "verdicts.jsonl"
    environment = os.environ | {
        "KOPS_MODULE": str(locate_kops_source(release)),
        "KOPS_ORACLE_FACTS": str(facts),
        "KOPS_ORACLE_INPUT": str(manifests),
        "KOPS_ORACLE_OUTPUT": str(output),
    }
    command = [oracle, "-test.run", "TestOracle", "-test.timeout", "1h"]
    subprocess.run(command, env=environment, check=True, timeout=_HOUR, capture_output=True)
    return _verdicts(output)


def eksctl(exports: Mapping[str, Export], folder: Path) -> dict[str, Verdict]:
    """eksctl: loads, defaults and validates the configs and builds their templates."""
    configs: dict[str, str] = {}
    for name, export in exports.items():
        configs |= list_eksctl_configs(name, export)
    run_eksctl(configs, folder)
    verdicts = _verdicts(folder / "verdicts.jsonl")
    later = {name: verdicts.get(f"{name}-nodegroups", verdicts[name]) for name in exports}
    return {name: verdicts[name] if later[name].accepted else later[name] for name in exports}


def list_eksctl_configs(name: str, export: Export) -> dict[str, str]:
    """Return the configs that the README passes to eksctl, under the oracle's file names."""
    texts = {export.file: export.text} | {file.name: file.text for file in export.files}
    commands = (command for command in export.commands if "eksctl create nodegroup" in command)
    later = re.findall(r"\S+\.yaml", "\n".join(commands))
    configs = {f"{name}.yaml": export.text} | {f"{name}-nodegroups.yaml": texts[f] for f in later}
    return {file: remove_newer_keys(_fill_in_outputs(t, export)) for file, t in configs.items()}


def _fill_in_outputs(config: str, export: Export) -> str:
    """Replace the outputs of the network stack, as render-config.sh does."""
    for file in export.deployment_files if "${" in config else ():
        if file.name == "aws/network.yaml":
            for name, value in resolve_network_outputs(
                cloudformation_templates.document(file.text)
            ).items():
                config = config.replace(f"${{{name}}}", value)
    return config


_DEFINITIONS: Final = {
    "sigs.k8s.io/cluster-api": (
        "config/crd/bases",
        "bootstrap/kubeadm/config/crd/bases",
        "controlplane/kubeadm/config/crd/bases",
    ),
    "sigs.k8s.io/cluster-api-provider-aws/v2": ("config/crd/bases",),
}


def capa(exports: Mapping[str, Export], folder: Path) -> dict[str, Verdict]:
    """Cluster API 1.13 and its AWS provider 2.13: definitions, webhooks, references.

    Versions of add-ons, which a command of the header asks AWS for, are filled in.
    """
    manifests = _write(exports, folder)
    for file in manifests.iterdir():
        text = re.sub(r"VERSION-OF-[a-z-]+", "v1.20.0-eksbuild.1", file.read_text("utf-8"))
        file.write_text(text, encoding="utf-8")
    output = folder / "verdicts.jsonl"
    definitions = [
        str(download_source("capa", module) / part)
        for module, parts in _DEFINITIONS.items()
        for part in parts
    ]
    command = [build_oracle("capa"), os.pathsep.join(definitions), str(manifests), str(output)]
    subprocess.run(command, check=True, timeout=_HOUR, capture_output=True)
    return _verdicts(output)


_ON_A_MACHINE: Final = {
    "TOKEN": "abcdef.0123456789abcdef",
    "CA_CERT_HASH": f"sha256:{'0' * 64}",
    "CERTIFICATE_KEY": "0" * 64,
    "ENCRYPTION_KEY": "A" * 43 + "=",
    "ADDRESS": "10.0.0.10",
}
"""What the commands of the header put into the files, on the machine that reads them."""


def kubeadm(exports: Mapping[str, Export], folder: Path) -> dict[str, Verdict]:
    """Kubernetes 1.36: kubeadm's loader, the flags and the validation of each component."""
    files = folder / "files"
    files.mkdir()
    for name, export in exports.items():
        for file in (ExportFile(export.file, export.text), *export.files):
            if file.name.endswith(".yaml"):
                (files / f"{name}--{file.name}").write_text(_filled_in(file.text), "utf-8")
    output = folder / "verdicts.jsonl"
    command = [build_oracle("kubeadm"), str(files), str(output)]
    subprocess.run(command, check=True, timeout=_HOUR, capture_output=True)
    found = dict.fromkeys(exports, Verdict(accepted=True))
    for file_name, verdict in _verdicts(output).items():
        if not verdict.accepted:
            found[file_name.partition("--")[0]] = verdict
    return found


def _filled_in(text: str) -> str:
    for name, value in _ON_A_MACHINE.items():
        text = text.replace(f"${{{name}}}", value)
    return use_installable_version(text)


def use_installable_version(text: str) -> str:
    """Replace a Kubernetes version that the kubeadm oracle cannot install with its own."""
    # Every kubeadm installs its own minor release and the one before, from the same format.
    minor = int(KUBEADM_VERSION.split(".")[1])
    other_version = rf"(?m)^kubernetesVersion: v1\.(?!{minor - 1}|{minor}).*"
    return re.sub(other_version, f"kubernetesVersion: v{KUBEADM_VERSION}", text)


def cloudformation(exports: Mapping[str, Export], folder: Path) -> dict[str, Verdict]:
    """cfn-lint, and for stacks of EKS what AWS refuses beyond it; no files are needed."""
    del folder
    return {
        name: _of_template(export.text, cfn_lint(export.text, get_region(export)))
        for name, export in exports.items()
    }


def _of_template(text: str, found: list[str]) -> Verdict:
    tree = cloudformation_templates.document(text)
    kinds = Counter(each["Type"] for each in tree["Resources"].values())
    if "AWS::EKS::Cluster" in kinds:
        found = found + cloudformation_templates.refusals(tree)
    return Verdict(not found, "; ".join(found), kinds)


def get_region(export: Export) -> str:
    """Return the Region in which the export's commands create the cluster."""
    return re.findall(r"(?:--region |REGION=)([a-z][\w-]+)", "\n".join(export.commands))[0]


def cfn_lint(text: str, region: str = "eu-central-1") -> list[str]:
    """What cfn-lint says to a template in a Region, warnings and advice included."""
    return list(_lint_once(text, region))


@cache  # the exports of a design share their smaller stacks
def _lint_once(text: str, region: str) -> list[str]:
    from cfnlint.decode.decode import decode_str

    template, mistakes = decode_str(text)
    found = mistakes or _linter(region).validate_template(template)
    messages = (f"{match.rule.id} {match.message}" for match in found)
    return [message for message in messages if not _is_outdated_gp3_limit(message)]


def _is_outdated_gp3_limit(message: str) -> bool:
    """cfn-lint still limits gp3 to 16,000 IOPS. AWS raised the limit to 80,000 in 2025."""
    match = re.fullmatch(r"E3671 (\d+) is greater than the maximum of 16000", message)
    return match is not None and int(match[1]) <= 80_000


@cache
def _linter(region: str) -> Any:
    """cfn-lint with its rules: to load them takes as long as to read half a template."""
    from cfnlint.config import ConfigMixIn
    from cfnlint.runner import Runner

    return Runner(ConfigMixIn(regions=[region]))


def terraform(exports: Mapping[str, Export], folder: Path) -> dict[str, Verdict]:
    """OpenTofu with the real AWS provider: formatting, validation and one plan of all exports."""
    verdicts: dict[str, Verdict] = {}
    with run_opentofu() as tofu:
        for name, export in exports.items():
            write_export_directory(export, folder / name)
            if (folder / name / "network").is_dir():
                _create_pod_subnets(export.design, folder / name, tofu.aws_url)
            done = tofu.run(folder / name, "fmt", "-recursive", "-check", "-diff", check=False)
            if done.returncode:
                verdicts[name] = Verdict(False, f"fmt: {done.stdout[-1000:]}{done.stderr}")
        # An error in one module stops the plan, so the others are planned again without it.
        regions = {name: get_region(export) for name, export in exports.items()}
        while waiting := [name for name in exports if name not in verdicts]:
            region = regions[waiting[0]]
            pending = [name for name in waiting if regions[name] == region][:_MODULES_PER_PLAN]
            log = tofu.plan_together(folder, pending, region)
            verdicts |= _rejected_modules(log, pending) or _planned_modules(log, pending)
    return verdicts


def _create_pod_subnets(design: Design, root: Path, url: str) -> None:
    """Stand in for the owner of the VPC, because the root module looks the subnets up."""
    with connect_to_mock("ec2", url, design.placement.region) as ec2:
        vpc = ec2.create_vpc(CidrBlock=design.network.vpc_cidr)["Vpc"]["VpcId"]
        for cidr in list_vpc_cidrs(design)[1:]:
            ec2.associate_vpc_cidr_block(VpcId=vpc, CidrBlock=cidr)
        for subnet in list_pod_subnets(design):
            ec2.create_subnet(VpcId=vpc, CidrBlock=subnet.cidr, AvailabilityZone=subnet.zone)
    file = root / "network.tf"
    file.write_text(re.sub(r'"vpc-[0-9a-f]+"|var\.vpc_id', f'"{vpc}"', file.read_text()))


def _rejected_modules(log: list[dict[str, Any]], names: list[str]) -> dict[str, Verdict]:
    rejected = {}
    for error in (message["diagnostic"] for message in log if message["@level"] == "error"):
        name, _, file = error.get("range", {}).get("filename", "").partition("/")
        assert name in names, f"OpenTofu failed outside the exported files: {error}"
        rejected[name] = Verdict(False, f"{file}: {error['summary']} {error['detail']}")
    return rejected


def _planned_modules(log: list[dict[str, Any]], names: list[str]) -> dict[str, Verdict]:
    created = {name: Counter[str]() for name in names}
    for message in log:
        if message["type"] == "planned_change" and message["change"]["action"] == "create":
            resource = message["change"]["resource"]
            name = resource["module"].removeprefix(f"module.{MODULE_PREFIX}")
            created[name][resource["resource_type"]] += 1
    return {
        name: Verdict(True, "", kinds) if kinds else Verdict(False, "The plan creates nothing.")
        for name, kinds in created.items()
    }


ORACLES: Final[Mapping[str, Oracle]] = {
    "kops": kops,
    "eksctl": eksctl,
    "cloudformation": cloudformation,
    "terraform": terraform,
    "capa": capa,
    "kubeadm": kubeadm,
}


def _write(exports: Mapping[str, Export], folder: Path) -> Path:
    files = folder / "files"
    files.mkdir()
    for name, export in exports.items():
        (files / f"{name}.yaml").write_text(export.text, encoding="utf-8")
    return files


def _verdicts(output: Path) -> dict[str, Verdict]:
    lines: list[dict[str, Any]] = [json.loads(line) for line in output.read_text().splitlines()]
    return {
        line["file"].removesuffix(".yaml"): Verdict(
            line["verdict"] == "accept",
            f"{line.get('stage', '')}: {line.get('message', '')}",
            line.get("resources") or {},
        )
        for line in lines
    }
