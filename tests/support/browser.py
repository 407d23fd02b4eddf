"""Chromium without a window, driven by its own protocol: keys in, what a terminal is sent out.

It reaches 127.0.0.1 and no other host.
"""

from __future__ import annotations

import asyncio
import base64
import os
import shutil
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import aiohttp

PROGRAM = shutil.which("chromium") or shutil.which("chromium-browser")
_SECONDS = 60

_OPTIONS = (
    "--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-sync",
    "--disable-background-networking", "--disable-component-update", "--window-size=1300,900",
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1", "--remote-debugging-port=0",
)  # fmt: skip


class Page:
    """One page: its requests, and what its web socket has brought."""

    def __init__(self, socket: aiohttp.ClientWebSocketResponse, downloads: Path) -> None:
        self.requests: list[str] = []
        self.received = ""
        self._downloads = downloads
        self._socket = socket
        self._session = ""
        self._answers: dict[int, asyncio.Future[dict[str, Any]]] = {}
        self._news = asyncio.Condition()
        self._downloaded = 0

    async def tell(self, method: str, **parameters: Any) -> dict[str, Any]:
        """One command of the protocol, to the page or to the browser, and its answer."""
        number = len(self._answers) + 1
        answer = self._answers[number] = asyncio.get_running_loop().create_future()
        command = {"id": number, "method": method, "params": parameters}
        if not method.startswith(("Browser.", "Target.")):
            command["sessionId"] = self._session
        await self._socket.send_json(command)
        return await asyncio.wait_for(answer, _SECONDS)

    async def attach(self) -> None:
        """Take the page that is open; a download opens another, and is told by the browser."""
        targets = (await self.tell("Target.getTargets"))["targetInfos"]
        target = next(each["targetId"] for each in targets if each["type"] == "page")
        attached = await self.tell("Target.attachToTarget", targetId=target, flatten=True)
        self._session = attached["sessionId"]
        await self.tell("Network.enable")
        await self.tell("Emulation.setFocusEmulationEnabled", enabled=True)
        folder = str(self._downloads)
        await self.tell(
            "Browser.setDownloadBehavior", behavior="allow", downloadPath=folder, eventsEnabled=True
        )

    async def listen(self) -> None:
        """Take in what the browser says, for as long as it runs."""
        async for message in self._socket:
            said = message.json()
            if "id" in said:
                self._answers[said["id"]].set_result(said.get("result", said))
                continue
            match said["method"], said["params"]:
                case "Network.requestWillBeSent", {"request": {"url": url}}:
                    self.requests.append(url)
                case "Browser.downloadProgress", {"state": "completed"}:
                    self._downloaded += 1
                case "Network.webSocketCreated", {"url": url}:
                    self.requests.append(url)
                case "Network.webSocketFrameReceived", {"response": {"payloadData": data}}:
                    payload = base64.b64decode(data) if data[:1] not in "[{" else data.encode()
                    self.received += payload.decode(errors="replace")
            async with self._news:
                self._news.notify_all()

    async def show_html(self, html: str) -> None:
        """Replace the page's content with ``html``."""
        frame = (await self.tell("Page.getFrameTree"))["frameTree"]["frame"]["id"]
        await self.tell("Page.setDocumentContent", frameId=frame, html=html)

    async def sees(self, text: str) -> None:
        """Wait until the terminal was sent ``text``; what came before counts no more."""
        async with asyncio.timeout(_SECONDS), self._news:
            await self._news.wait_for(lambda: text in self.received)
        self.received = self.received.partition(text)[2]

    async def download(self) -> Path:
        """The only file that was downloaded, once it is there."""
        async with asyncio.timeout(_SECONDS), self._news:
            await self._news.wait_for(lambda: self._downloaded)
        (file,) = self._downloads.iterdir()
        return file

    async def types(self, key: str) -> None:
        """Press the key of a character. A line's end is Enter, ↓ is Down, and ⎋ is Escape."""
        name, code = {"\r": ("Enter", 13), "↓": ("ArrowDown", 40), "⎋": ("Escape", 27)}.get(
            key, (key, 0)
        )
        text = "" if key in "↓⎋" else key
        pressed = {"key": name, "windowsVirtualKeyCode": code}
        await self.tell("Input.dispatchKeyEvent", type="keyDown", text=text, **pressed)
        await self.tell("Input.dispatchKeyEvent", type="keyUp", **pressed)


@asynccontextmanager
async def page(folder: Path) -> AsyncIterator[Page]:
    """An empty page; the browser keeps its own files and downloads in ``folder``."""
    assert PROGRAM is not None
    profile, downloads = folder / "profile", folder / "downloads"
    downloads.mkdir(parents=True)
    root = hasattr(os, "geteuid") and os.geteuid() == 0  # it starts for root in no other way
    options = [*_OPTIONS, f"--user-data-dir={profile}", *["--no-sandbox"] * root, "about:blank"]
    quiet = asyncio.subprocess.DEVNULL
    # Its last line before it listens tells the address.
    browser = await asyncio.create_subprocess_exec(
        PROGRAM, *options, stdout=quiet, stderr=asyncio.subprocess.PIPE
    )
    assert browser.stderr is not None
    try:
        async with asyncio.timeout(_SECONDS):
            while b"listening on" not in (line := await browser.stderr.readline()):
                assert line, "chromium has ended"
        address = line.decode().partition("listening on ")[2].strip()
        drained = asyncio.create_task(browser.stderr.read())
        async with (
            aiohttp.ClientSession() as session,
            session.ws_connect(address, max_msg_size=0) as socket,
        ):
            found = Page(socket, downloads)
            listening = asyncio.create_task(found.listen())
            await found.attach()
            yield found
            await found.tell("Browser.close")
            await listening
        await drained
    finally:
        if browser.returncode is None:
            browser.kill()
        await browser.wait()
