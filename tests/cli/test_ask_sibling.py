"""``ask --sibling`` saves another environment, and leaves its original as it is."""

from __future__ import annotations

import json
from decimal import Decimal

import pytest

from advisor.actions.sibling import parse_sibling_request, suggest_sibling_name
from advisor.errors import AdvisorError, ExitCode
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.vocabulary import Environment
from advisor.presets import load
from advisor.report.wording.siblings import describe_sibling
from advisor.store.designs import DesignStore
from tests.support.vpc_replies import save_replies

ANSWERS = {
    "name": "shop",
    "account.id": "111122223333",
    "load_balancing.domain": "shop.example.org",
}
EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: billing, region: eu-west-1, version: "1.36"}
managedNodeGroups: [{name: general, instanceType: m7i.xlarge, desiredCapacity: 3}]
"""


@pytest.fixture
def store(home):
    store = DesignStore(home)
    store.save("shop", paths.replace(load("eks-standard"), ANSWERS))
    return store


@pytest.mark.parametrize(
    ("text", "has_own_workload", "expected"),
    [
        ("staging", False, 0.5),
        ("development", False, 0.25),
        ("staging", True, 1),
        ("staging:0.01", True, 0.01),
        ("staging:1", False, 1),
        ("development:30%", False, 0.3),
    ],
)
def test_the_factor_is_stated_or_follows_the_environment(text, has_own_workload, expected):
    assert parse_sibling_request(text, has_own_workload=has_own_workload).factor == expected


@pytest.mark.parametrize(
    "text", ["", "production", "qa:1", "staging:", "staging:0", "staging:1.1", "staging:nan"]
)
def test_other_environments_and_factors_are_refused(text):
    with pytest.raises(AdvisorError, match=r"expected (staging or development|0\.01 to 1)"):
        parse_sibling_request(text)


@pytest.mark.parametrize("name", ["shop", "shop-prod", "shop-production", "shop-recommended"])
def test_the_name_ends_with_the_environment(name):
    assert suggest_sibling_name(Design(name=name), Environment.STAGING) == "shop-staging"


@pytest.mark.slow
def test_it_asks_for_its_own_answers_and_names_those_that_stay_open(run, store):
    before = store.text("shop")
    done = run("ask", "shop", "--sibling", "staging:0.3", stdin="444455556666\n\n\n\n\n\n")
    assert done.code == ExitCode.OK
    assert done.out.count("Question ") == 6
    assert "runs 30 of the 100 pods of shop, in a new VPC, 10.64.0.0/16." in done.err
    assert "Not copied from shop, and not set: application domain." in done.err
    assert store.load("shop-staging").design.account.id == "444455556666"
    assert store.text("shop") == before


def test_quitting_saves_nothing(run, store):
    assert "Nothing was saved" in run("ask", "shop", "--sibling", "staging", stdin="q\n").err
    assert list(store.names()) == ["shop"]


@pytest.mark.long
def test_a_second_sibling_avoids_the_first_and_compare_adds_them_up(run, store):
    derive = ("ask", "shop", "--no-input", "--sibling")
    run(*derive, "staging", "--answer", "vpc-range=10.128.0.0/16")
    run(*derive, "development", "--region", "eu-west-1")
    development = store.load("shop-development").design
    assert (development.network.vpc_cidr, development.placement.region) == (
        "10.129.0.0/16",
        "eu-west-1",
    )
    names = ("shop", "shop-staging", "shop-development")
    data = json.loads(run("compare", *names, "--format", "json").out)
    total = Decimal(data["environments_total"]["monthly_usd"])
    assert total == sum(map(Decimal, data["monthly_usd"]["Total"]))
    assert f"Together, the environments cost ${total:,}/month (" in run("compare", *names).out


@pytest.mark.slow
def test_a_sibling_moves_into_its_own_vpc(run, store, tmp_path):
    vpc = ("--vpc-file", save_replies(tmp_path))
    done = run("ask", "shop", "--no-input", "--sibling", "staging", *vpc)
    assert f"in {store.load('shop-staging').design.network.vpc_id}." in done.err


@pytest.mark.parametrize("name", ["shop", "other"])
def test_no_design_and_no_cluster_name_is_taken_over(run, store, name):
    store.save("renamed", paths.replace(Design(name="other"), {"origin.sibling_of": "shop"}))
    done = run("ask", "shop", "--no-input", "--sibling", "staging", "--name", name)
    assert done.code == ExitCode.USAGE
    assert "Choose another name" in done.err


@pytest.mark.slow
def test_the_workload_of_an_import_must_be_stated(run, store, tmp_path):
    (tmp_path / "cluster.yaml").write_text(EKSCTL)
    derive = ("ask", "cluster.yaml", "--no-input", "--sibling", "staging")
    assert "Cannot scale the workload of billing" in run(*derive).err
    assert run(*derive, "--workload", "small").code == ExitCode.OK
    design = store.load("billing-staging").design
    assert (design.provisioner.tool, design.origin.tool) == ("eksctl", None)


TEAM_DEFAULTS = """\
account: {tags: {team: shop}}
production:
  account: {id: "111122223333", tags: {pager: night, Budget: live}}
staging:
  account: {id: "444455556666", tags: {budget: test}}
"""


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("options", "account", "tags"),
    [
        ((), "444455556666", {"team": "shop", "own": "1", "budget": "test"}),
        (
            ("--no-defaults",),
            None,
            {"team": "shop", "own": "1", "pager": "night", "Budget": "live"},
        ),
    ],
)
def test_a_sibling_gets_the_defaults_of_its_environment(
    run, store, tmp_path, options, account, tags
):
    (tmp_path / ".k8s-advisor-defaults.yaml").write_text(TEAM_DEFAULTS)
    own = {"team": "shop", "own": "1", "pager": "night", "Budget": "live"}
    store.save("live", paths.replace(load("eks-standard"), {"name": "live", "account.tags": own}))
    done = run("ask", "live", "--no-input", "--sibling", "staging", *options)
    design = store.load("live-staging").design
    assert (design.account.id, design.account.tags) == (account, tags)
    assert (".k8s-advisor-defaults.yaml" in done.err) is bool(account)


@pytest.mark.slow
def test_a_tag_that_names_the_environment_follows_it(run, store):
    tags = {"Environment": "Production", "env": "prod", "STAGE": "PRD", "team": "prod", "tier": "1"}
    store.save("live", paths.replace(load("eks-standard"), {"name": "live", "account.tags": tags}))
    done = run("ask", "live", "--no-input", "--sibling", "development", "--save-defaults")
    renamed = {"Environment": "Development", "env": "dev", "STAGE": "DEV"}
    assert store.load("live-development").design.account.tags == tags | renamed
    assert "It is tagged Environment=Development, env=dev and STAGE=DEV." in done.err
    assert "development:" in (store.root / "defaults.yaml").read_text()


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("staging", "client", "claim"),
    [
        ("{identity: {oidc: {issuer_url: 'https://a.example', client_id: test}}}", "test", None),
        ("{}", "live", "teams"),
    ],
    ids=["own client", "none"],
)
def test_a_sibling_gets_the_oidc_client_of_its_environment(
    run, store, tmp_path, staging, client, claim
):
    (tmp_path / ".k8s-advisor-defaults.yaml").write_text(f"staging: {staging}")
    oidc = {"issuer_url": "https://a.example", "client_id": "live", "groups_claim": "teams"}
    changes = {"name": "live", "identity.authentication": "oidc", "identity.oidc": oidc}
    store.save("live", paths.replace(load("eks-standard"), changes))
    done = run("ask", "live", "--no-input", "--sibling", "staging")
    assert ("same OIDC client" in done.err) == (client == "live")
    found = store.load("live-staging").design.identity.oidc
    assert (found.client_id, found.groups_claim) == (client, claim)


@pytest.mark.parametrize(("owner", "is_named"), [("111122223333", True), ("777788889999", False)])
def test_a_registry_in_the_original_s_account_is_named(owner, is_named):
    registry = {"security.image_registry": f"{owner}.dkr.ecr.eu-central-1.amazonaws.com"}
    sibling = paths.replace(load("eks-standard"), registry)
    original = paths.replace(sibling, ANSWERS)
    assert ("from the account of shop" in describe_sibling(original, sibling)) == is_named
    assert "from the account" not in describe_sibling(original, original)


@pytest.mark.slow
def test_the_environment_tag_of_the_original_s_defaults_is_renamed(run, store, tmp_path):
    tags = {"env": "live", "pager": "night"}
    (tmp_path / ".k8s-advisor-defaults.yaml").write_text(
        f"production: {{account: {{tags: {tags}}}}}"
    )
    store.save("live", paths.replace(load("eks-standard"), {"name": "live", "account.tags": tags}))
    run("ask", "live", "--no-input", "--sibling", "staging")
    assert store.load("live-staging").design.account.tags == {"env": "staging"}


@pytest.mark.parametrize(
    ("answers", "warns"),
    [
        (["environment=staging"], True),
        (["environment=staging", "account-id=444455556666"], False),
        (["pods=90"], False),
    ],
)
def test_a_copy_for_another_environment_says_that_it_keeps_the_account(run, store, answers, warns):
    options = [word for answer in answers for word in ("--answer", answer)]
    done = run("ask", "shop", "--no-input", "--name", "copy", *options)
    assert ("still has the account ID of production" in done.err) == warns


def test_a_preset_with_the_defaults_of_staging_gets_no_such_warning(run, tmp_path):
    (tmp_path / ".k8s-advisor-defaults.yaml").write_text(TEAM_DEFAULTS)
    done = run(
        "ask", "eks-standard", "--no-input", "--name", "a", "--answer", "environment=staging"
    )
    assert "444455556666" in done.err
    assert "still has" not in done.err
