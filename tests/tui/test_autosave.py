"""A killed wizard loses less than a second of work, however fast the edits follow each other."""

import pytest

from tools.wizard_screen import wait_until_idle


@pytest.mark.long
async def test_a_later_edit_does_not_postpone_the_recovery_file(wizard, monkeypatch):
    app, timers = wizard("dev"), []

    def hold_timer(seconds, callback):
        timers.append((seconds, callback))
        return object()

    async with app.run_test() as pilot:
        await wait_until_idle(pilot)
        monkeypatch.setattr(app, "set_timer", hold_timer)
        for pods in (77, 78):
            app.work.apply({"workload.pods": pods}, "Pods")
            await wait_until_idle(pilot)
        ((seconds, write),) = timers
        assert seconds <= 0.5
        write()
        (file,) = app.opening.store.root.glob("recovery/*.json")
        assert "pods: 78" in file.read_text(encoding="utf-8")
