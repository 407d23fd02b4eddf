"""Turn the difference between two states of an eksctl cluster into commands.

eksctl has no command that applies a whole config. Each part has its own (0.230: pkg/ctl), and the
create commands skip what exists. Settings are passed as flags, because with the file eksctl would
also revert every endpoint or log type that was changed outside it.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any, Final, NamedTuple

from advisor.formats.aws.writing.api_access import describe_api_host, list_api_clients
from advisor.formats.aws.writing.eks_updates import (
    KUBECTL,
    format_cluster_lookup,
    list_cluster_settings,
    update_cluster_settings,
    update_log_retention,
)
from advisor.formats.aws.writing.endpoint_closing import EksEndpoints
from advisor.formats.aws.writing.features import get_secrets_key_arn
from advisor.formats.editing.node_group_replacement import select_eksctl_pod_network
from advisor.formats.eksctl import instructions
from advisor.formats.eksctl.access import AccessPlanner
from advisor.formats.eksctl.configured_groups import (
    ConfiguredGroup,
    format_scalar,
    list_configured_groups,
)
from advisor.formats.eksctl.draft import EksctlExportContext
from advisor.formats.eksctl.node_group_changes import NodeGroupPlanner
from advisor.formats.eksctl.running_cluster import ConfigFile, RunningCluster
from advisor.formats.exporting.auto_mode_switch import WAIT_FOR_NODE_POOLS, track_auto_mode
from advisor.formats.exporting.conditional_commands import (
    run_if_empty,
    run_if_missing,
    run_if_present,
    run_unless_empty,
    split_variable,
)
from advisor.formats.exporting.draft import uses_cluster_autoscaler
from advisor.formats.exporting.history import History
from advisor.formats.exporting.live_counts import changes_zones
from advisor.formats.exporting.shell import format_option, quote_shell_word
from advisor.formats.exporting.step_kinds import Mode, Step
from advisor.formats.exporting.steps import as_step, name_command
from advisor.formats.reader_context import get_nested, list_nested_mappings
from advisor.formats.steps.lines import Command
from advisor.formats.steps.step import compute_digest
from advisor.model.design import is_imported
from advisor.model.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.vocabulary import ControlPlaneLog
from advisor.plan.eksctl_network import is_fully_private
from advisor.plan.pod_subnets import list_pod_subnets

FARGATE_PROFILE: Final = "Fargate profile"
POD_NETWORK: Final = ("setting", "pod network")
_ADDON, _ASSOCIATION, _SERVICE_ACCOUNT = "add-on", "Pod Identity", "IRSA role"
_DEFAULT_ADDONS: Final = ("vpc-cni", "coredns", "kube-proxy")
_EBS_ADDON: Final = "aws-ebs-csi-driver"
_UPDATE_AUTO_MODE: Final = "update auto-mode-config"
"""It also updates the IAM roles, and does nothing if the cluster matches (pkg/actions/automode)."""
_KARPENTER_NOTE: Final = (
    "A node keeps the pod subnet and the pod limit that it started with. A new annotation on each "
    "NodePool makes Karpenter replace its nodes. It starts each new node first, and follows the "
    "NodePool's budgets."
)
_ADMIT_CLIENTS: Final = Step(
    "Admit the new API clients", "aws ec2 authorize-security-group-ingress"
)
_REMOVE_CLIENTS: Final = Step("Remove the old API clients", "aws ec2 revoke-security-group-ingress")
_UPDATE_LOGS: Final = Step("Update the control plane logs", "eksctl utils update-cluster-logging")
_ENCRYPT_SECRETS: Final = Step("Encrypt Secrets", "eksctl utils enable-secrets-encryption")
_DISABLE_AUTO_MODE: Final = Step("Disable Auto Mode", f"eksctl {_UPDATE_AUTO_MODE}")
_CHECK_VOLUMES: Final = Step("Check that the volumes are migrated", "kubectl get persistentvolumes")
_DRIFT_NODES: Final = Step("Have Karpenter replace its nodes", "kubectl patch")
_CREATE_OIDC_PROVIDER: Final = Step(
    "Create the IAM OIDC provider", "eksctl utils associate-iam-oidc-provider"
)
_DELETE_OIDC_PROVIDER: Final = Step(
    "Delete the IAM OIDC provider", "aws iam delete-open-id-connect-provider", Mode.OPTIONAL
)


class ClusterState(NamedTuple):
    """What a cluster should be. The design has eksctl's defaults for the keys that files omit."""

    draft: EksctlExportContext
    files: Sequence[ConfigFile]
    pod_network: Mapping[str, Any]

    @classmethod
    def from_export(cls, draft: EksctlExportContext, files: Sequence[ConfigFile]) -> ClusterState:
        """Return the state of an export, whose configs do not show the pod subnets' CIDRs."""
        cidrs = sorted(subnet.cidr for subnet in list_pod_subnets(draft.design))
        settings = select_eksctl_pod_network(file.config for file in files)
        return cls(draft, files, settings | {"cidrs": cidrs})

    @property
    def cluster(self) -> RunningCluster:
        return RunningCluster(self.draft.design.name, self.draft.design.placement.region)

    @property
    def groups(self) -> list[ConfiguredGroup]:
        design = self.draft.design
        tags = {} if is_imported(design) else design.account.tags
        groups = list_configured_groups(self.files, self.pod_network, self.draft.catalog)
        return [replace(group, cluster_tags=tags) for group in groups]


class ChangeSteps(NamedTuple):
    """Lines of prose and ``Command``, in the order of the fields."""

    notes: list[str]
    access: list[str]
    """These need no connection to the Kubernetes API."""
    updates: list[str]
    removals: list[str]


def plan_steps(
    state: ClusterState, history: History, renamed: Mapping[str, str], kept: Sequence[str] = ()
) -> ChangeSteps:
    """Record ``state`` in ``history``, and return the steps that reach it from an earlier one.

    For ``renamed`` and ``kept``, see ``NodeGroupPlanner.remove``.
    """
    design, catalog = state.draft.design, state.draft.catalog
    # A config does not show whether an autoscaler is installed.
    is_autoscaled = is_imported(design) or uses_cluster_autoscaler(design)
    moved = [p.name for p in design.nodes.pools if changes_zones(history.previous, design, p)]
    nodes = NodeGroupPlanner(
        state.cluster,
        state.groups,
        history,
        catalog,
        is_autoscaled=is_autoscaled,
        with_new_zones=moved,
    )
    loses_all_groups = bool(set(nodes.retired).difference(kept)) and not state.groups
    planner = _ClusterPlanner(state, history)
    users = AccessPlanner(design, state.files, history)
    access = [*users.check_lockout(), *planner.update_api_access()]
    # New nodes depend on the endpoints and add-ons, so they come last.
    updates = [*planner.list_updates(), *users.list_updates(), *nodes.create_and_update(renamed)]
    drift = as_step(_DRIFT_NODES, planner.replace_karpenter_nodes())
    removals = [
        *as_step(_CHECK_VOLUMES, planner.require_migrated_volumes(loses_all_groups)),
        *as_step(WAIT_FOR_NODE_POOLS, planner.wait_for_node_pools() if loses_all_groups else ()),
        *nodes.remove(renamed, kept=kept, has_auto_mode=uses_auto_mode(design)),
        *drift,
        *planner.list_removals(),
        *users.list_removals(),
    ]
    notes = [*nodes.notes, *([_KARPENTER_NOTE] if drift else [])]
    return ChangeSteps(notes, access, updates, removals)


def select_profile_settings(profile: Mapping[str, Any]) -> list[Any]:
    """Return what is recorded of a Fargate profile, which EKS cannot update."""
    return ["fargateProfiles", {key: value for key, value in profile.items() if key != "name"}]


class _ClusterPlanner:
    """Plans everything but the node groups. The updates record what the removals look up."""

    def __init__(self, state: ClusterState, history: History) -> None:
        self._state, self._history = state, history
        self._design, self._cluster = state.draft.design, state.cluster

    def update_api_access(self) -> Iterator[str]:
        """Admit the new clients before the endpoints change. The old ones are removed last."""
        design, history = self._design, self._history
        clients = list_api_clients(design, private_only=is_fully_private(design))
        for cidr in (cidr for client in clients for cidr in client.cidrs):
            if history.track("API client", cidr):
                source = "Ipv6Ranges=[{CidrIpv6=%s}]" if ":" in cidr else "IpRanges=[{CidrIp=%s}]"
                rule = f"IpProtocol=tcp,FromPort=443,ToPort=443,{source % cidr}"
                add = self._format_rule_call("authorize", "--ip-permissions", rule)
                commands = [
                    self._look_up_api_group(),
                    run_if_empty(self._find_api_rules(cidr), add),
                ]
                yield from as_step(_ADMIT_CLIENTS, commands)
        options = [
            f"{flag}={value}"
            for flag, value in instructions.build_endpoint_options(design).items()
            if history.track("API endpoint", flag, value)
        ]
        if "--public-access=false" in options:
            name, region = quote_shell_word(self._cluster.name), self._cluster.region
            yield from EksEndpoints(name, format_option("region", region)).plan_closing().before
        if options:
            command = "utils update-cluster-vpc-config"
            update = self._cluster.format_eksctl(command, *options, "--approve")
            yield name_command("Update the API endpoints", f"eksctl {command}", update)
        yield from describe_api_host(design)

    def _look_up_api_group(self) -> Command:
        query = "cluster.resourcesVpcConfig.securityGroupIds[0]"
        return Command(f"group=$({format_cluster_lookup(self._design, query)})")

    def _find_api_rules(self, cidr: str) -> str:
        key = "CidrIpv6" if ":" in cidr else "CidrIpv4"
        query = f'SecurityGroupRules[?{key}==`"{cidr}"` && FromPort==`443`].SecurityGroupRuleId'
        lookup = self._cluster.format_aws("ec2 describe-security-group-rules", query=query)
        return f'{lookup} --filters Name=group-id,Values="$group"'

    def _format_rule_call(self, verb: str, *options: str) -> str:
        call = self._cluster.format_aws(f"ec2 {verb}-security-group-ingress", *options)
        return f'{call} --group-id "$group"'

    def list_updates(self) -> Iterator[str]:
        """Yield the steps that add or change something."""
        design, history, files = self._design, self._history, self._state.files
        yield from update_cluster_settings(design, list_cluster_settings(design), history)
        if uses_auto_mode(design) and track_auto_mode(design, history):
            yield _name_file_command("Enable Auto Mode", files[0], _UPDATE_AUTO_MODE)
        for command in instructions.build_karpenter_access_command(self._state.draft):
            if history.track("access entry", "karpenter"):
                lookup = command.replace("create-access", "describe-access", 1)
                options = instructions.format_node_entry_options(design)
                create = run_if_missing(lookup.replace(options, ""), command)
                yield name_command(
                    "Let Karpenter's nodes join", "aws eks create-access-entry", create
                )
        yield from as_step(_UPDATE_LOGS, self._update_log_types())
        yield from update_log_retention(design, history)
        yield from as_step(_ENCRYPT_SECRETS, self._enable_secrets_encryption())
        has_oidc = any(get_nested(file.config, "iam", "withOIDC") for file in files)
        if has_oidc and history.track("OIDC provider", "cluster"):
            create = self._cluster.format_eksctl("utils associate-iam-oidc-provider", "--approve")
            yield from as_step(_CREATE_OIDC_PROVIDER, [create])
        for add in (self._update_addons, self._add_controller_roles, self._add_fargate_profiles):
            for file in files:
                yield from add(file)

    def _update_log_types(self) -> Iterator[Command]:
        enabled, history = set(self._design.control_plane.logs), self._history
        changed = {log for log in ControlPlaneLog if history.track("log type", log, log in enabled)}
        options = [
            f"--{verb}-types={','.join(sorted(types))}"
            for verb, types in (("enable", changed & enabled), ("disable", changed - enabled))
            if types
        ]
        # The records of earlier releases have only this entry.
        if history.track("setting", "control_plane.logs", ",".join(sorted(enabled))):
            yield self._cluster.format_eksctl("utils update-cluster-logging", *options, "--approve")

    def _enable_secrets_encryption(self) -> Iterator[Command]:
        command = next(instructions.build_encryption_command(self._state.draft), "")
        if key := get_secrets_key_arn(self._design):
            command = self._cluster.format_eksctl(
                "utils enable-secrets-encryption", "--key-arn", key
            )
        if self._history.track("setting", "security.secrets_encryption", command) and command:
            query = 'cluster.encryptionConfig[0].provider.keyArn || `""`'
            yield run_if_empty(format_cluster_lookup(self._design, query), command)

    def _update_addons(self, file: ConfigFile) -> Iterator[Command]:
        history = self._history
        creates, updates, cleared = False, False, list[str]()
        for addon in list_nested_mappings(file.config, "addons"):
            name, has_values = str(addon.get("name")), bool(addon.get("configurationValues"))
            is_new = history.is_known and not history.was_exported(_ADDON, name)
            may_be_missing = history.track("installed add-on", name)
            toggles_values = history.track("add-on values", name, has_values, is_initial=is_new)
            # eksctl may have installed an add-on by default, without the settings.
            is_bare = is_new and addon.keys() == {"name"}
            has_new_settings = history.track("add-on settings", name, addon, is_initial=is_bare)
            if history.track(_ADDON, name, addon):
                creates, updates = creates or may_be_missing, updates or has_new_settings
                cleared += [name] if toggles_values and not has_values else []
        if creates:
            yield _name_file_command("Install the new EKS add-ons", file, "create addon")
        for command in map(self._clear_addon_values, cleared):
            yield name_command("Clear the removed add-on values", "aws eks update-addon", command)
        if updates:
            yield _name_file_command("Update the EKS add-ons", file, "update addon")

    def _clear_addon_values(self, addon: str) -> Command:
        """eksctl sends no values for an add-on that has none, which leaves the old ones."""
        eks, name = self._cluster.format_eks, ("--addon-name", addon)
        values = eks("describe-addon", *name, query='addon.configurationValues || `"{}"`')
        reset = eks("update-addon", *name, "--configuration-values", "{}")
        wait = eks("wait addon-active", *name)
        return Command(
            f"found=$({values}) && if [ \"$found\" != '{{}}' ]; then {reset} && {wait}; fi"
        )

    def _add_controller_roles(self, file: ConfigFile) -> Iterator[Command]:
        """With a file, an existing association is an error."""
        iam, history = file.config.get("iam"), self._history
        for association in list_nested_mappings(iam, "podIdentityAssociations"):
            account = f"{association.get('namespace')}/{association.get('serviceAccountName')}"
            policies = association.get("wellKnownPolicies")
            if history.track(_ASSOCIATION, account) and isinstance(policies, dict):
                create = self._cluster.format_eksctl(
                    "create podidentityassociation",
                    *_name_service_account(account, "--service-account-name"),
                    *("--well-known-policies", ",".join(filter(policies.get, policies))),
                    *_list_account_options(association),
                )
                yield name_command(
                    "Create the Pod Identity associations",
                    "eksctl create podidentityassociation",
                    run_if_empty(self._find_association(account), create),
                )
        accounts = [
            f"{get_nested(each, 'metadata', 'namespace') or 'default'}/"
            f"{get_nested(each, 'metadata', 'name')}"
            for each in list_nested_mappings(iam, "serviceAccounts")
        ]
        if [account for account in accounts if history.track(_SERVICE_ACCOUNT, account)]:
            yield _name_file_command(
                "Create the IRSA roles", file, "create iamserviceaccount", "--approve"
            )

    def _find_association(self, account: str) -> str:
        return self._cluster.format_eks(
            "list-pod-identity-associations",
            *_name_service_account(account, "--service-account"),
            query="associations[].associationId",
        )

    def _add_fargate_profiles(self, file: ConfigFile) -> Iterator[Command]:
        changed = [
            self._history.track(FARGATE_PROFILE, str(p.get("name")), select_profile_settings(p))
            for p in list_nested_mappings(file.config, "fargateProfiles")
        ]
        if any(changed):
            yield _name_file_command("Create the Fargate profiles", file, "create fargateprofile")

    def replace_karpenter_nodes(self) -> Iterator[Command]:
        """Yield the commands that make the nodes drift if they have another pod network."""
        network = self._state.pod_network
        if self._history.track(*POD_NETWORK, network) and uses_karpenter(self._design):
            metadata = {"annotations": {"k8s-advisor/pod-network": compute_digest(network)}}
            patch = quote_shell_word(json.dumps({"spec": {"template": {"metadata": metadata}}}))
            yield self._cluster.write_kubeconfig()
            yield run_unless_empty(
                f"{KUBECTL} get nodepools.karpenter.sh --output name",
                f"{KUBECTL} patch {split_variable('found')} --type merge --patch {patch}",
            )

    def wait_for_node_pools(self) -> Iterator[Command]:
        """Yield the check that Auto Mode can launch nodes. It fails if there is no NodePool."""
        if uses_auto_mode(self._design):
            wait = f"{KUBECTL} wait --for=condition=Ready --timeout=5m nodepools.karpenter.sh --all"
            yield Command(wait)

    def require_migrated_volumes(self, loses_all_groups: bool) -> Iterator[Command]:
        """Yield the check that stops before pods lose the nodes that can mount their volumes."""
        # A driver that Helm has installed is in no config.
        loses_driver = loses_all_groups or _EBS_ADDON in self._history.list_retired(_ADDON)
        if uses_auto_mode(self._design) and loses_driver:
            columns = "NAME:.metadata.name,DRIVER:.spec.csi.driver,PHASE:.status.phase"
            volumes = f"{KUBECTL} get persistentvolumes --no-headers -o custom-columns={columns}"
            select = """awk '$2 == "ebs.csi.aws.com" && $3 == "Bound" { print $1 }'"""
            problem = "Auto Mode cannot mount these volumes. Migrate them, and run this again:"
            yield self._cluster.write_kubeconfig()
            yield Command(f"volumes=$({volumes})")
            yield run_unless_empty(
                f'echo "$volumes" | {select}', f'echo "{problem} $found" >&2; false'
            )

    def list_removals(self) -> Iterator[str]:
        """Yield the deletion of what only earlier states had."""
        retired, cluster = self._history.list_retired, self._cluster
        eksctl = cluster.format_eksctl
        for name in retired(FARGATE_PROFILE):
            lookup = cluster.format_eks("describe-fargate-profile", "--fargate-profile-name", name)
            delete = eksctl("delete fargateprofile", "--name", name, "--wait")
            yield _name_deletion(
                "Fargate profiles", "fargateprofile", run_if_present(lookup, delete)
            )
        for name in retired(_ADDON):
            # Without its entry, such an add-on is still installed, and pods depend on it.
            if name not in _DEFAULT_ADDONS or uses_auto_mode(self._design):
                lookup = cluster.format_eks("describe-addon", "--addon-name", name)
                delete = eksctl("delete addon", "--name", name)
                yield _name_deletion("EKS add-ons", "addon", run_if_present(lookup, delete))
        for account in retired(_ASSOCIATION):
            options = _name_service_account(account, "--service-account-name")
            delete = eksctl("delete podidentityassociation", *options)
            delete = run_unless_empty(self._find_association(account), delete)
            yield _name_deletion("Pod Identity associations", "podidentityassociation", delete)
        for account in retired(_SERVICE_ACCOUNT):
            stack = f"eksctl-{cluster.name}-addon-iamserviceaccount-{account.replace('/', '-')}"
            lookup = cluster.format_aws("cloudformation describe-stacks", "--stack-name", stack)
            options = _name_service_account(account, "--name")
            delete = eksctl("delete iamserviceaccount", *options, "--wait")
            yield _name_deletion("IRSA roles", "iamserviceaccount", run_if_present(lookup, delete))
        for cidr in retired("API client"):
            rules = f"--security-group-rule-ids {split_variable('found')}"
            revoke = f"{self._format_rule_call('revoke')} {rules}"
            revoke = run_unless_empty(self._find_api_rules(cidr), revoke)
            yield from as_step(_REMOVE_CLIENTS, [self._look_up_api_group(), revoke])
        if retired("OIDC provider"):
            yield from as_step(_DELETE_OIDC_PROVIDER, self._delete_oidc_provider())
        if not uses_auto_mode(self._design) and track_auto_mode(self._design, self._history):
            yield from as_step(_DISABLE_AUTO_MODE, self._disable_auto_mode())

    def _disable_auto_mode(self) -> Iterator[str]:
        """eksctl needs a config that says so, which one without ``autoModeConfig`` does not."""
        config = {
            "apiVersion": "eksctl.io/v1alpha5",
            "kind": "ClusterConfig",
            "metadata": {"name": self._cluster.name, "region": self._cluster.region},
            "autoModeConfig": {"enabled": False},
        }
        yield (
            "Drain the nodes of Auto Mode, and move the traffic off its load balancers. Then "
            "disable it, which deletes both:"
        )
        text = quote_shell_word(json.dumps(config))
        yield Command(f"printf '%s\\n' {text} | eksctl {_UPDATE_AUTO_MODE} -f -")

    def _delete_oidc_provider(self) -> Iterator[str]:
        yield "Once none of your pods uses IRSA, delete the cluster's IAM OIDC provider:"
        issuer = format_cluster_lookup(self._design, "cluster.identity.oidc.issuer")
        # An empty issuer would match every provider in the account.
        yield Command(f'issuer=$({issuer}) && [ -n "$issuer" ]')
        query = "OpenIDConnectProviderList[?ends_with(Arn, '${issuer#https://}')].Arn"
        yield run_unless_empty(
            f'aws iam list-open-id-connect-providers --query "{query}" --output text',
            'aws iam delete-open-id-connect-provider --open-id-connect-provider-arn "$found"',
        )


def _list_account_options(association: Mapping[str, Any]) -> Iterator[str]:
    if boundary := association.get("permissionsBoundaryARN"):
        yield from ("--permission-boundary-arn", str(boundary))
    if isinstance(tags := association.get("tags"), Mapping):
        yield from (f"--tags={key}={format_scalar(value)}" for key, value in tags.items())


def _name_file_command(title: str, file: ConfigFile, command: str, *options: str) -> Command:
    return name_command(title, f"eksctl {command}", file.format_eksctl(command, *options))


def _name_deletion(what: str, resource: str, command: str) -> Command:
    return name_command(f"Delete the old {what}", f"eksctl delete {resource}", command)


def _name_service_account(account: str, flag: str) -> tuple[str, ...]:
    namespace, _, name = account.partition("/")
    return "--namespace", namespace, flag, name
