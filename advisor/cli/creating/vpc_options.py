"""The options with which ``ask`` and ``propose`` start from an existing VPC."""

from __future__ import annotations

import sys
from collections.abc import Callable
from functools import wraps
from typing import TYPE_CHECKING, Any, NamedTuple

import click

from advisor.cli.output import detect_screen, print_status

if TYPE_CHECKING:
    from advisor.actions.context import Context
    from advisor.formats.vpc.selection import VpcSelection

_OPTIONS = (
    click.option(
        "--vpc-file",
        "vpc_files",
        multiple=True,
        metavar="FILE",
        help="Use the existing VPC in the output of aws ec2 describe-subnets, describe-vpcs and "
        "describe-route-tables. Repeatable. Use - for stdin.",
    ),
    click.option(
        "--vpc-from-aws",
        is_flag=True,
        help="Make these three read-only calls in --region, with your AWS credentials.",
    ),
    click.option("--vpc-id", metavar="ID", help="Choose one of several VPCs, by ID or name."),
    click.option(
        "--subnet",
        "subnets",
        multiple=True,
        metavar="ID[=ROLE]",
        help="Use this subnet of the VPC. ROLE is private, public or pod. Repeatable (default: one "
        "for each role in up to three AZs).",
    ),
)


class VpcOptions(NamedTuple):
    """The values of the options."""

    vpc_files: tuple[str, ...]
    vpc_from_aws: bool
    vpc_id: str | None
    subnets: tuple[str, ...]

    def read(self, context: Context, region: str | None) -> VpcSelection | None:
        """Read the VPC and print its subnets; None if no option is set."""
        if not any(self):
            return None
        from advisor.actions.existing_vpc import read_vpc
        from advisor.report.existing_vpc import format_selection

        selection = read_vpc(
            self.vpc_files,
            context,
            from_aws=self.vpc_from_aws,
            region=region,
            vpc_id=self.vpc_id,
            subnets=self.subnets,
            stdin=sys.stdin.buffer if "-" in self.vpc_files else None,
        )
        print_status(format_selection(selection, context.catalog, detect_screen()))
        return selection


def vpc_options(command: Callable[..., int]) -> Callable[..., int]:
    """Add the options to a command, which receives them as ``vpc``."""

    @wraps(command)
    def run(**values: Any) -> int:
        vpc = VpcOptions(*(values.pop(name) for name in VpcOptions._fields))
        if "-" in vpc.vpc_files and "-" in values["files"]:
            raise click.UsageError("Cannot read both --load and --vpc-file from stdin.")
        return command(vpc=vpc, **values)

    decorated: Callable[..., int] = run
    for option in reversed(_OPTIONS):
        decorated = option(decorated)
    return decorated
