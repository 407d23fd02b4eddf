"""kops' verdict on manifests: each check fires on its example and is quiet on the next one."""

from __future__ import annotations

import copy
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from advisor.catalog import bundled
from advisor.formats.import_result import Diagnostic
from advisor.formats.importing.file_checks import CheckOutcome
from advisor.formats.kops.checks import validate_manifests
from advisor.formats.kops.checks.catalogue import ENTRIES
from advisor.formats.kops.checks.parsers import parse_ssh_public_key
from advisor.rules import Severity
from tests.support.kops_check_cases import CASES
from tests.support.kops_clusters import BASES, Manifests
from tests.support.kops_mutants import mutants

CATALOG = bundled()
TOLD_OTHERWISE = {16, 39}  # an order of documents and a release, below


def found(manifests: Manifests, release: str = "1.36") -> list[Diagnostic]:
    return list(validate_manifests(manifests, CATALOG, release))


def ids(manifests: Manifests) -> set[str]:
    return {each.check for each in found(manifests)}


def test_every_check_has_an_example() -> None:
    assert set(ENTRIES.by_number) - TOLD_OTHERWISE == set(CASES)


@pytest.mark.parametrize("base", BASES)
def test_nothing_is_said_about_good_manifests(base: str) -> None:
    assert found(BASES[base]()) == []


@pytest.mark.parametrize("number", CASES)
def test_a_check_fires_on_its_example(number: int) -> None:
    case = CASES[number]
    said = [
        each for each in found(case.manifests(case.edits)) if each.check == f"KOPS-{number:03d}"
    ]
    check = ENTRIES.by_number[number]
    assert said
    for each in said:
        assert each.message
        assert each.remedy
        assert each.title == check.title
        assert (each.severity is Severity.ERROR) == (check.kind is not CheckOutcome.TRAP)
        assert bool(each.refused) == (check.kind is CheckOutcome.REFUSED)


@pytest.mark.parametrize("number", [number for number, case in CASES.items() if case.quiet])
def test_a_check_is_quiet_on_the_nearest_good_value(number: int) -> None:
    case = CASES[number]
    assert f"KOPS-{number:03d}" not in ids(case.manifests(case.quiet))


def test_an_assumed_version_is_not_reported_as_stated() -> None:
    case = CASES[156]
    (said,) = (each for each in found(case.manifests(case.edits)) if each.check == "KOPS-156")
    assert said.message == (
        'etcd cluster "events" defaults to version 3.6.12, but "main" has version 3.5.9.'
    )


def test_a_later_release_refuses_what_one_before_it_warned_of() -> None:
    later = {73, 74, 98, 99, 133, 137, 142, 371}
    for number in later:
        case = CASES[number]
        said = {each.check: each for each in found(case.manifests(case.edits), "1.37")}
        refused = said[f"KOPS-{number:03d}"]
        assert (refused.severity, refused.refused) == (Severity.ERROR, "1.37")


@pytest.mark.parametrize(
    ("release", "version", "check"),
    [
        ("1.36", "1.37.4", "KOPS-032"),
        ("1.37", "1.37.4", ""),
        ("1.37", "1.31.14", "KOPS-031"),
        ("1.38", "1.38.0", "KOPS-039"),
    ],
)
def test_each_release_has_its_own_window(release: str, version: str, check: str) -> None:
    manifests = BASES["private"]()
    manifests[0]["spec"]["kubernetesVersion"] = version
    assert {each.check for each in found(manifests, release)} == ({check} if check else set())


@pytest.mark.parametrize(
    ("release", "version", "checks"),
    [
        ("1.36", "3.6.12", set()),
        ("1.36", "3.6.16", {"KOPS-156", "KOPS-161"}),
        ("1.37", "3.6.12", {"KOPS-156"}),
        ("1.37", "3.6.16", set()),
    ],
)
def test_each_release_has_its_own_etcd(release: str, version: str, checks: set[str]) -> None:
    manifests = CASES[156].manifests({"etcdClusters.0.version": version})
    assert {each.check for each in found(manifests, release)} == checks


@pytest.mark.parametrize(("kubernetes", "etcd"), [("1.33.5", "3.5.31"), ("1.34.1", "3.6.12")])
def test_the_default_etcd_follows_the_kubernetes_version(kubernetes: str, etcd: str) -> None:
    edits = {"kubernetesVersion": kubernetes, "etcdClusters.0.version": etcd}
    assert "KOPS-156" not in ids(CASES[156].manifests(edits))


def test_a_version_of_any_length_is_read() -> None:
    manifests = BASES["private"]()
    manifests[0]["spec"]["kubernetesVersion"] = "1." + "9" * 5000
    assert ids(manifests) == {"KOPS-030"}


def test_a_group_before_its_cluster_is_only_warned_of() -> None:
    cluster, *groups = BASES["private"]()
    assert ids([*groups, cluster]) == {"KOPS-016"}


@pytest.mark.parametrize("length", [24, 28, 64])
def test_an_ssh_key_that_is_cut_short_is_none(length: int) -> None:
    public = "AAAAC3NzaC1lZDI1NTE5AAAAIAEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEB"
    assert parse_ssh_public_key(f"ssh-ed25519 {public} me") is not None
    assert parse_ssh_public_key(f"ssh-ed25519 {public[:length]} me") is None


def test_places_are_those_of_the_documents() -> None:
    def there(tree: Any, place: tuple[int | str, ...]) -> bool:
        for step in place[:-1]:
            try:
                tree = tree[step]
            except (LookupError, TypeError):
                return False
        return True

    case = CASES[166]
    documents = case.manifests(case.edits)
    for each in found(documents):
        assert there(documents, each.place)


def test_what_cannot_be_decoded_is_said_once() -> None:
    case = CASES[10]
    assert ids(case.manifests(case.edits)) == {"KOPS-010"}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("value", [None, 5, "text", [], [5], {"a": 1}, True])
@pytest.mark.parametrize("key", sorted(BASES["roles"]()[0]["spec"]))
def test_no_value_is_too_odd(key: str, value: object) -> None:
    manifests = BASES["roles"]()
    manifests[0]["spec"][key] = copy.deepcopy(value)
    found(manifests)


@pytest.mark.slow
@given(seed=st.integers(0, 2**32))
@settings(derandomize=True)
def test_checks_neither_break_off_nor_change_what_they_read(seed: int) -> None:
    for _, manifests in mutants(seed, 3):
        before = copy.deepcopy(manifests)
        for each in found(manifests):
            assert "\n" not in each.message
            assert each.place[0] in range(len(manifests))
        assert manifests == before
