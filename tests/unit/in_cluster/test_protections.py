"""Objects fill the design fields about protected load balancers only where they show them."""

import pytest

from advisor.addons.resolution import resolve
from advisor.addons.target import infer_target
from advisor.catalog import bundled
from advisor.formats.objects.fields import UNKNOWN
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.design_fields import fill_design
from advisor.model import paths
from advisor.model.imported.assumed_fields import is_assumed
from tests.support.node_pools import read_inventory
from tests.support.protected_designs import ACCESS_LOGS, DELETION_PROTECTION, choose_ingress
from tests.support.tables import EKSCTL, build_design, named_cases
from tests.unit.in_cluster.test_checks import import_cluster
from tests.unit.in_cluster.test_targets import GATEWAY_API, build, nlb

LOGS, PROTECTED = "access_logs.s3.enabled", "deletion_protection.enabled"
ARN = "arn:aws:wafv2:eu-central-1:111122223333:regional/webacl/a/1"
BOTH = [{"key": key, "value": "true"} for key in (LOGS, PROTECTED)]


def ingress(name="web", **annotations):
    named = {f"alb.ingress.kubernetes.io/{k.replace('_', '-')}": v for k, v in annotations.items()}
    return build("networking.k8s.io/v1", "Ingress", name, annotations=named, ingressClassName="alb")


def ingress_class(**parameters):
    spec = {"controller": "ingress.k8s.aws/alb", "parameters": {"name": "web"}}
    found = build("elbv2.k8s.aws/v1beta1", "IngressClassParams", namespace=None, **parameters)
    return [build("networking.k8s.io/v1", "IngressClass", "alb", None, **spec), found]


def gateway(**configuration):
    reference = {"parametersRef": {"name": "web"}}
    return [
        build(GATEWAY_API, "GatewayClass", "alb", None, controllerName="gateway.k8s.aws/alb"),
        build(GATEWAY_API, "Gateway", gatewayClassName="alb", infrastructure=reference),
        build("gateway.k8s.aws/v1", "LoadBalancerConfiguration", **configuration),
    ]


def fill(objects):
    cluster = JoinedCluster(import_cluster("nodes").design, read_inventory(objects), bundled())
    return fill_design(cluster).design


ANNOTATED = ingress(load_balancer_attributes=f"{LOGS}=true, {PROTECTED}=false", wafv2_acl_arn=ARN)
NOTHING = [None, None, None]


@named_cases(
    "objects, values",
    {
        "an Ingress that says nothing": ([ingress()], NOTHING),
        "annotations": ([ANNOTATED], [True, False, "count"]),
        "a web ACL by name": ([ingress(wafv2_acl_name="a")], [None, None, "count"]),
        "a detached web ACL": ([ingress(wafv2_acl_arn="none")], [None, None, "none"]),
        "a value that is filled in later": ([ingress(wafv2_acl_arn=UNKNOWN)], NOTHING),
        "the class wins": (
            [ANNOTATED, *ingress_class(loadBalancerAttributes=BOTH, wafv2AclArn="none")],
            [True, True, "none"],
        ),
        "a class whose parameters are missing": ([ANNOTATED, ingress_class()[0]], NOTHING),
        "another ALB says nothing": ([ANNOTATED, ingress("api")], [None, False, None]),
        "the same ALB": (
            [ANNOTATED, ingress("api"), *ingress_class(group={"name": "all"})],
            [True, False, "count"],
        ),
        "an NLB needs no web ACL": ([ANNOTATED, nlb()], [None, False, "count"]),
        "a Service": ([nlb(more={"attributes": f"{PROTECTED}=true"})], [None, True, None]),
        "the legacy annotation": ([nlb(more={"access-log-enabled": "true"})], [True, None, None]),
        "a Gateway": (
            gateway(loadBalancerAttributes=BOTH, wafV2={"webACL": ARN}),
            [True, True, "count"],
        ),
        "a section that is unknown": ([ANNOTATED, nlb(template=UNKNOWN)], NOTHING),
    },
)
def test_objects_set_what_they_show(objects, values):
    design = fill(objects)
    fields = [f"load_balancing.{name}" for name in ("access_logs", "deletion_protection", "waf")]
    found = [None if is_assumed(design.origin.assumed, f) else paths.get(design, f) for f in fields]
    assert found == values


@pytest.mark.parametrize(("acl", "is_inferred"), [(ARN, True), ("none", False)])
def test_the_mode_of_an_attached_web_acl_is_only_inferred(acl, is_inferred):
    inferred = fill([ingress(wafv2_acl_arn=acl)]).origin.inferred
    assert ("load_balancing.waf" in inferred) == is_inferred


@pytest.mark.parametrize(("option", "mode"), [("alb", "block"), ("gateway-api-alb", "count")])
def test_the_objects_of_an_export_give_the_same_answers(option, mode):
    answers = ACCESS_LOGS | DELETION_PROTECTION | {"load_balancing.waf": mode}
    design = build_design(EKSCTL | choose_ingress(option) | answers)
    addons = resolve(design, bundled(), infer_target(design)).addons
    read = fill([each for addon in addons if addon.address for each in addon.after])
    assert {path: paths.get(read, path) for path in answers} == answers
    assert "load_balancing.waf" not in read.origin.inferred
