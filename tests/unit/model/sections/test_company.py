"""A design refuses the ARNs and tags that AWS would refuse, with the cause and the right form."""

from __future__ import annotations

import pytest
from pydantic import ValidationError

from advisor.model.derived_fields import record_given_fields
from advisor.model.design import Design, Identity
from advisor.model.sections.company import Account, RoleAccess
from advisor.model.values.arns import parse_iam_arn
from advisor.model.values.tags import MOST_TAGS

IAM = "arn:aws:iam::111122223333"
SSO_NAME = "AWSReservedSSO_Admin_0123456789abcdef"
SSO_ROLE = f"{IAM}:role/aws-reserved/sso.amazonaws.com/eu-west-1/{SSO_NAME}"


@pytest.mark.parametrize(
    "arn",
    [
        f"{IAM}:role/dev",
        SSO_ROLE,
        "arn:aws-us-gov:iam::111122223333:role/a",
        f"{IAM}:role/{'r' * 64}",
    ],
)
def test_the_arn_of_a_role_is_accepted(arn):
    assert RoleAccess(arn=arn, permissions="view").arn == arn


@pytest.mark.parametrize(
    ("arn", "message"),
    [
        (
            f"arn:aws:sts::111122223333:assumed-role/{SSO_NAME}/a@example.com",
            f"--role-name {SSO_NAME} ",
        ),
        ("developers", "is not the ARN of an IAM role, such as arn:aws:iam::"),
        ("arn:aws:iam::1111:role/dev", "is not the ARN of an IAM role"),
        ("arn:aws:iam::aws:role/dev", "is not the ARN of an IAM role"),
        (f"{IAM}:role/dev\n", "is not the ARN of an IAM role"),
        (f"{IAM}:role/$(id)", "is not the ARN of an IAM role"),
        (f"{IAM}:role/{'p' * 511}/dev", "is not the ARN of an IAM role"),
        (f"{IAM}:user/dev", "the ARN of an IAM user"),
        (f"{IAM}:role/{'r' * 65}", "at most 64 characters"),
        (
            f"{IAM}:role/aws-service-role/eks.amazonaws.com/AWSServiceRoleForAmazonEKS",
            "service-linked",
        ),
    ],
)
def test_anything_else_is_refused_as_a_role(arn, message):
    with pytest.raises(ValidationError, match=message):
        RoleAccess(arn=arn, permissions="view")


def test_a_session_names_its_role_without_the_path():
    assert parse_iam_arn(SSO_ROLE).without_path == f"{IAM}:role/{SSO_NAME}"


@pytest.mark.parametrize(
    ("permissions", "namespaces", "expected"),
    [("admin", (), True), ("admin", ("shop",), False), ("edit", (), False)],
)
def test_only_an_admin_of_all_namespaces_is_a_cluster_admin(permissions, namespaces, expected):
    assert (
        RoleAccess(arn=SSO_ROLE, permissions=permissions, namespaces=namespaces).is_cluster_admin
        is expected
    )


def test_a_role_can_have_several_kinds_of_permissions():
    roles = [
        {"arn": SSO_ROLE, "permissions": "view"},
        {"arn": SSO_ROLE, "permissions": "edit", "namespaces": ["shop"]},
    ]
    assert len(Identity(roles=roles).roles) == 2


@pytest.mark.parametrize(
    ("second", "message"), [(SSO_ROLE, "listed twice"), (f"{IAM}:role/{SSO_NAME}", "are one role")]
)
def test_a_repeated_role_is_refused(second, message):
    with pytest.raises(ValidationError, match=message):
        Identity(
            roles=[{"arn": SSO_ROLE, "permissions": "view"}, {"arn": second, "permissions": "view"}]
        )


@pytest.mark.parametrize(
    "arn",
    [
        f"{IAM}:policy/org/boundary",
        "arn:aws:iam::aws:policy/PowerUserAccess",
        f"{IAM}:policy/{'p' * 128}",
    ],
)
def test_a_boundary_is_the_arn_of_a_policy(arn):
    assert Account(permissions_boundary=arn).permissions_boundary == arn


@pytest.mark.parametrize(
    ("arn", "message"),
    [
        ("boundary", "such as arn:"),
        (f"{IAM}:role/dev", "such as arn:"),
        (f"{IAM}:policy/{'p' * 129}", "at most 128"),
    ],
)
def test_anything_else_is_refused_as_a_boundary(arn, message):
    with pytest.raises(ValidationError, match=message):
        Account(permissions_boundary=arn)


@pytest.mark.parametrize(
    "tags",
    [
        {"acme:cost-center": "4711", "Owner": "a@example.com", "Büro": "Köln 1"},
        {"k" * 127: "v" * 255},
        {f"tag{number}": "x" for number in range(MOST_TAGS)},
        {"Namespace": "shop", "awsApplication": "shop"},
    ],
)
def test_tags_that_every_service_takes_are_accepted(tags):
    assert Account(tags=tags).tags == tags


@pytest.mark.parametrize(
    ("tags", "message"),
    [
        ({"": "a"}, "has no key"),
        ({"k" * 128: ""}, "128 characters; use at most 127"),
        ({"team": "v" * 256}, "256 characters; use at most 255"),
        ({"AWS:team": "a"}, "reserved for AWS"),
        ({"karpenter.sh/nodepool": "a"}, "reserved for Karpenter"),
        ({"Name": "a"}, "reserved for the export"),
        ({"team": "R&D"}, "contains '&'"),
        ({"${team}": "a"}, r"contains '\$'"),
        ({"team": "a\n"}, "which IAM refuses"),
        ({"team ": "a"}, "starts or ends with a space"),
        ({"team": " a"}, "starts or ends with a space"),
        ({"team": "a", "Team": "b"}, '"team" and "Team" as one'),
        ({"owner": ""}, "has no value"),
        ({"a=b": "c"}, 'contains "=" or starts with "-"'),
        ({"-a": "c"}, 'contains "=" or starts with "-"'),
        ({"kubernetes.io-team": "c"}, "reserved for Kubernetes"),
        ({"CSIVolumeSnapshotName": "c"}, "reserved for the EBS CSI driver"),
        ({f"tag{number}": "x" for number in range(MOST_TAGS + 1)}, f"use at most {MOST_TAGS}"),
    ],
)
def test_other_tags_are_refused(tags, message):
    with pytest.raises(ValidationError, match=message):
        Account(tags=tags)


def test_the_answers_of_a_company_are_never_recorded_as_derived():
    account = {"id": "111122223333", "permissions_boundary": f"{IAM}:policy/a", "tags": {"a": "b"}}
    oidc = dict.fromkeys(("client_id", "username_claim", "groups_claim"), "a")
    identity = {
        "roles": [{"arn": SSO_ROLE, "permissions": "admin"}],
        "oidc": oidc | {"issuer_url": "https://login.example.com"},
    }
    design = record_given_fields(Design(name="shop", account=account, identity=identity), ())
    assert not [path for path in design.origin.derived if path.startswith(("account", "identity"))]
