"""Read existing VPCs from AWS CLI output or from an account, and choose one with its subnets."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from pathlib import Path
from typing import BinaryIO, Final

from advisor.actions.context import Context, StrPath, path_list
from advisor.catalog import Catalog
from advisor.errors import AdvisorError, NotFoundError, did_you_mean
from advisor.formats.vpc.cli_output import CliOutput, parse_cli_output
from advisor.formats.vpc.inventory import ExistingSubnet, ExistingVpc, SubnetPurpose, list_vpcs
from advisor.formats.vpc.preselection import explain_unsuitable, preselect_subnets
from advisor.formats.vpc.replies import COMMANDS, SUBNETS
from advisor.formats.vpc.selection import VpcSelection
from advisor.inputs.access import DiskAccess
from advisor.model.text import MAX_PLAN_BYTES, printable, raise_file_too_large
from advisor.text import shorten_list

_VPC_ID: Final = re.compile(r"vpc-[0-9a-f]{8,}")
_MOST_LISTED: Final = 20


def read_vpc(
    files: Sequence[StrPath] = (),
    context: Context | None = None,
    *,
    from_aws: bool = False,
    region: str | None = None,
    vpc_id: str | None = None,
    subnets: Sequence[str] = (),
    stdin: BinaryIO | None = None,
    root: Path | None = None,
) -> VpcSelection:
    """Read an existing VPC and choose its subnets, for ``propose``.

    Args:
        files: The output of ``aws ec2 describe-subnets`` and, optionally, of ``describe-vpcs`` and
            ``describe-route-tables``.
        context: Prices, rules and date (default: ``Context.create()``).
        from_aws: Make these three read-only calls instead, with your AWS credentials.
        region: The Region of the VPC. Required with ``from_aws``, unless the settings have one.
        vpc_id: The ID or name of the VPC, if there are several.
        subnets: The subnets to use, each as ``ID`` or ``ID=ROLE`` with the role private, public or
            pod (default: one for each role in up to three AZs).
        stdin: The stream to read for a file named ``-``.
        root: Read only files below this folder.

    Raises:
        AdvisorError: The input cannot be read, or does not determine the VPC or its subnets.
    """
    context = context or Context.create()
    if files and from_aws:
        raise AdvisorError("Cannot combine --vpc-file with --vpc-from-aws.")
    if not (files or from_aws):
        raise AdvisorError(
            "There is no VPC to choose from.",
            hint=f"Pass the output of `{COMMANDS[SUBNETS]}` with --vpc-file.",
        )
    if from_aws:
        vpcs = fetch_vpcs(region or context.settings.region, context.catalog, vpc_id=vpc_id)
    else:
        vpcs = parse_vpcs(read_outputs(path_list(files), stdin, root))
    listed = subnets if isinstance(subnets, str) else ",".join(subnets)
    entries = listed.replace(",", " ").split()
    vpc = _choose_vpc(vpcs, vpc_id, {entry.partition("=")[0] for entry in entries})
    vpc.require_region(region)
    if not entries:
        return VpcSelection(vpc, _require_preselection(vpc, context.catalog))
    chosen = {subnet.id: subnet for subnet in (_find_subnet(vpc, entry) for entry in entries)}
    return VpcSelection(vpc, tuple(chosen[s.id] for s in vpc.subnets if s.id in chosen))


def read_outputs(
    names: Iterable[str], stdin: BinaryIO | None = None, root: Path | None = None
) -> list[CliOutput]:
    """Read the named files. Raises ``AdvisorError``."""
    disk, outputs = DiskAccess(root), []
    for name in dict.fromkeys(names):
        if name != "-" or stdin is None:
            outputs.append(CliOutput(name, disk.read_bytes(disk.locate(name))))
            continue
        data = stdin.read(MAX_PLAN_BYTES + 1)
        if len(data) > MAX_PLAN_BYTES:
            raise_file_too_large("standard input", len(data), MAX_PLAN_BYTES)
        outputs.append(CliOutput("standard input", data))
    return outputs


def parse_vpcs(outputs: Sequence[CliOutput]) -> tuple[ExistingVpc, ...]:
    """Return the VPCs in AWS CLI output. Raises ``AdvisorError`` if there is none."""
    if vpcs := list_vpcs(parse_cli_output(outputs)):
        return vpcs
    raise AdvisorError(
        f"There are no subnets in {printable(', '.join(each.name for each in outputs), 200)}.",
        hint=f"Add the output of `{COMMANDS[SUBNETS]} --output json` for the VPC's Region.",
    )


def fetch_vpcs(
    region: str | None, catalog: Catalog, *, profile: str | None = None, vpc_id: str | None = None
) -> tuple[ExistingVpc, ...]:
    """Return an account's VPCs in a Region. Raises ``AdvisorError`` if there is none."""
    from advisor.formats.live.vpcs import fetch_vpc_replies

    if not region:
        raise AdvisorError("Cannot look up VPCs without a Region.", hint="Add --region.")
    catalog.region(region)  # rejects an unknown region and suggests similar ones
    wanted = vpc_id if vpc_id and _VPC_ID.fullmatch(vpc_id) else None
    if vpcs := list_vpcs(fetch_vpc_replies(region, profile, wanted)):
        return vpcs
    raise NotFoundError(
        f"The account has no {wanted or 'VPC'} with subnets in {region}.",
        hint="Check the Region and the AWS profile.",
    )


def label_vpc(vpc: ExistingVpc) -> str:
    """Return the VPC's ID with its name and CIDRs."""
    details = filter(None, (printable(vpc.name, 40), *map(str, vpc.cidrs)))
    return f"{vpc.id} ({', '.join(details) or 'IPv6 only'})"


def _choose_vpc(
    vpcs: Sequence[ExistingVpc], wanted: str | None, subnet_ids: set[str]
) -> ExistingVpc:
    if wanted:
        matches = [vpc for vpc in vpcs if wanted in (vpc.id, vpc.name)]
    else:
        matches = [vpc for vpc in vpcs if any(s.id in subnet_ids for s in vpc.subnets)] or [*vpcs]
    if len(matches) == 1:
        return matches[0]
    hint = f"Choose one with --vpc-id:{_format_choices(list(map(label_vpc, matches or vpcs)))}"
    if matches:
        raise AdvisorError(f"Found subnets of {len(matches):,} VPCs.", hint=hint)
    raise NotFoundError(f'Found no subnets of the VPC "{printable(wanted or "")}".', hint=hint)


def _require_preselection(vpc: ExistingVpc, catalog: Catalog) -> tuple[ExistingSubnet, ...]:
    if subnets := preselect_subnets(vpc, catalog):
        return subnets
    reasons = [f"{s.id} ({explain_unsuitable(s, catalog) or s.purpose})" for s in vpc.subnets]
    raise AdvisorError(
        f"No subnet of {vpc.id} looks suitable for nodes.",
        hint=f"Choose subnets with --subnet:{_format_choices(reasons)}",
    )


def _find_subnet(vpc: ExistingVpc, entry: str) -> ExistingSubnet:
    subnet_id, _, role = entry.partition("=")
    known = {subnet.id: subnet for subnet in vpc.subnets}
    if subnet_id not in known:
        listed = f"Its subnets:{_format_choices(list(known))}"
        raise NotFoundError(
            f'There is no subnet "{printable(subnet_id)}" in {vpc.id}.',
            hint=did_you_mean(subnet_id, known, otherwise=listed),
        )
    if role and role not in list(SubnetPurpose):
        raise AdvisorError(
            f'Invalid role "{printable(role)}" of {subnet_id}: expected {", ".join(SubnetPurpose)}.'
        )
    return replace(known[subnet_id], purpose=SubnetPurpose(role)) if role else known[subnet_id]


def _format_choices(choices: Sequence[str]) -> str:
    lines = shorten_list(choices, _MOST_LISTED)
    return "".join(f"\n  {line}" for line in lines)
