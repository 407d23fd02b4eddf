"""OpenTofu with the real AWS provider, from a filesystem mirror and against a mock of AWS."""

from __future__ import annotations

import json
import os
import re
import shlex
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager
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
_PROVIDER_ADDRESS: Final = "registry.opentofu.org/hashicorp/aws"
_COMMANDS_WITH_PROVIDER: Final = ("plan", "apply", "show")
"""``init`` is not among them, so it still checks the provider's version against the module."""
_SILENCED_LOGS: Final = (
    "SDK",
    "SDK_PROTO",
    "SDK_FRAMEWORK",
    "SDK_HELPER_SCHEMA",
    "SDK_MUX",
    "PROVIDER_AWS",
)
_COMMENT: Final = re.compile(r"^ *#.*\n| +# .*", re.MULTILINE)


class OpenTofu:
    """Runs ``tofu`` against the account at ``aws_url``, without the user's own configuration."""

    def __init__(self, home: Path, aws_url: str) -> None:
        self.aws_url = aws_url
        self._program = require_program("tofu")
        self._provider = ExitStack()
        self._provider_variables: dict[str, str] = {}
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
            # The provider would otherwise format a trace of every call, which nothing reads.
            **{f"TF_LOG_{name}": "off" for name in _SILENCED_LOGS},
            **{f"TF_VAR_{name}": value for name, value in _REQUIRED_VARIABLES.items()},
        }

    def sign_in(self, key: str = "testing", secret: str = "testing") -> None:
        """Use other credentials of the mock, such as those of a role's session."""
        self._environment |= {"AWS_ACCESS_KEY_ID": key, "AWS_SECRET_ACCESS_KEY": secret}
        self.close()  # the provider reads the credentials from its environment

    def close(self) -> None:
        """Stop the provider. The next command that needs it starts another."""
        self._provider.close()
        self._provider_variables = {}

    def _prepare_environment(self, root: Path, command: str) -> dict[str, str]:
        # A process of the provider holds one configuration at a time.
        if command not in _COMMANDS_WITH_PROVIDER or _count_provider_blocks(root) > 1:
            return self._environment
        if not self._provider_variables:
            self._provider_variables = self._provider.enter_context(
                _run_provider(self._environment)
            )
        return self._environment | self._provider_variables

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
            env=self._prepare_environment(root, command),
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
    with (
        TemporaryDirectory(prefix="opentofu-") as home,
        run_mock_aws() as url,
        closing(OpenTofu(Path(home), url)) as tofu,
    ):
        yield tofu


@contextmanager
def _run_provider(environment: dict[str, str]) -> Iterator[dict[str, str]]:
    """Start the AWS provider, and yield the variables that make ``tofu`` use this process.

    Each command would otherwise start it several times.
    """
    with subprocess.Popen(
        [_locate_provider(), "-debug"],
        env=environment | {"TMPDIR": environment["HOME"]},  # for its socket
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
        text=True,
    ) as provider:
        try:
            line = next((each for each in provider.stdout if "TF_REATTACH_PROVIDERS=" in each), "")
            assert line, f"The AWS provider did not start. Try: {_locate_provider()} -debug"
            (connection,) = json.loads(line.split("'")[1]).values()
            yield {"TF_REATTACH_PROVIDERS": json.dumps({_PROVIDER_ADDRESS: connection})}
        finally:
            provider.kill()


def _count_provider_blocks(root: Path) -> int:
    """Count those of the root module. No test has a module that configures its own provider."""
    return sum(file.read_text("utf-8").count('provider "aws"') for file in root.glob("*.tf"))


def _locate_provider() -> Path:
    pattern = "plugins/*/hashicorp/aws/*/*/terraform-provider-aws*"
    provider = next(opentofu_prefix().glob(pattern), None)
    assert provider, f"{opentofu_prefix()} has no AWS provider. Install it with: make opentofu"
    return provider


def _write_mirror(home: Path) -> Path:
    """Create a provider mirror; return a CLI configuration that installs from it alone."""
    provider, mirror = _locate_provider(), home / "mirror"
    # OpenTofu hashes the mirrored file on every command, and the provider is 1.3 GB.
    launcher = mirror.joinpath(_PROVIDER_ADDRESS, *provider.parts[-3:])
    launcher.parent.mkdir(parents=True)
    launcher.write_text(f'#!/bin/sh\nexec {shlex.quote(str(provider))} "$@"\n', "utf-8")
    launcher.chmod(0o755)
    config = home / "tofurc"
    config.write_text(
        f'provider_installation {{\n  filesystem_mirror {{ path = "{mirror}" }}\n}}\n', "utf-8"
    )
    return config
