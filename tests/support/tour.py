"""Walks through the wizard, and records each screen for a snapshot."""

from tools.wizard_screen import wait_until_idle


class Tour:
    """``text`` has the keys of each step, the screen after them, and the notifications."""

    def __init__(self, pilot):
        self.pilot, self.app = pilot, pilot.app
        self._pages, self.notifications = [], []
        self.app.notify = lambda message, **_: self.notifications.append(str(message))

    @property
    def text(self):
        return "\n".join(self._pages)

    async def press(self, keys, *, records=True):
        await self.pilot.press(*keys.split())
        return await (self.record(keys) if records else wait_until_idle(self.pilot))

    async def resize(self, width, height):
        await self.pilot.resize_terminal(width, height)
        return await self.record(f"{width}x{height}")

    async def record(self, title):
        screen = await wait_until_idle(self.pilot)
        notes = "".join(f"Notification: {text}\n" for text in self.notifications)
        self._pages.append(f"=== {title}\n{screen}{notes}")
        self.notifications.clear()
        return screen
