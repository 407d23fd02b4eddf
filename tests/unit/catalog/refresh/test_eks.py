"""What EKS tells of its versions and add-ons: asked, kept beside the prices, and believed."""

from __future__ import annotations

import json
import threading
from collections.abc import Iterator
from datetime import UTC, date, datetime
from pathlib import Path
from typing import Any

import pytest

from advisor import presets
from advisor.catalog import Catalog, bundled
from advisor.catalog.refresh.account import EksVersionsApi
from advisor.catalog.refresh.client import NoCredentials, RefreshCancelled, TimeoutAndRetrySettings
from advisor.catalog.refresh.items import EKS_ADDONS, EKS_VERSIONS
from advisor.catalog.refresh.run import (
    PriceCache,
    PriceRefreshRun,
    RefreshOptions,
    RegionRefreshResult,
)
from advisor.formats.writing import export
from advisor.resources import find_bundled_directory
from advisor.store.files import write_file
from tests.support import price_list_server as aws
from tests.support.price_list_server import PriceListServer, price_list_server, sign_in

QUICK = TimeoutAndRetrySettings(connect_seconds=1, read_seconds=2, attempts=1, first_attempts=1)
NOW = datetime(2027, 4, 2, 12, tzinfo=UTC)


def version(minor: str, *days: str, default: bool = False, **more: Any) -> dict[str, Any]:
    names = ("releaseDate", "endOfStandardSupportDate", "endOfExtendedSupportDate")
    moments = {name: f"{day}T00:00:00Z" for name, day in zip(names, days, strict=False) if day}
    return {"clusterVersion": minor, "clusterType": "eks", "defaultVersion": default} | (
        moments | more
    )


def addon(name: str, **versions: dict[str, bool]) -> dict[str, Any]:
    return {
        "addonName": name,
        "addonVersions": [
            {
                "addonVersion": each.replace("_", "."),
                "compatibilities": [
                    {"clusterVersion": minor, "defaultVersion": default}
                    for minor, default in fits.items()
                ],
            }
            for each, fits in versions.items()
        ],
    }


@pytest.fixture
def server(monkeypatch: pytest.MonkeyPatch) -> Iterator[PriceListServer]:
    with price_list_server() as running:
        sign_in(monkeypatch, running)
        running.page_size = 1
        running.eks = {
            "clusterVersions": [
                version("1.38", "2027-03-01", "2028-05-01", "2029-05-01", default=True),
                version("1.36", "2026-06-02", "2027-09-09", ""),
            ],
            "addons": [
                addon("vpc-cni", v1_9_0={"1.38": True, "1.36": False}, v1_21_1={"1.38": False}),
                addon("coredns", v1_13_2={"1.38": True}),
            ],
        }
        yield running


class Silence:
    def asked(self, done: int, total: int, region: str, question: str) -> None: ...

    def finished(self, result: RegionRefreshResult) -> None: ...


def refresh(home: Path, eks: EksVersionsApi | None = None) -> RegionRefreshResult:
    options = RefreshOptions(("eu-central-1",), (), eks=eks or EksVersionsApi(QUICK))
    *_, found = PriceRefreshRun(options, PriceCache(home, write_file), NOW, Silence()).run()
    return found


@pytest.mark.slow
def test_versions_and_their_support_are_those_of_eks(
    server: PriceListServer, tmp_path: Path
) -> None:
    assert refresh(tmp_path).releases == 4
    catalog = Catalog(find_bundled_directory("data"), tmp_path)
    calendar = catalog.calendar
    assert calendar.versions("eks")[-1] == "1.38"
    assert not calendar.newer_than_known("1.38")
    assert calendar.eks_extended_end("1.38") == date(2029, 5, 1)
    assert calendar.eks_standard_end("1.36") == date(2027, 9, 9)
    bundled_end = bundled().calendar.eks_extended_end("1.36")
    assert calendar.eks_extended_end("1.36") == bundled_end, "what EKS left out stays as it was"
    told = calendar.release("eks", "1.38")
    assert told
    assert told.source == "Amazon EKS, DescribeClusterVersions, eu-central-1, 2027-04-02"
    assert catalog.limit("eks.default_kubernetes").text == "1.38"


@pytest.mark.slow
def test_exports_name_the_add_on_that_goes_with_the_version(
    server: PriceListServer, tmp_path: Path
) -> None:
    refresh(tmp_path)
    catalog = Catalog(find_bundled_directory("data"), tmp_path)
    assert catalog.eks_addon("vpc-cni", "1.38") == "v1.9.0"
    assert catalog.eks_addon("vpc-cni", "1.36") is None, "none is the default there"
    design = presets.load("eks-standard")
    newer = design.model_copy(
        update={"kubernetes": design.kubernetes.model_copy(update={"version": "1.38"})}
    )
    text = export("capa", newer, catalog).text
    assert "version: v1.9.0" in text
    assert "VERSION-OF-vpc-cni" not in text
    assert "VERSION-OF-vpc-cni" in export("capa", design, bundled()).text


@pytest.mark.slow
def test_what_contradicts_itself_is_told_and_not_taken(
    server: PriceListServer, tmp_path: Path
) -> None:
    server.eks["clusterVersions"] = [
        version("1.36", "2026-06-02", "2026-01-01", "2027-01-01"),
        version("1.37", "2026-10-01", clusterType="eks-local-outposts"),
        version("latest", "2026-10-01"),
    ]
    found = refresh(tmp_path)
    assert "EKS 1.36 was ignored: its support dates are out of order" in found.notes[0]
    assert found.parts[EKS_VERSIONS].versions == {}
    same = Catalog(find_bundled_directory("data"), tmp_path).calendar
    assert same.eks_standard_end("1.36") == bundled().calendar.eks_standard_end("1.36")


@pytest.mark.slow
def test_who_may_read_prices_alone_gets_a_note(server: PriceListServer, tmp_path: Path) -> None:
    server.fail(aws.error("AccessDeniedException", 403), times=99)
    found = refresh(tmp_path)
    assert not found.failed
    assert "eks:DescribeClusterVersions" in found.notes[0]
    assert set(refresh(tmp_path, EksVersionsApi(QUICK, needed=True)).failed) == {
        EKS_VERSIONS,
        EKS_ADDONS,
    }


@pytest.mark.long
def test_a_failed_call_keeps_what_was_known_and_is_asked_again(
    server: PriceListServer, tmp_path: Path
) -> None:
    refresh(tmp_path)
    before = (tmp_path / "global.json").read_bytes()
    server.eks["clusterVersions"][0]["endOfStandardSupportDate"] = "2028-06-01T00:00:00Z"
    server.fail(aws.truncated, when=lambda call: call.token == "1")
    server.fail(aws.error("ServerException", 500), when=lambda call: call.operation == "addons")
    failed = refresh(tmp_path).failed
    assert failed
    kept = json.loads((tmp_path / "global.json").read_bytes())["parts"]
    for name in failed:
        assert kept[name] == json.loads(before)["parts"][name]
    server.calls.clear()
    assert not refresh(tmp_path).failed
    assert {call.operation for call in server.calls} == {
        {EKS_VERSIONS: "clusterVersions", EKS_ADDONS: "addons"}[name] for name in failed
    }
    calendar = Catalog(find_bundled_directory("data"), tmp_path).calendar
    assert calendar.eks_standard_end("1.38") == date(2028, 6, 1)


@pytest.mark.slow
def test_without_credentials_and_when_told_to_stop(server: PriceListServer) -> None:
    stop = threading.Event()
    server.fail(aws.error("ExpiredTokenException", 403))
    with pytest.raises(NoCredentials):
        EksVersionsApi(QUICK).ask(EKS_VERSIONS, "eu-central-1", NOW, stop)
    stop.set()
    with pytest.raises(RefreshCancelled):
        EksVersionsApi(QUICK).ask(EKS_VERSIONS, "eu-central-1", NOW, stop)


@pytest.mark.slow
def test_a_damaged_day_is_no_day(server: PriceListServer, tmp_path: Path) -> None:
    refresh(tmp_path)
    path = tmp_path / "global.json"
    path.write_text(path.read_text().replace("2028-05-01", "2028-05-41"))
    catalog = Catalog(find_bundled_directory("data"), tmp_path)
    assert catalog.calendar.versions("eks") == bundled().calendar.versions("eks")
    catalog.book("eu-central-1")
    assert "invalid versions entry '1.38'" in catalog.damaged_prices()[0]
