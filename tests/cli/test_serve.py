"""``serve``: the wizard in a browser, for whoever has the address and for nobody else."""

from __future__ import annotations

import asyncio
import re
import signal
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from urllib.parse import urlsplit
from zipfile import ZipFile

import pytest

from advisor.errors import AdvisorError, StorageError
from advisor.presets import load
from advisor.store.designs import ReadOnlyStore
from advisor.store.recovery import NullRecoveryStore
from tests.cli.conftest import Run

pytest.importorskip("textual_serve")

import aiohttp

from advisor.cli.serving.request_guard import find_rejection
from tests.support import browser


@asynccontextmanager
async def served(folder: Path, *options: str) -> AsyncIterator[str]:
    """The address that the program prints; the server ends with the test."""
    program = await asyncio.create_subprocess_exec(
        *(sys.executable, "-m", "advisor", "serve", "--port", "0", *options),
        cwd=folder,
        stdout=asyncio.subprocess.PIPE,
        stderr=asyncio.subprocess.DEVNULL,
    )
    assert program.stdout is not None
    try:
        yield (await program.stdout.readline()).decode().strip()
    finally:
        program.send_signal(signal.SIGINT)
        await program.wait()


@pytest.mark.long
async def test_the_page_needs_its_key_and_no_other_host(home: Path, tmp_path: Path) -> None:
    async with served(tmp_path) as address, aiohttp.ClientSession() as session:
        parts = urlsplit(address)
        assert parts.hostname == "127.0.0.1"
        assert len(parts.path.strip("/")) >= 20
        async with session.get(address) as answer:
            page = await answer.text()
            assert "default-src 'none'" in answer.headers["Content-Security-Policy"]
        assert not re.search(r"https?://|src=\"//", page)
        for path in ("/", "/ws", "/static/js/textual.js", f"{parts.path[:-2]}x/"):
            async with session.get(f"http://{parts.netloc}{path}") as answer:
                assert answer.status == 404
        async with session.ws_connect(f"{address}ws?width=120&height=40") as terminal:
            shown = ""
            while "k8s-advisor" not in shown:
                message = await asyncio.wait_for(terminal.receive(), 60)
                assert isinstance(message.data, bytes), message
                shown += message.data.decode(errors="replace")


@pytest.mark.long
async def test_foreign_host_and_origin_are_rejected(home: Path, tmp_path: Path) -> None:
    async with (
        served(tmp_path, "--allow-host", "proxy.test") as address,
        aiohttp.ClientSession() as session,
    ):
        for host, status in (("other.test", 403), ("proxy.test", 200), ("localhost:9", 200)):
            async with session.get(address, headers={"Host": host}) as answer:
                assert answer.status == status
        with pytest.raises(aiohttp.WSServerHandshakeError) as error:
            await session.ws_connect(f"{address}ws", origin="http://other.test")
        assert error.value.status == 403


@pytest.mark.parametrize(
    ("host", "origin", "accepted"),
    [
        ("127.0.0.1:8000", "http://127.0.0.1:8000", True),
        ("[::1]:8000", "http://[::1]:8000", True),
        ("127.0.0.1:8000", "https://proxy.test", True),
        ("127.0.0.1:8000", "http://127.0.0.1:9000", False),
        ("127.0.0.1:8000", "null", False),
        ("other.test:8000", "http://other.test:8000", False),
        ("127.0.0.1.other.test", None, False),
        ("[", None, False),
        ("", None, False),
    ],
)
def test_host_and_origin_headers(host: str, origin: str | None, accepted: bool) -> None:
    assert (not find_rejection(host, origin, ["127.0.0.1", "Proxy.test"])) is accepted


def test_a_broken_design_is_told_before_anything_is_served(run: Run, tmp_path: Path) -> None:
    (tmp_path / "broken.yaml").write_text("name: [", encoding="utf-8")
    done = run("serve", "broken.yaml", "--port", "0")
    assert done.code == 2
    assert "broken.yaml" in done.err


def test_who_only_looks_keeps_nothing(home: Path) -> None:
    with pytest.raises(StorageError, match="read-only"):
        ReadOnlyStore().save("mine", load("dev"))
    recoveries = NullRecoveryStore(home)
    recoveries.begin().write(load("dev"))
    assert recoveries.pending() == []
    assert not any(path.suffix in (".yaml", ".json") for path in home.rglob("*"))


def test_files_of_the_server_are_not_opened_from_a_browser(
    home: Path, tmp_path: Path, monkeypatch
) -> None:
    from advisor.api import Context
    from advisor.inputs import InputOptions
    from advisor.tui.application.startup import prepare_wizard

    monkeypatch.setenv("TEXTUAL_DRIVER", "textual.drivers.web_driver:WebDriver")
    opened = prepare_wizard(Context.create(home=home), None, InputOptions()).load
    assert opened("dev").design.name == "dev"
    (tmp_path / "prod.yaml").write_text("name: prod\n", encoding="utf-8")
    with pytest.raises(AdvisorError, match="Cannot open files from a browser session"):
        opened(str(tmp_path / "prod.yaml"))


@pytest.mark.long
@pytest.mark.needs("chromium")
async def test_from_the_start_to_a_download(home: Path, tmp_path: Path) -> None:
    async with (
        served(tmp_path, "--read-only") as address,
        browser.page(tmp_path / "browser") as page,
    ):
        await page.tell("Page.navigate", url=address)
        await page.sees("Recommended")
        await page.types("⎋")
        await page.sees("ha-kops")
        await page.types("↓")  # from "Answer a few questions" down to the first preset
        await page.sees("Must survive")
        await page.types("\r")
        await page.sees("Problems")
        await page.types("4")
        await page.sees("Cluster name")
        await page.types("w")
        file = await page.download()
        assert file.name == "eks-standard-cloudformation.zip"
        with ZipFile(file) as archive:
            assert b"AWS::EKS::Cluster" in archive.read("eks-standard.yaml")
            assert b"aws cloudformation deploy" in archive.read("README.md")
        assert {urlsplit(each).netloc for each in page.requests} == {urlsplit(address).netloc}
    assert [path.name for path in tmp_path.iterdir()] == ["browser"]
