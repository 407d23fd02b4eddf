"""Build the ordered instructions around the commands with which a target creates the cluster."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from advisor.addons.addon import Addon
from advisor.addons.ingress import IngressFacts
from advisor.addons.target import Distribution, infer_target
from advisor.decisions.conditions import goes_without_domain
from advisor.decisions.etcd_maintenance import load_etcd_maintenance
from advisor.formats.aws.writing.network.api_access import describe_private_endpoint
from advisor.formats.bundle import account_scripts, backups
from advisor.formats.bundle.addon_files import get_committed_folder, get_overrides_file
from advisor.formats.bundle.ami_updates import AmiUpdate, describe_ami_updates
from advisor.formats.bundle.failover_notes import describe_additional_regions
from advisor.formats.bundle.key_stack import get_key_stack_name
from advisor.formats.bundle.network_prerequisites import (
    describe_network_prerequisites,
    summarize_network_prerequisites,
)
from advisor.formats.bundle.network_step import describe_network_deletion
from advisor.formats.bundle.protection_notes import describe_kept_logs, describe_protections
from advisor.formats.bundle.smoke_script import SMOKE, list_mirrored_smoke_images, list_smoke_checks
from advisor.formats.bundle.teardown_script import TEARDOWN
from advisor.formats.exporting import header as export_header
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.bundle_model.placeholders import get_domain, list_placeholders
from advisor.formats.exporting.file_header import Instructions
from advisor.formats.exporting.folder import INSTALL
from advisor.formats.exporting.readme_sections import CREATE_HEADING, DETAILS_HEADING
from advisor.formats.exporting.result import CREATE_COMMAND, Placeholder, list_missing_values
from advisor.formats.steps.blocks import list_step_lines
from advisor.formats.steps.calls import Call, call_program
from advisor.formats.steps.lines import Command, Detail, Heading
from advisor.formats.steps.scripts import APPLY_SCRIPT
from advisor.formats.steps.step import Prose, Step
from advisor.model.queries.team_addons import list_team_addons
from advisor.model.vocabulary import IngressController, Tool
from advisor.text import join_words

_TOOL_TITLES = {
    "aws": "the AWS CLI",
    "helm": "Helm",
}
_MIRROR_INSTRUCTIONS = {
    Distribution.EKS: export_header.eks_image_mirror_instructions,
    Distribution.KOPS: export_header.kops_asset_mirror_instructions,
    Distribution.KUBEADM: export_header.kubeadm_image_mirror_instructions,
}


@dataclass(frozen=True, slots=True)
class TargetInstructions:
    """The target's own part of the instructions, as lines of prose, ``Command`` and ``Detail``."""

    title: Sequence[str]
    create: Sequence[str]
    notes: Sequence[str]
    create_from_file: Sequence[str]
    """The prerequisites and commands for the main file, without any other file."""
    ami_updates: Sequence[AmiUpdate]
    placeholders: Sequence[Placeholder] = ()
    """Values to replace in the commands."""
    after_install: Sequence[str] = ()
    tool: Tool | None = None
    """The tool that runs etcd, if the target can build a self-managed control plane."""
    needs: Sequence[str] = ()
    """What to have or set before ``apply.sh`` creates the cluster."""


def build_instructions(deployment: Deployment, own: TargetInstructions) -> Instructions:
    """Return what to fill in, the steps in order, and notes."""
    describe_creation = _describe_script if deployment.has_apply_script else _describe_blocks
    readme = [
        *own.title,
        *_describe_placeholders(deployment, own),
        *describe_creation(deployment, own),
        *describe_additional_regions(
            deployment.design, has_apply_script=deployment.has_apply_script
        ),
        *describe_ami_updates(deployment, own.ami_updates),
        Heading("Operating notes"),
        *_describe_istio_upgrade(deployment),
        *_describe_nlb_settings(deployment),
        *describe_protections(deployment),
        _describe_etcd_maintenance(deployment, own),
        *own.notes,
    ]
    placeholders = [*list_placeholders(deployment), *own.placeholders]
    return Instructions(own.title, readme, list(_list_file_steps(deployment, own)), placeholders)


def _describe_script(deployment: Deployment, own: TargetInstructions) -> Iterator[str]:
    yield from describe_network_prerequisites(deployment)
    yield CREATE_HEADING
    yield from _describe_needs(deployment)
    yield from own.needs
    if deployment.network_step:
        yield from deployment.network_step.explanation
    for note in describe_private_endpoint(deployment.design):
        yield f"{APPLY_SCRIPT} stops where it cannot reach the cluster. {note}"
    yield from _describe_alerts(deployment)
    yield CREATE_COMMAND
    yield (
        "The script lists its steps and asks before it starts. In a pipeline, add --yes. If a step "
        "fails, fix the cause and run the script again. Omit --create once the cluster exists."
    )
    yield from _describe_follow_up(deployment)
    yield from own.after_install
    yield DETAILS_HEADING
    yield from _describe_preparation(deployment)
    yield from own.create
    yield from _describe_addons(deployment)
    yield _describe_smoke_test(deployment)
    yield (
        f"{APPLY_SCRIPT} records finished edits and deletions in the ConfigMap "
        "kube-system/k8s-advisor-steps, so that it does not repeat them. Until a creation has "
        f"finished, it keeps the SSM parameter {_name_mark(deployment)}. That needs "
        f"{join_words(_list_mark_permissions(deployment))}."
    )


def _name_mark(deployment: Deployment) -> str:
    return f"/k8s-advisor/{deployment.cluster}/unfinished-creation"


def _list_mark_permissions(deployment: Deployment) -> list[str]:
    permissions = ["ssm:GetParameter", "ssm:PutParameter", "ssm:DeleteParameter"]
    return (
        [*permissions, "ssm:AddTagsToResource"] if deployment.design.account.tags else permissions
    )


def _describe_blocks(deployment: Deployment, own: TargetInstructions) -> Iterator[str]:
    yield Heading("Step 1: Check and prepare the account")
    yield from _describe_needs(deployment)
    yield (
        "Run all commands in one bash or zsh, in the exported folder. Each block stops at its "
        "first failure. Continue with the next block only if it succeeded."
    )
    yield from _describe_preparation(deployment)
    yield Command(f"./{account_scripts.PREFLIGHT}")
    if account_scripts.list_lasting_resources(deployment):
        yield Command(f"./{account_scripts.PREPARE}")
    yield from describe_network_prerequisites(deployment)
    yield Heading("Step 2: Create the cluster")
    yield from own.create
    yield Heading("Step 3: Install the add-ons")
    yield from _describe_addons(deployment)
    yield "If a step fails, fix the cause and run the script again."
    yield from _describe_alerts(deployment)
    yield Command(f"./{INSTALL}")
    yield from _describe_follow_up(deployment)
    yield from own.after_install
    yield Heading("Step 4: Test the cluster")
    yield _describe_smoke_test(deployment)
    yield Command(f"./{SMOKE}")


def _describe_etcd_maintenance(deployment: Deployment, own: TargetInstructions) -> str:
    if own.tool is None or deployment.distribution == Distribution.EKS:
        return load_etcd_maintenance()["eks"]
    return load_etcd_maintenance()[own.tool]


def _list_file_steps(deployment: Deployment, own: TargetInstructions) -> Iterator[str]:
    if deployment.network_step:
        yield "This file cannot be deployed alone, because another file creates its subnets."
        return
    if export_header.has_no_internet_egress(deployment.design):
        yield "The nodes have no internet egress, so mirror the container images first."
    yield from summarize_network_prerequisites(deployment)
    yield from own.create_from_file


def build_teardown(deployment: Deployment, delete: Sequence[str]) -> tuple[str, ...]:
    """Return the teardown instructions. ``delete`` has the target's steps for the cluster."""
    lines = [
        Heading("Tear down"),
        *describe_kept_logs(deployment),
        (
            "Delete the load balancers while their controller still runs. Otherwise they keep "
            "costing money and block the deletion of the VPC. Skip this script if the creation "
            "failed before the add-ons were installed."
        ),
        Command(f"./{TEARDOWN}"),
        "Once that has succeeded, delete the cluster.",
        *delete,
        *describe_network_deletion(deployment),
    ]
    design = deployment.design
    if deployment.has_apply_script:
        lines.append(
            "If the creation never finished, also delete the SSM parameter "
            f"{_name_mark(deployment)}."
        )
    if design.security.runtime_monitoring and not design.network.vpc_id:
        lines.append(
            "If the VPC cannot be deleted, delete the VPC endpoint and the security group that "
            "GuardDuty added to it, and try again."
        )
    kept = [] if deployment.distribution == Distribution.KOPS else ["the persistent volumes"]
    kept += account_scripts.list_lasting_resources(deployment)
    if deployment.installation.get("fluent-bit"):
        kept.append("the application logs")
    if deployment.installation.get("external-dns"):
        kept.append("the DNS records")
    if deployment.oidc_location:
        kept.append("the IAM OIDC provider")
    if kept:
        lines.append(f"Kept until you delete them: {join_words(kept)}.")
    if backups.build_backup_stack(deployment):
        stack = backups.get_backup_stack_name(design)
        lines.append(f"To stop the backups, delete the CloudFormation stack {stack}.")
    if deployment.secrets_key_alias:
        lines.append(
            f"Once the cluster is gone, you can delete the stack {get_key_stack_name(deployment)}. "
            f"It retains the KMS key, so schedule the key's deletion separately."
        )
    return tuple(lines)


def _describe_placeholders(deployment: Deployment, own: TargetInstructions) -> Iterator[str]:
    in_files = list_missing_values(list_placeholders(deployment))
    unsupported = [each.unsupported for each in deployment.installation.addons if each.unsupported]
    in_commands = () if deployment.has_apply_script else own.placeholders
    if in_files or in_commands or unsupported:
        yield Heading("Fill in before you start")
    if in_files:
        yield (
            "Open this folder with k8s-advisor to fill in these values. In a script, use "
            "ask --in-place --answer ID=VALUE and export again."
        )
        yield from (Detail(f"{each.title_with_id}: {each.advice}") for each in in_files)
    if in_commands:
        yield "Replace these values in the commands below:"
        yield from (Detail(f"{each.text}: {each.advice}") for each in in_commands)
    if unsupported:
        yield "Change kubernetes.version, or set MANUAL_ADDONS=yes and install these add-ons:"
        yield from map(Detail, unsupported)


def _describe_needs(deployment: Deployment) -> Iterator[str]:
    yield from filter(None, _MIRROR_INSTRUCTIONS[deployment.distribution](deployment.design))
    if images := list_mirrored_smoke_images(deployment):
        yield f"For the smoke test, copy {join_words(images)} to your mirror."
    tools = [
        f"{_TOOL_TITLES.get(tool, tool).replace('|', ' or ')} {minimum}+"
        for tool, minimum in account_scripts.list_required_tools(deployment).items()
    ]
    if account_scripts.needs_curl(deployment):
        tools.append("curl")
    yield f"You need {join_words(tools)}."


def _describe_preparation(deployment: Deployment) -> Iterator[str]:
    lasting = account_scripts.list_lasting_resources(deployment)
    creates = f" {account_scripts.PREPARE} creates {join_words(lasting)}." if lasting else ""
    yield f"{account_scripts.PREFLIGHT} changes nothing.{creates}"
    for bucket in (each for each in deployment.buckets if each.is_public):
        files = "the cluster's OIDC keys" if bucket.holds_oidc_keys else "the checksums of files"
        yield (
            f"The bucket {bucket.name} publishes {files}. Both scripts stop if the account's S3 "
            "Block Public Access forbids public bucket policies."
        )
    if "CERTIFICATE_ARN" in deployment.installation.placeholders:
        yield (
            "The certificate is validated through DNS. If the account has no public hosted zone "
            "for the domain, the script prints the record to create and waits for it."
        )


def _describe_alerts(deployment: Deployment) -> Iterator[str]:
    if deployment.installation.get("alertmanager"):
        yield (
            f"Alerts go to the SNS topic {deployment.design.name}-alerts. Put ALERT_EMAIL=ADDRESS "
            f"before this command, or subscribe your paging service afterwards."
        )


def _describe_follow_up(deployment: Deployment) -> Iterator[str]:
    if any(addon.gitops for addon in deployment.addons):
        yield (
            f"The script writes the add-ons that GitOps manages to "
            f"{get_committed_folder(deployment.design)}/. Commit that folder at the same path of "
            f"your Git repository, now and after each later run."
        )
    addresses = [*_describe_manual_dns(deployment), *_describe_plain_http(deployment)]
    yield from list_step_lines(Step("", addresses))


def _describe_addons(deployment: Deployment) -> Iterator[str]:
    if titles := [
        each.title for each in deployment.addons if each.chart or each.after or each.urls
    ]:
        yield f"{INSTALL} sets up {join_words(titles)}."
    if charted := next((each for each in deployment.addons if _takes_overrides(each)), None):
        yield (
            f"To change an add-on's Helm values, put yours in a file such as "
            f"{get_overrides_file(charted)} and run the script again. An export never replaces "
            f"that file."
        )
    if provided := list_team_addons(deployment.design):
        yield (
            f"Your team provides {join_words(provided)}. The export installs nothing for "
            f"{'them' if provided[1:] else 'it'}."
        )


def _takes_overrides(addon: Addon) -> bool:
    return addon.chart is not None and not addon.chart.server_side


def _describe_nlb_settings(deployment: Deployment) -> Iterator[str]:
    if any(addon.address for addon in deployment.addons):
        ingress = IngressFacts(deployment.design, infer_target(deployment.design))
        yield from filter(None, (ingress.alpn.reason, ingress.client_ip.reason))


def _describe_manual_dns(deployment: Deployment) -> Iterator[Call | Prose]:
    """Yield the command that prints the target of a DNS record that the user must create."""
    if deployment.design.load_balancing.ingress == IngressController.NONE:
        return  # each Service gets its own load balancer
    for addon in deployment.addons:
        if addon.address and any(each.field == "load_balancing.dns" for each in addon.manual_steps):
            domain = get_domain(deployment.design)
            yield Prose(f"Point the DNS record *.{domain} at this load balancer:")
            yield _print_address(deployment, addon)


def _describe_plain_http(deployment: Deployment) -> Iterator[Call | Prose]:
    """Yield the command that prints where applications without a domain are served."""
    has_controller = deployment.design.load_balancing.ingress != IngressController.NONE
    if has_controller and goes_without_domain(deployment.design):
        for addon in (each for each in deployment.addons if each.address):
            yield Prose("Without a domain, applications get unencrypted HTTP at this address:")
            yield _print_address(deployment, addon)


def _print_address(deployment: Deployment, addon: Addon) -> Call:
    """Return the command that prints the DNS name of an add-on's load balancer."""
    kubeconfig = deployment.guard.kubeconfig
    kubectl = ("kubectl", "--kubeconfig", kubeconfig) if kubeconfig else ("kubectl",)
    return call_program(*kubectl, "--namespace", addon.namespace, *addon.address)


def describe_dns_change(deployment: Deployment) -> tuple[Call | Prose, ...]:
    """Return the steps that send traffic to a new load balancer, or none if there is no ingress."""
    if not any(addon.address for addon in deployment.addons):
        return ()
    if manual := tuple(_describe_manual_dns(deployment)):
        return manual
    if deployment.installation.get("external-dns"):
        return (Prose("external-dns points the DNS records at the new load balancer."),)
    return (Prose("Point your DNS records at the new load balancer."),)


def _describe_istio_upgrade(deployment: Deployment) -> Iterator[str]:
    istiod = deployment.installation.get("istiod")
    if istiod and istiod.chart:
        yield (
            f"{INSTALL} upgrades a running Istio to {istiod.chart.version} in place, which is safe "
            "only from the previous minor version. First run istioctl x precheck with the new "
            "release. Gateway pods restart by themselves. Restart pods with a sidecar afterwards."
        )


def _describe_smoke_test(deployment: Deployment) -> str:
    return f"{SMOKE} checks {join_words(list_smoke_checks(deployment))}."
