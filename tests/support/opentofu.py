"""OpenTofu with the real AWS provider, from a filesystem mirror and against a mock of AWS."""

from __future__ import annotations

import json
import os
import re
import shlex
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final

from tests.support.mock_aws import run_mock_aws
from tests.support.programs import opentofu_prefix, require_program

MODULE_PREFIX: Final = "export-"
"""Precedes module names in a shared plan, because they cannot start with a digit."""
_TIMEOUT_SECONDS: Final = 900
_REQUIRED_VARIABLES: Final = {
    "key_name": "ops",
    "vpc_id": "vpc-0a1b",
    "internet_gateway_id": "igw-0a1b",
}
"""Values for the variables that exports declare without a default."""
_PROVIDER_BLOCK: Final = """\
provider "aws" {
  region = var.aws_region

  default_tags {
    tags = local.tags
  }
}
"""
_COMMENT: Final = re.compile(r"^ *#.*\n| +# .*", re.MULTILINE)


class OpenTofu:
    """Runs ``tofu`` against the account at ``aws_url``, without the user's own configuration."""

    def __init__(self, home: Path, aws_url: str) -> None:
        self.aws_url = aws_url
        self._program = require_program("tofu")
        self._environment = {
            "PATH": os.defpath,
            "HOME": str(home),
            "TF_CLI_CONFIG_FILE": str(_write_mirror(home)),
            "TF_IN_AUTOMATION": "1",
            "TF_INPUT": "0",
            "CHECKPOINT_DISABLE": "1",
            "AWS_EC2_METADATA_DISABLED": "true",
            "AWS_ENDPOINT_URL": aws_url,
            "AWS_ACCESS_KEY_ID": "testing",
            "AWS_SECRET_ACCESS_KEY": "testing",
            "AWS_MAX_ATTEMPTS": "3",
            # A request for any other host ends at the mock, which forwards nothing.
            "HTTP_PROXY": aws_url,
            "HTTPS_PROXY": aws_url,
            # Loading the provider's schema is mostly garbage collection at Go's default.
            "GOGC": "400",
            **{f"TF_VAR_{name}": value for name, value in _REQUIRED_VARIABLES.items()},
        }

    def sign_in(self, key: str = "testing", secret: str = "testing") -> None:
        """Use other credentials of the mock, such as those of a role's session."""
        self._environment |= {"AWS_ACCESS_KEY_ID": key, "AWS_SECRET_ACCESS_KEY": secret}

    def run(
        self,
        root: Path,
        command: str,
        *arguments: str,
        check: bool = True,
        stdin: str | None = None,
    ) -> subprocess.CompletedProcess[str]:
        """Run one command in a root module. With ``check``, it must succeed."""
        done = subprocess.run(
            [self._program, *command.split(), "-no-color", *arguments],
            cwd=root,
            env=self._environment,
            input=stdin,
            capture_output=True,
            text=True,
            check=False,
            timeout=_TIMEOUT_SECONDS,
        )
        if check and done.returncode:
            raise AssertionError(f"tofu {command} in {root}:\n{done.stdout[-2000:]}{done.stderr}")
        return done

    def plan(self, root: Path, *options: str) -> dict[str, Any]:
        """Validate and plan a root module; return the plan as ``tofu show -json`` prints it."""
        self.run(root, "init")
        self.run(root, "plan", "-out=tfplan", *options)
        return json.loads(self.run(root, "show", "-json", "tfplan").stdout)

    def apply(self, root: Path, *options: str) -> None:
        """Initialize and apply a root module."""
        self.run(root, "init")
        self.run(root, "apply", "-auto-approve", "-parallelism=30", *options)

    def plan_together(self, root: Path, names: Sequence[str], region: str) -> list[dict[str, Any]]:
        """Plan the named subdirectories as modules of one root; return the JSON log messages.

        Starting the provider takes most of a plan's time, so the modules share one instance.
        Their provider block, which must be the same in all, therefore moves to the root.
        """
        lines = [f'variable "aws_region" {{ default = "{region}" }}', "locals { tags = {} }"]
        lines.append(_PROVIDER_BLOCK)
        for name in names:
            lines += [f'module "{MODULE_PREFIX}{name}" {{', f'source = "./{name}"']
            settings = root / name / "terraform.tf"
            text = _COMMENT.sub("", settings.read_text("utf-8")).replace(_PROVIDER_BLOCK, "")
            assert 'provider "aws"' not in text, f"{name} has another provider block:\n{text}"
            settings.write_text(text, "utf-8")
            declared = (root / name / "variables.tf").read_text("utf-8")
            lines += [
                f'{variable} = "{value}"'
                for variable, value in _REQUIRED_VARIABLES.items()
                if f'variable "{variable}"' in declared
            ]
            lines.append("}\n")
        (root / "main.tf").write_text("\n".join(lines), "utf-8")
        self.run(root, "init")
        done = self.run(root, "plan", "-json", check=False)
        messages = [json.loads(line) for line in done.stdout.splitlines()]
        has_errors = any(message["@level"] == "error" for message in messages)
        assert done.returncode == 0 or has_errors, done.stderr
        return messages


@contextmanager
def run_opentofu() -> Iterator[OpenTofu]:
    """Yield OpenTofu connected to a new, empty mock account."""
    require_program("tofu")
    with TemporaryDirectory(prefix="opentofu-") as home, run_mock_aws() as url:
        yield OpenTofu(Path(home), url)


def _write_mirror(home: Path) -> Path:
    """Create a provider mirror; return a CLI configuration that installs from it alone."""
    pattern = "plugins/*/hashicorp/aws/*/*/terraform-provider-aws*"
    provider = next(opentofu_prefix().glob(pattern), None)
    assert provider, f"{opentofu_prefix()} has no AWS provider. Install it with: make opentofu"
    mirror = home / "mirror"
    # OpenTofu hashes the mirrored file on every command, and the provider is 1.3 GB.
    launcher = mirror.joinpath("registry.opentofu.org/hashicorp/aws", *provider.parts[-3:])
    launcher.parent.mkdir(parents=True)
    launcher.write_text(f'#!/bin/sh\nexec {shlex.quote(str(provider))} "$@"\n', "utf-8")
    launcher.chmod(0o755)
    config = home / "tofurc"
    config.write_text(
        f'provider_installation {{\n  filesystem_mirror {{ path = "{mirror}" }}\n}}\n', "utf-8"
    )
    return config
