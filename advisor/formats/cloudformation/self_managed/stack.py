"""Assemble the self-managed template from its network, IAM, instance and storage resources."""

from __future__ import annotations

from typing import Any

from advisor.errors import ExportError
from advisor.formats.aws.writing.features import round_up_log_retention
from advisor.formats.aws.writing.network.stack_network import TemplateNetwork, build_network
from advisor.formats.aws.writing.stacks.intrinsics import Value, build_cfn_resource, get_att, ref
from advisor.formats.aws.writing.stacks.template import CloudFormationTemplate, to_tag_list
from advisor.formats.cloudformation.self_managed.access import (
    build_instance_roles,
    build_security_groups,
    get_security_group_logical_id,
)
from advisor.formats.cloudformation.self_managed.auto_scaling_groups import (
    build_control_plane_and_etcd,
    build_worker_resources,
    get_member_logical_id,
    list_api_targets,
    list_member_groups,
    reference_first_control_plane_group,
)
from advisor.formats.cloudformation.self_managed.launch_templates import (
    build_ami_parameters,
    build_script_mappings,
)
from advisor.formats.cloudformation.self_managed.monitoring import build_alarms
from advisor.formats.cloudformation.self_managed.resource_selection import (
    API,
    BUCKET,
    CONTROL_PLANE,
    ETCD,
    KEY_NAME,
    OIDC_ISSUER,
    RECENT_BACKUP_DAYS,
    WORKER,
    get_static_api_host,
    has_etcd_backups,
    has_public_api_load_balancer,
    has_stacked_etcd,
    list_exported_node_groups,
    needs_log_group,
    uses_ssh_key,
)
from advisor.formats.cloudformation.tags import ALARM_TOPIC
from advisor.formats.exporting.draft import has_api_load_balancer, has_dns_zone
from advisor.formats.kubeadm.draft import API_PORT, KubeadmDraft, list_control_plane_nodes
from advisor.model.vocabulary import SubnetRole
from advisor.plan.layout import zones_in_use


def build_api_endpoint(draft: KubeadmDraft, net: TemplateNetwork) -> dict[str, Value]:
    """Build the API load balancer, target group, listener and DNS record, where enabled."""
    design = draft.design
    found: dict[str, Value] = {}
    if has_api_load_balancer(design):
        reason = (
            "Reachable from the internet, from the allowed CIDRs."
            if has_public_api_load_balancer(design)
            else "Reachable from the VPC and connected networks."
        )
        made = _build_load_balancer(draft, net)
        found[API] = draft.with_comment(made, "control_plane.api_scheme", reason)
        found["ApiTargets"] = _build_target_group(draft, net)
        found["ApiListener"] = _build_listener()
    if has_dns_zone(design):
        found["ApiRecord"] = draft.with_comment(
            _build_dns_record(draft),
            "control_plane.dns_zone",
            "The hosted zone must already exist.",
        )
    return found


def _build_load_balancer(draft: KubeadmDraft, net: TemplateNetwork) -> dict[str, Any]:
    design = draft.design
    crossing = str(design.control_plane.api_cross_zone).lower()
    return build_cfn_resource(
        "AWS::ElasticLoadBalancingV2::LoadBalancer",
        {
            "Type": "network",
            "Scheme": "internet-facing" if has_public_api_load_balancer(design) else "internal",
            "Subnets": [
                _select_load_balancer_subnet(draft, net, zone) for zone in zones_in_use(design)
            ],
            "SecurityGroups": [get_att(get_security_group_logical_id(API), "GroupId")],
            "LoadBalancerAttributes": [
                {"Key": "load_balancing.cross_zone.enabled", "Value": crossing}
            ],
            "Tags": to_tag_list({"Name": f"{design.name}-api"}),
        },
        depends_on=[net.public_route]
        if has_public_api_load_balancer(design) and net.public_route
        else [],
    )


def _select_load_balancer_subnet(draft: KubeadmDraft, net: TemplateNetwork, zone: str) -> Value:
    inside = (SubnetRole.PRIVATE, SubnetRole.NODE, SubnetRole.CLUSTER)
    orders = (
        ((SubnetRole.PUBLIC,),)
        if has_public_api_load_balancer(draft.design)
        else (inside, (SubnetRole.PUBLIC,))
    )
    for wanted in orders:
        found = net.select_subnets(*wanted, zones=(zone,))
        if found:
            return found[0]
    raise ExportError(
        f"The API load balancer has no subnet in {zone} (network.subnets).",
        hint=(
            f"Add a {'public' if has_public_api_load_balancer(draft.design) else 'private'} "
            f"subnet in {zone}, "
            "or remove network.subnets to allocate subnets automatically."
        ),
    )


def _build_target_group(draft: KubeadmDraft, net: TemplateNetwork) -> dict[str, Any]:
    return build_cfn_resource(
        "AWS::ElasticLoadBalancingV2::TargetGroup",
        {
            "Protocol": "TCP",
            "Port": API_PORT,
            "VpcId": net.vpc,
            # IP targets survive instance replacement and let a member call itself.
            "TargetType": "ip",
            "Targets": list_api_targets(draft),
            "HealthCheckProtocol": "HTTPS",
            "HealthCheckPath": "/readyz",
            "HealthCheckIntervalSeconds": 10,
        },
    )


def _build_listener() -> dict[str, Any]:
    return build_cfn_resource(
        "AWS::ElasticLoadBalancingV2::Listener",
        {
            "LoadBalancerArn": ref(API),
            "Protocol": "TCP",
            "Port": API_PORT,
            "DefaultActions": [{"Type": "forward", "TargetGroupArn": ref("ApiTargets")}],
        },
    )


def _build_dns_record(draft: KubeadmDraft) -> dict[str, Any]:
    design = draft.design
    zone = str(design.control_plane.dns_zone).rstrip(".")
    common: dict[str, Any] = {
        "Name": f"{get_static_api_host(design)}.",
        "HostedZoneName": f"{zone}.",
        "Type": "A",
        "Comment": f"The API of {design.name}, in a {design.control_plane.dns} zone",
    }
    if has_api_load_balancer(design):
        alias = {
            "DNSName": get_att(API, "DNSName"),
            "HostedZoneId": get_att(API, "CanonicalHostedZoneID"),
        }
        return build_cfn_resource("AWS::Route53::RecordSet", {**common, "AliasTarget": alias})
    addresses = [
        get_att(f"{get_member_logical_id(each)}Interface", "PrimaryPrivateIpAddress")
        for each in list_control_plane_nodes(design)
    ]
    return build_cfn_resource(
        "AWS::Route53::RecordSet", {**common, "TTL": "60", "ResourceRecords": addresses}
    )


def build_stack(draft: KubeadmDraft) -> CloudFormationTemplate:
    """Build the template.

    Raises:
        ExportError: the network is invalid, an instance has no subnet, or user data is too large.
    """
    net = build_network(draft)
    resources: dict[str, Value] = {
        **net.resources,
        **build_security_groups(draft, net),
        **build_instance_roles(draft),
        **_build_backup_bucket_and_log_group(draft),
        **build_control_plane_and_etcd(draft, net),
        **build_api_endpoint(draft, net),
        **build_alarms(draft.design, list_member_groups(draft.design)),
    }
    counts: dict[str, Value] = {}
    resources |= build_worker_resources(draft, net, set(resources), counts)
    kinds = [CONTROL_PLANE]
    if not has_stacked_etcd(draft.design):
        kinds.append(ETCD)
    if list_exported_node_groups(draft.design):
        kinds.append(WORKER)
    return CloudFormationTemplate(
        description=f"Kubernetes cluster {draft.design.name}, formed by kubeadm",
        parameters={
            **net.parameters,
            **counts,
            **build_ami_parameters(draft, list_exported_node_groups(draft.design)),
            **_build_key_pair_parameter(draft),
            OIDC_ISSUER: {  # dropped from the template if nothing references it
                "Type": "String",
                "Description": "URL of the OIDC provider through which users log in",
                # The value goes into a shell script and a YAML file.
                "AllowedPattern": "https://[A-Za-z0-9._~:/-]+",
            },
        },
        mappings=build_script_mappings(kinds),
        resources=resources,
        outputs=_build_outputs(draft, net),
    )


def _build_key_pair_parameter(draft: KubeadmDraft) -> dict[str, Value]:
    if not uses_ssh_key(draft.design):
        return {}
    return {
        KEY_NAME: {
            "Type": "AWS::EC2::KeyPair::KeyName",
            "Description": "EC2 key pair for SSH access to the instances",
        }
    }


def _build_backup_bucket_and_log_group(draft: KubeadmDraft) -> dict[str, Value]:
    found: dict[str, Value] = {}
    if has_etcd_backups(draft.design):
        reason = "Stores backups from the etcd leader. Retained when the stack is deleted."
        found[BUCKET] = draft.with_comment(
            _build_backup_bucket(draft), "etcd.backup.retention_days", reason
        )
    if needs_log_group(draft.design):
        properties = {
            "LogGroupName": f"/k8s/{draft.design.name}/workload",
            "RetentionInDays": round_up_log_retention(draft.design),
        }
        made = build_cfn_resource("AWS::Logs::LogGroup", properties)
        reason = "Log group for pod logs. Install the log agent separately."
        found["LogGroup"] = draft.with_comment(made, "observability.log_retention_days", reason)
    return found


def _build_backup_bucket(draft: KubeadmDraft) -> dict[str, Any]:
    backup = draft.design.etcd.backup
    days = max(1, backup.retention_days)
    rule = {
        "Id": "backups", "Status": "Enabled", "ExpirationInDays": days,
        "AbortIncompleteMultipartUpload": {"DaysAfterInitiation": 1},
    }  # fmt: skip
    if backup.bucket_versioned:
        rule["NoncurrentVersionExpiration"] = {"NoncurrentDays": days}
    recent = {
        "Id": "recent", "Status": "Enabled", "Prefix": "recent/",
        "ExpirationInDays": RECENT_BACKUP_DAYS,
    }  # fmt: skip
    if backup.bucket_versioned:
        recent["NoncurrentVersionExpiration"] = {"NoncurrentDays": RECENT_BACKUP_DAYS}
    encryption = {"ServerSideEncryptionByDefault": {"SSEAlgorithm": "AES256"}}
    return build_cfn_resource(
        "AWS::S3::Bucket",
        {
            "BucketEncryption": {"ServerSideEncryptionConfiguration": [encryption]},
            "LifecycleConfiguration": {"Rules": [rule, recent]},
            "PublicAccessBlockConfiguration": {
                "BlockPublicAcls": True,
                "BlockPublicPolicy": True,
                "IgnorePublicAcls": True,
                "RestrictPublicBuckets": True,
            },
            "VersioningConfiguration": {"Status": "Enabled"} if backup.bucket_versioned else None,
            "Tags": to_tag_list({"Name": f"{draft.design.name}-backups"}),
        },
        retain=True,
    )


def _build_outputs(draft: KubeadmDraft, net: TemplateNetwork) -> dict[str, Value]:
    host = get_static_api_host(draft.design)
    found: dict[str, Value] = {
        "ApiHost": {"Value": host if host is not None else get_att(API, "DNSName")},
        "FirstMember": {"Value": reference_first_control_plane_group(draft)},
        ALARM_TOPIC: {"Value": ref(ALARM_TOPIC)},
        **net.outputs,
    }
    if has_api_load_balancer(draft.design) and host is not None:
        found["ApiLoadBalancer"] = {"Value": get_att(API, "DNSName")}
    if has_etcd_backups(draft.design):
        found["BackupBucket"] = {"Value": ref(BUCKET)}
    return found
