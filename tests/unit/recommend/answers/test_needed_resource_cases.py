"""A new design has no unused add-on, and asks of an existing VPC only what it has."""

from __future__ import annotations

import pytest

from advisor import presets
from advisor.formats import writing
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.model import paths
from advisor.recommend.answers.applying import get_question
from advisor.recommend.answers.given import Given
from advisor.recommend.answers.needed_resources import list_unused_addons
from advisor.recommend.derivation.derive import derive_design
from advisor.recommend.edits.existing_vpc import move_into_vpc
from advisor.session import Session
from tests.contract.test_added_zone import A, B, build, in_existing_vpc
from tests.support.tables import named_cases
from tests.unit.recommend.records import get_derivation_context
from tests.unit.recommend.sessions import get_context
from tests.unit.test_vpc_limits_cases import ENDPOINT, NAT, TRANSIT, build_vpc
from tests.unit.test_vpc_reading import select

CERT_MANAGER, SNAPSHOTS = "addons.cert_manager", "addons.snapshot_controller"
OWN_TLS = {"load_balancing.tls": "cert-manager"}
KUBEADM = {"provisioner.tool": "kubeadm", "provisioner.version": None}
NO_WEBHOOK = {"addons.pod_identity_webhook": False}


def read_answers(**options):
    return select(build_vpc(**options)).build_answers()


PRIVATE_VPC = read_answers(routes=([TRANSIT],) * 3, public=())


def derive(values):
    given = Given(presets.load("eks-standard"), frozenset(values), values)
    return derive_design(given, get_derivation_context()).design


def open_session(design):
    context = get_context()
    return Session(design, context.evaluate, rules=context.rules, stored=True, keeps_answers=True)


@named_cases(
    ("preset", "changes", "unused"),
    {
        "EKS with ACM": ("eks-standard", {}, [CERT_MANAGER]),
        "it is not installed": ("eks-standard", {CERT_MANAGER: False}, []),
        "it issues the certificates": ("eks-standard", OWN_TLS, []),
        "for no load balancer": (
            "eks-standard",
            OWN_TLS | {"load_balancing.kind": "none"},
            [CERT_MANAGER],
        ),
        "kops": ("ha-kops", NO_WEBHOOK, []),
        "the pod identity webhook": ("ha-kops", KUBEADM, []),
        "kubeadm without it": ("ha-kops", KUBEADM | NO_WEBHOOK, [CERT_MANAGER]),
        "no snapshots": ("ha-kops", {"storage.snapshots": False}, [SNAPSHOTS]),
        "nor their controller": ("ha-kops", {"storage.snapshots": False, SNAPSHOTS: False}, []),
    },
)
def test_unused_addons(preset, changes, unused):
    assert list_unused_addons(paths.replace(presets.load(preset), changes)) == unused


def test_cert_manager_follows_its_use_unless_it_is_given():
    assert derive({CERT_MANAGER: True}).addons.cert_manager
    session = open_session(derive({}))
    for tls in ("cert-manager", "acm"):
        assert session.design.addons.cert_manager is (tls == "acm")
        session.answer(get_question("tls"), tls)
    assert not session.design.addons.cert_manager


@named_cases(
    ("values", "flow_logs", "has_s3"),
    {
        "a new VPC": ({}, True, True),
        "only an ID": ({"network.vpc_id": "vpc-0a"}, False, True),
        "no gateway endpoint": (read_answers(), False, False),
        "a gateway endpoint": (read_answers(routes=([NAT, ENDPOINT],) * 3), False, True),
        "no egress": (read_answers(routes=([],) * 3), False, True),
        "both are given": (
            read_answers() | {"network.flow_logs": True, "network.endpoints": ["s3"]},
            True,
            True,
        ),
    },
)
def test_flow_logs_and_the_s3_endpoint_of_a_new_design(values, flow_logs, has_s3):
    network = derive(values).network
    assert (network.flow_logs, "s3" in network.endpoints) == (flow_logs, has_s3)


@pytest.mark.slow(except_first=True)
@named_cases(
    ("build", "flow_logs"),
    {
        "a preset": (lambda: presets.load("eks-standard"), False),
        "a derived design": (lambda: derive({}), False),
        "an answer": (lambda: derive({"network.flow_logs": True}), True),
    },
)
def test_flow_logs_after_a_move(build, flow_logs):
    moved = move_into_vpc(build(), read_answers(), get_derivation_context())
    assert (moved.network.flow_logs, moved.network.endpoints) == (flow_logs, ())


@pytest.mark.parametrize("is_derived", [False, True])
def test_a_running_cluster_keeps_its_flow_logs_when_its_vpc_is_read(is_derived):
    place = {"placement.region": "us-east-1", "network.vpc_cidr": "10.1.0.0/16"}
    place["placement.zones"] = ["us-east-1a", "us-east-1b", "us-east-1c"]
    design = derive(place) if is_derived else paths.replace(presets.load("eks-standard"), place)
    running = paths.replace(design, {"origin.exists": True})
    assert move_into_vpc(running, read_answers(), get_derivation_context()).network.flow_logs


@pytest.mark.parametrize("clients", ["internet", "both"])
def test_without_public_subnets_the_load_balancer_stays_internal(clients):
    session, scheme = open_session(derive(PRIVATE_VPC)), get_question("load-balancer-scheme")
    session.answer(get_question("clients"), clients)
    assert session.design.load_balancing.scheme == "internal"
    assert session.advise(scheme).recommendation.value == "internal"
    session.answer(scheme, "public")
    session.answer(scheme, "internal")
    assert session.design.workload.clients == clients


def test_with_public_subnets_internet_clients_get_an_internet_facing_load_balancer():
    assert derive(read_answers() | {"workload.clients": "both"}).load_balancing.scheme == "public"


README_PHRASES = {
    "ingress": "Have your company's ingress forward",
    "public": "lists no public subnet (NET-046)",
    "no flow log": "creates no flow log",
    "flow log": "adds a flow log for the whole VPC",
    "free": "A gateway endpoint for S3 is free",
    "needed": "Add one for S3 first",
}


@named_cases(
    ("changes", "said"),
    {
        "as derived": ({}, {"no flow log", "free"}),
        "internet clients": ({"workload.clients": "both"}, {"ingress", "no flow log", "free"}),
        "only those": ({"workload.clients": "internet"}, {"ingress", "no flow log", "free"}),
        "internet-facing": ({"load_balancing.scheme": "public"}, {"public", "no flow log", "free"}),
        "flow logs": ({"network.flow_logs": True}, {"flow log", "free"}),
        "staging": ({"goals.environment": "staging", "network.endpoints": ["s3"]}, {"needed"}),
    },
)
def test_what_the_readme_asks_of_the_vpcs_owner(changes, said):
    design = paths.replace(derive(PRIVATE_VPC), changes)
    files = list_files_with_readme(writing.export("terraform", design, get_context().catalog))
    readme = next(file.text for file in files if file.name == "README.md")
    assert {name for name, phrase in README_PHRASES.items() if phrase in readme} == said


@pytest.mark.parametrize("has_open_subnets", [True, False])
def test_the_readme_names_public_subnets_that_are_blocked(has_open_subnets):
    changes = in_existing_vpc([A, B]) | {"network.vpc_has_public_subnets": has_open_subnets}
    export = writing.export("eksctl", build([A, B], changes), get_context().catalog)
    readme = next(file.text for file in list_files_with_readme(export) if file.name == "README.md")
    assert ("Block Public Access" in readme) != has_open_subnets


def test_the_kubernetes_version_does_not_depend_on_cert_manager():
    assert derive({}).kubernetes.version == derive(OWN_TLS).kubernetes.version
