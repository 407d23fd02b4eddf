"""The steps for what an export needs besides its manifests. Their calls also create a cluster.

The AWS CLI takes the Region from ``AWS_REGION``, as clusterawsadm does.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from advisor.formats.aws.writing.features import (
    get_kubernetes_minor,
    get_secrets_key_arn,
)
from advisor.formats.bundle.addon_files import (
    get_overrides_file,
    get_values_file,
    list_chart_arguments,
)
from advisor.formats.capa import self_managed
from advisor.formats.capa.deployment import AUTOSCALER, get_secrets_key_alias
from advisor.formats.capa.draft import (
    NODE_ROLE,
    CapaDraft,
    NodeGroupExportKind,
    filter_pools_by_export_kind,
    is_eks,
)
from advisor.formats.capa.eks_control_plane import (
    get_default_addon_version,
    list_addon_names,
)
from advisor.formats.capa.network import get_ssh_key_name
from advisor.formats.capa.planner.manifests import ManifestSource
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.bundle_model.secrets_key import needs_prepared_key
from advisor.formats.exporting.cluster_steps.common import call_aws
from advisor.formats.exporting.draft import has_private_nodes, uses_cluster_autoscaler
from advisor.formats.steps.calls import (
    Call,
    Expansion,
    call_function,
    call_program,
    expand_variable,
)
from advisor.formats.steps.library import BASICS, Library
from advisor.formats.steps.step import Consent, Prose, Resource, Step
from advisor.plan.network.vpc_resources import GATEWAY_ENDPOINTS
from advisor.plan.provisioning import vpc_exists

_LIBRARY: Final = Library("advisor.formats.capa.planner", "resources.sh")
_ARN: Final = re.compile(r"[a-z0-9:/-]+")
_WORD: Final = re.compile(r"[a-z0-9][a-z0-9.-]*")
_DEFAULT_VERSION: Final = (
    "addons[0].addonVersions[?compatibilities[0].defaultVersion]|[0].addonVersion"
)
_ENCRYPTION_CONFIG: Final = (
    "{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources: "
    "[{resources: [secrets], providers: [{secretbox: {keys: [{name: first, secret: RANDOM_KEY}]}}, "
    "{identity: {}}]}]}"
)


def deploy_iam_stack(draft: CapaDraft) -> Step:
    """Return the step that creates or updates the roles of the controllers and nodes."""
    main = call_program("clusterawsadm", "bootstrap", "iam", "create-cloudformation-stack")
    return Step("Update the IAM stack", [main.extend("--config", draft.file("iam"))], main.format())


def list_feature_gates(draft: CapaDraft) -> Iterator[str]:
    """Yield the variables with which the providers must be installed."""
    design, kinds = draft.design, NodeGroupExportKind
    if filter_pools_by_export_kind(design, kinds.POOL, kinds.MANAGED):
        yield "EXP_MACHINE_POOL=true"
    if uses_cluster_autoscaler(design) and filter_pools_by_export_kind(design, kinds.POOL):
        yield "EXP_MACHINE_POOL_MACHINES=true"  # it removes a node by its Machine
    if is_eks(design) and filter_pools_by_export_kind(design, kinds.FARGATE):
        yield "EXP_EKS_FARGATE=true"


def ask_for_feature_gates(gates: str) -> Step:
    """Return the step that asks whether the providers have ``gates``."""
    text = f"The providers must have been installed with {gates}. If not, install them again."
    return Step("Check the feature gates of the providers", [Prose(text, Consent.PERSON)])


def create_key_pair(draft: CapaDraft) -> Iterator[Step]:
    """Yield the step that creates any SSH key pair and saves its private key."""
    if name := get_ssh_key_name(draft):
        create = ("aws", "ec2", "create-key-pair", "--key-name", name)
        output = ("--query", "KeyMaterial", "--output", "text")
        yield Step(
            "Create the SSH key pair",
            [call_function(_LIBRARY, "save_private_key", f"{name}.pem", *create, *output)],
            "aws ec2 create-key-pair",
            check=_look_for("NotFound", "aws", "ec2", "describe-key-pairs", "--key-names", name),
        )


def create_key_alias(draft: CapaDraft) -> Iterator[Step]:
    """Yield the step that gives any KMS key an alias. CAPA's role can use only keys with one."""
    key = get_secrets_key_arn(draft.design) if is_eks(draft.design) else None
    if key and _ARN.fullmatch(key):
        alias, main = get_secrets_key_alias(draft), call_program("aws", "kms", "create-alias")
        yield Step(
            "Create the alias of the KMS key",
            [main.extend("--alias-name", alias, "--target-key-id", key)],
            main.format(),
            check=_look_for("NotFound", "aws", "kms", "describe-key", "--key-id", alias),
        )


def create_encryption_secret(draft: CapaDraft) -> Iterator[Step]:
    """Yield the step that stores any key for Secrets in the management cluster."""
    if draft.design.security.secrets_encryption and not is_eks(draft.design):
        yield ensure_encryption_key(self_managed.get_encryption_secret_name(draft), draft.cluster)


def ensure_encryption_key(secret: str, cluster: str, *options: str) -> Step:
    """Return the step that creates ``secret`` if it is missing. ``options`` set its namespace."""
    return Step(
        "Create the encryption key for Secrets",
        [call.extend(*options) for call in generate_encryption_key(secret, cluster)],
        "kubectl create secret",
        check=_look_for("(NotFound)", "kubectl", "get", "secret", secret, *options),
    )


def generate_encryption_key(secret: str, cluster: str) -> list[Call]:
    """Return the calls that create ``secret`` with a new key for the Secrets of ``cluster``."""
    source = f"--from-file={self_managed.ENCRYPTION_KEY}=/dev/stdin"
    create = ("kubectl", "create", "secret", "generic", secret, source)
    label = f"cluster.x-k8s.io/cluster-name={cluster}"
    return [
        call_function(_LIBRARY, "pipe_random_key", _ENCRYPTION_CONFIG, *create),
        call_program("kubectl", "label", "secret", secret, label),
    ]


def build_manifest_source(draft: CapaDraft) -> ManifestSource:
    """Return the exported file, with the EKS defaults for any add-on versions that it lacks."""
    names = list_addon_names(draft) if is_eks(draft.design) else []
    names = [name for name in names if not get_default_addon_version(draft, name)]
    if not names:
        return [draft.file()]
    # The exported file stays as it is, so that a later export can replace it.
    return call_function(_LIBRARY, "fill_addon_versions", draft.file(), " ".join(names)).extend(
        *("aws", "eks", "describe-addon-versions"),
        *("--kubernetes-version", get_kubernetes_minor(draft.design)),
        *("--query", _DEFAULT_VERSION, "--output", "text", "--addon-name"),
    )


def set_secrets_key(draft: CapaDraft) -> Iterator[Step]:
    """Yield the step that adds any KMS key whose ARN is unknown when the manifest is written.

    The key must be in the spec: CAPA stops reconciling a cluster that was encrypted without it.
    """
    if not needs_prepared_key(draft.design):
        return
    options = (
        "--key-id",
        get_secrets_key_alias(draft),
        "--query",
        "KeyMetadata.Arn",
        "--output",
        "text",
    )
    lookup = call_aws("kms describe-key", draft.design.placement.region, *options, into="key")
    patch = Expansion(
        """'{"spec":{"encryptionConfig":{"resources":["secrets"],"provider":"'"$key"'"}}}'"""
    )
    main = call_program("kubectl", "patch", "awsmanagedcontrolplane")
    name = self_managed.get_control_plane_name(draft)
    calls = [lookup, main.extend(name, "--type", "merge", "--patch", patch)]
    yield Step("Set the KMS key for Secrets", calls, main.format())


def create_node_access_entry(draft: CapaDraft) -> Iterator[Step]:
    """Yield the step that lets any nodes outside managed node groups join an EKS cluster."""
    kinds = NodeGroupExportKind
    own = filter_pools_by_export_kind(draft.design, kinds.POOL, kinds.DEPLOYMENT, kinds.KARPENTER)
    if own and draft.design.identity.eks_auth_mode != "CONFIG_MAP":
        for_nodes = call_function(_LIBRARY, "run_for_role", NODE_ROLE)
        cluster = ("--cluster-name", draft.cluster)
        lookup = _look_for("NotFound", "aws", "eks", "describe-access-entry", *cluster)
        yield Step(
            "Let the nodes join",
            [
                for_nodes.extend(
                    "aws", "eks", "create-access-entry", *cluster, "--type", "EC2_LINUX"
                )
            ],
            "aws eks create-access-entry",
            check=for_nodes.extend(*lookup.words),
        )


def find_vpc(draft: CapaDraft) -> Call:
    """Return the call that prints the ID of the cluster's VPC."""
    if vpc := draft.design.network.vpc_id:
        return call_program("echo", vpc)
    return _find_owned(draft, "vpcs", "Vpcs[0].VpcId")


def create_vpc_endpoints(draft: CapaDraft) -> dict[str, list[Call]]:
    """Return the calls that create each service's VPC endpoint, which CAPA does not create."""
    services = () if vpc_exists(draft.design) else draft.design.network.endpoints
    return {each: _create_vpc_endpoint(draft, each) for each in services if _WORD.fullmatch(each)}


def _create_vpc_endpoint(draft: CapaDraft, service: str) -> list[Call]:
    lookups = {"vpc": find_vpc(draft)}
    if service in GATEWAY_ENDPOINTS:
        function = "create_gateway_endpoint"
        lookups["tables"] = _find_owned(draft, "route-tables", "RouteTables[].RouteTableId")
    else:
        function = "create_interface_endpoint"
        side = "internal-elb" if has_private_nodes(draft.design) else "elb"
        role = f"Name=tag:kubernetes.io/role/{side},Values=1"
        lookups["subnets"] = _find_owned(draft, "subnets", "Subnets[].SubnetId", role)
        lookups["groups"] = _find_owned(draft, "security-groups", "SecurityGroups[].GroupId")
    name = f"com.amazonaws.{draft.design.placement.region}.{service}"
    return [
        *(replace(lookup, into=variable) for variable, lookup in lookups.items()),
        call_function(_LIBRARY, function, name, *map(expand_variable, lookups)),
    ]


def _find_owned(draft: CapaDraft, kind: str, query: str, *filters: str) -> Call:
    tag = f"Name=tag:sigs.k8s.io/cluster-api-provider-aws/cluster/{draft.cluster},Values=owned"
    options = ("--filters", tag, *filters, "--query", query, "--output", "text")
    return call_aws(f"ec2 describe-{kind}", draft.design.placement.region, *options)


def install_autoscaler(draft: CapaDraft, deployment: Deployment) -> Iterator[Step]:
    """Yield the step that installs Cluster Autoscaler, if it runs in the management cluster."""
    addon = deployment.installation.get(AUTOSCALER)
    if addon is None or addon.chart is None or AUTOSCALER not in deployment.installed_elsewhere:
        return
    why = "Cluster Autoscaler scales Cluster API objects, so it runs in the management cluster:"
    install = call_program(
        *("helm", "upgrade", "--install", draft.name("autoscaler")),
        *(*list_chart_arguments(addon.chart), "--values", get_values_file(addon)),
        *("--values", get_overrides_file(addon), "--wait"),
    )
    yield Step("Update Cluster Autoscaler", [Prose(why), install], "helm upgrade")


def uninstall_autoscaler(draft: CapaDraft) -> Step:
    """Return the step that removes Cluster Autoscaler from the management cluster."""
    release = draft.name("autoscaler")
    return Step(
        "Uninstall Cluster Autoscaler",
        [call_program("helm", "uninstall", release)],
        "helm uninstall",
        check=_look_for("release: not found", "helm", "status", release),
        deletes=Resource("release", AUTOSCALER),
    )


def _look_for(not_found: str, *command: str) -> Call:
    return call_function(BASICS, "is_found", not_found, *command)
