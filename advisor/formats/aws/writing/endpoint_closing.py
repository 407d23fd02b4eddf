"""The steps that make sure of private access before a change closes the public API endpoint.

While both endpoints of EKS are enabled, the API's name has private addresses only inside the VPC.
So the test connects to the control plane's network interfaces, whatever the host resolves (Amazon
EKS User Guide, "Cluster API server endpoint").
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from advisor.formats.aws.writing.api_access import list_api_clients
from advisor.formats.exporting.conditional_commands import (
    run_if_empty,
    run_unless_empty,
    split_variable,
)
from advisor.formats.exporting.history import History
from advisor.formats.exporting.private_api import is_api_private
from advisor.formats.exporting.shell import format_option, quote_shell_word
from advisor.formats.exporting.step_kinds import Step
from advisor.formats.exporting.steps import as_setup, as_step, name_command
from advisor.formats.steps.lines import Command
from advisor.model.design import Design

_CLOSING: Final = ("setting", "closing public endpoint")
_TEST_TITLE: Final = "Check that this host reaches the API on a private address"
_TEMPORARY: Final = "temporary-api-access"
_STAYS_OPEN: Final = "The API does not answer on a private address, so it stays public."
_TEST_INTERFACES: Final = rf"""test_private_endpoint() {{
  authority=$(mktemp) && echo "$2" | base64 --decode >"$authority" || return
  for address in $(echo "$3"); do
    if curl --silent --show-error --output /dev/null --noproxy '*' --max-time 10 --retry 2 \
      --cacert "$authority" --connect-to "::$address:443" "$1/readyz"; then
      rm "$authority"
      return
    fi
  done
  rm "$authority"
  echo "{_STAYS_OPEN}" \
    "Run this on a host with a route to the VPC, which a security group of the cluster admits" \
    "on port 443. Any rules named {_TEMPORARY} stay until a later run succeeds." >&2
  return 1
}}"""
"""Takes the API's URL, its CA and the addresses. Any HTTP status proves the route and the rule."""
_TEST_SERVER: Final = rf"""test_private_server() {{
  address=$(curl --silent --show-error --output /dev/null --noproxy '*' --max-time 10 \
    --insecure --write-out '%{{remote_ip}}' "$1/readyz") || address=''
  echo "$address" | grep -qE \
    '^(10|192\.168|172\.(1[6-9]|2[0-9]|3[01])|100\.(6[4-9]|[7-9][0-9]|1[01][0-9]|12[0-7]))\.' &&
    return
  echo "{_STAYS_OPEN}" \
    "It needs an internal load balancer, and this host a route to the VPC." >&2
  return 1
}}"""
"""Takes the API's URL. The request has no credentials, and only its address is used."""


class ClosingSteps(NamedTuple):
    """The steps around the update in which a tool closes the public endpoint."""

    before: Sequence[str] = ()
    after: Sequence[str] = ()


class EksEndpoints(NamedTuple):
    """The API endpoints of a running cluster, whose name is a shell word."""

    name: str
    options: str
    """Appended to each AWS CLI call, such as `` --region eu-west-1``."""

    def plan_closing(self, clients: Sequence[str] = ()) -> ClosingSteps:
        """Return the steps that enable the private endpoint, and stop unless it answers.

        ``clients`` has the CIDRs whose rules the tool creates only after it closes the endpoint.
        """
        is_closed = self._look_up("resourcesVpcConfig.endpointPublicAccess"), "False"
        # Hosts in the VPC switch to the private endpoint at once, so their rules come first.
        admit = Step(
            "Admit the private API clients until the change has created their rules",
            "aws ec2 authorize-security-group-ingress",
            done_if=is_closed,
        )
        enable = Step("Enable the private API endpoint", "aws eks update-cluster-config")
        before = [
            *as_step(admit, self._admit(clients)),
            *as_step(enable, [self._enable_private_access()]),
            as_setup(_TEST_INTERFACES),
            *as_step(Step(_TEST_TITLE, "curl", done_if=is_closed), self._test()),
        ]
        return ClosingSteps(before, self._remove_temporary_rules() if clients else ())

    def _remove_temporary_rules(self) -> list[str]:
        revoke = (
            f'aws ec2 revoke-security-group-ingress{self.options} --group-id "$group" '
            f"--security-group-rule-ids {split_variable('found')}"
        )
        step = Step("Remove the temporary rules", "aws ec2 revoke-security-group-ingress")
        return as_step(step, [self._find_group(), run_unless_empty(self._find_rules(), revoke)])

    def _look_up(self, key: str) -> str:
        query = f"--query cluster.{key} --output text"
        return f"aws eks describe-cluster{self.options} --name {self.name} {query}"

    def _find_group(self) -> Command:
        return Command(f"group=$({self._look_up('resourcesVpcConfig.clusterSecurityGroupId')})")

    def _find_rules(self, condition: str = "") -> str:
        query = f'SecurityGroupRules[?Description==`"{_TEMPORARY}"`{condition}].SecurityGroupRuleId'
        return (
            f"aws ec2 describe-security-group-rules{self.options} --filters "
            f'Name=group-id,Values="$group" --query {quote_shell_word(query)} --output text'
        )

    def _admit(self, cidrs: Sequence[str]) -> Iterator[Command]:
        if cidrs:
            yield self._find_group()
        for cidr in cidrs:
            key, source = (
                ("CidrIpv6", "Ipv6Ranges=[{CidrIpv6")
                if ":" in cidr
                else ("CidrIpv4", "IpRanges=[{CidrIp")
            )
            # With port 443 alone, EC2 would reject the tool's own rule as a duplicate.
            ports = "IpProtocol=tcp,FromPort=443,ToPort=444"
            rule = quote_shell_word(f"{ports},{source}={cidr},Description={_TEMPORARY}}}]")
            add = f'authorize-security-group-ingress{self.options} --group-id "$group"'
            lookup = self._find_rules(f' && {key}==`"{cidr}"`')
            yield run_if_empty(lookup, f"aws ec2 {add} --ip-permissions {rule}")

    def _enable_private_access(self) -> Command:
        cluster = f"{self.options} --name {self.name}"
        update = f"aws eks update-cluster-config{cluster} --resources-vpc-config"
        lookup = self._look_up("resourcesVpcConfig.endpointPrivateAccess")
        return Command(
            f'found=$({lookup}) && if [ "$found" != True ]; then '
            f"{update} endpointPrivateAccess=true && aws eks wait cluster-active{cluster}; fi"
        )

    def _test(self) -> Iterator[Command]:
        yield Command(f"vpc=$({self._look_up('resourcesVpcConfig.vpcId')})")
        yield Command(
            f"addresses=$(aws ec2 describe-network-interfaces{self.options} --filters "
            f"Name=vpc-id,Values=\"$vpc\" 'Name=description,Values=Amazon EKS '{self.name} "
            "--query 'NetworkInterfaces[].PrivateIpAddress' --output text)"
        )
        yield Command(f"server=$({self._look_up('endpoint')})")
        yield Command(f"certificate=$({self._look_up('certificateAuthority.data')})")
        yield Command('test_private_endpoint "$server" "$certificate" "$addresses"')


def require_private_server(cluster: str) -> Iterator[Command]:
    """Yield the step that stops unless a cluster of the kubeconfig answers on a private address."""
    path = quote_shell_word(f'jsonpath={{.clusters[?(@.name=="{cluster}")].cluster.server}}')
    yield as_setup(_TEST_SERVER)
    for command in (f"server=$(kubectl config view -o {path})", 'test_private_server "$server"'):
        yield name_command(_TEST_TITLE, "curl", command)


def track_closing(design: Design, history: History) -> bool:
    """Return whether the API is private, and an earlier export had a public one."""
    was_public = history.previous is not None and not is_api_private(history.previous)
    closes = is_api_private(design) and (was_public or history.was_exported(*_CLOSING))
    if closes:
        history.track(*_CLOSING)
    return closes


def plan_export_closing(design: Design, history: History) -> ClosingSteps:
    """Return the steps for an exported stack or root module, if it closes the endpoint of EKS."""
    if not (design.control_plane.managed and track_closing(design, history)):
        return ClosingSteps()
    region = format_option("region", design.placement.region)
    clients = [cidr for each in list_api_clients(design) for cidr in each.cidrs]
    return EksEndpoints(quote_shell_word(design.name), region).plan_closing(clients)
