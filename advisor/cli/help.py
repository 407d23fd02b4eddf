"""The command groups and examples that ``--help`` shows."""

from __future__ import annotations

from typing import Final

import click

GROUPS: Final = {
    "Create a design": ("open", "propose", "import", "ask", "designs"),
    "Check and fix": ("check", "explain", "fix", "upgrade", "rules"),
    "Analyze cost and availability": ("cost", "whatif", "compare", "explore"),
    "Share and deploy": ("export", "diagram", "report"),
}
"""Commands by heading. Any other command is listed under ``OTHER_COMMANDS``."""

OTHER_COMMANDS: Final = "Setup and integrations"

EXAMPLES: Final = {
    "open": ("open eks-standard", "open cluster.yaml --read-only"),
    "new": ("new prod --preset eks-standard", "new shop --preset ha-kops --region us-east-1"),
    "propose": (
        "propose --pods 200 --budget 4000",
        "propose --vcpus 32 --memory 64Gi --tool eksctl --name shop",
    ),
    "import": (
        "import cluster.yaml --name prod",
        "import --live eks:prod --region us-east-1 --aws-profile readonly",
    ),
    "ask": (
        "ask eks-standard --name prod",
        "ask prod --all",
        "ask ha-kops --name shop --region us-east-1 --no-input",
        "ask eks-standard --answer cpu-requests=8 --recommended",
        "ask ha-kops --answer masters=5 --answer etcd=external --no-input",
        "ask eks-standard --answer 'egress=Single NAT gateway' --no-input",
    ),
    "designs": ("designs list", "designs duplicate eks-standard prod"),
    "designs list": ("designs list --format json",),
    "designs presets": ("designs presets",),
    "designs show": ("designs show eks-standard",),
    "designs rename": ("designs rename prod prod-eu",),
    "designs duplicate": ("designs duplicate eks-standard prod",),
    "designs delete": ("designs delete prod",),
    "designs history": ("designs history prod",),
    "designs restore": ("designs restore prod",),
    "check": (
        "check cluster.yaml --environment production",
        "check infra/ --var-file prod.tfvars --fail-on warning",
        "check cluster.yaml -o findings.sarif",
    ),
    "explain": ("explain NET-021", "explain NET-021 cluster.yaml --environment production"),
    "fix": (
        "fix cluster.yaml",
        "fix infra/ --rule NODE-013 --in-place",
        "fix cluster.yaml --saving safe",
        "fix 2018-kops --name modern",
    ),
    "advise": ("advise cluster.yaml --warnings", "advise infra/ --rule NODE-013 --in-place"),
    "upgrade": (
        "upgrade cluster.yaml",
        "upgrade cluster.yaml -v",
        "upgrade cluster.yaml --step 1 --in-place",
        "upgrade --live eks:prod --aws-profile readonly",
    ),
    "rules": ("rules search imdsv2", "rules list --severity error"),
    "rules list": ("rules list --area net --fixable",),
    "rules search": ("rules search nat gateway",),
    "rules show": ("rules show NET-021",),
    "rules stats": ("rules stats",),
    "rules test": ("rules test NET-021",),
    "rules lint": ("rules lint team-rules/",),
    "rules new": ("rules new ACME-001 --title 'No owner tag' --pack team-rules",),
    "rules schema": ("rules schema",),
    "cost": (
        "cost eks-standard",
        "cost infra/ --var-file prod.tfvars -v",
    ),
    "availability": ("availability eks-standard", "availability cluster.yaml --format json"),
    "whatif": (
        "whatif eks-standard",
        "whatif eks-standard --fail zone:b",
        "whatif ha-kops --fail zone:b --drill",
        "whatif eks-standard --downtime",
    ),
    "compare": (
        "compare ha-kops eks-standard",
        "compare ha-kops eks-standard --line-items",
        "compare --base HEAD cluster.yaml",
        "compare --base origin/main infra/ --format markdown",
    ),
    "explore": ("explore eks-standard", "explore eks-standard --take 1 --name cheaper"),
    "export": ("export eksctl eks-standard", "export kops ha-kops -o cluster/"),
    "report": ("report eks-standard -o review.html", "report cluster.yaml -o review.md"),
    "prices": ("prices status", "prices refresh --region us-east-1"),
    "prices refresh": ("prices refresh --region us-east-1",),
    "prices status": ("prices status --region us-east-1",),
    "prices coverage": ("prices coverage --region us-east-1",),
    "prices diff": ("prices diff",),
    "serve": ("serve eks-standard", "serve cluster.yaml --read-only --port 8080"),
    "mcp": ("mcp --root .", "mcp --root . --profile production"),
    "schema": ("schema",),
    "completion": ("completion bash", "completion zsh"),
}
"""Example arguments by command path."""


def add_examples(command: click.Command, path: str) -> None:
    """Add the examples to the help of ``command`` and its subcommands, unless it has its own."""
    if command.epilog is None and path in EXAMPLES:
        lines = "\n".join(f"  k8s-advisor {each}" for each in EXAMPLES[path])
        command.epilog = f"\b\nExamples:\n{lines}"  # click does not wrap a paragraph after \b
    if isinstance(command, click.Group):
        for name, subcommand in command.commands.items():
            add_examples(subcommand, f"{path} {name}")


def group_commands(names: list[str]) -> dict[str, list[str]]:
    """Sort command names under their headings, omitting empty headings."""
    groups = {title: [each for each in group if each in names] for title, group in GROUPS.items()}
    grouped = {name for group in groups.values() for name in group}
    groups[OTHER_COMMANDS] = [name for name in names if name not in grouped]
    return {title: group for title, group in groups.items() if group}
