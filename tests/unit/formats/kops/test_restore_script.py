"""The restore script asks first, and leaves no restore queued however it ends."""

from __future__ import annotations

import shutil
from functools import cache

import pytest

from advisor.catalog import bundled
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.kops.draft import KopsExportContext
from advisor.formats.kops.restore_script import render_restore_script
from advisor.formats.writing import export
from tests.support.etcd_manager import EVENTS, MAIN, KopsAccount
from tests.support.tables import HOSTED_ZONE, build_design, named_cases

STATE = {"provisioner.state_store": "s3://state"}
STEPS = 26
"""The calls of a restore that succeeds."""
FIRST_WRITE = 17


def render(changes=None) -> str:
    draft = KopsExportContext(build_design(STATE | (changes or {})), bundled(), "1.36")
    return render_restore_script(draft).text


render_default = cache(render)


@pytest.fixture
def account(tmp_path) -> KopsAccount:
    return KopsAccount(tmp_path, render_default())


def assert_unchanged(account, done, message, code=1):
    assert (done.returncode, account.reboots) == (code, [])
    assert message in done.stderr
    assert not any("restore-backup" in call or "delete-command" in call for call in account.calls)


@pytest.mark.slow
def test_the_folder_has_the_script_and_its_readme_names_it():
    exported = export("kops", build_design(STATE), bundled())
    files = {each.name: each.text for each in list_files_with_readme(exported)}
    assert files["restore-etcd.sh"] == render_default()
    assert "./restore-etcd.sh to list the backups" in " ".join(files["README.md"].split())


@named_cases(
    "changes, line",
    {
        "the name has the hosted zone": (
            HOSTED_ZONE,
            "  s3://state/shop.example.com/backups/etcd/events",
        ),
        "a custom store stays text": (
            {"etcd.clusters": [{"name": "main", "backup_store": "s3://b/$(id)/"}]},
            "  's3://b/$(id)'",
        ),
        "main comes first": (
            {"etcd.clusters": [{"name": "cilium"}, {"name": "main"}]},
            "# Usage: ./restore-etcd.sh [MAIN_BACKUP [CILIUM_BACKUP]]",
        ),
        "one node": ({"control_plane.count": 1}, "MEMBER_COUNT=1"),
    },
)
def test_settings(changes, line):
    assert line in render(changes).splitlines()


def test_without_arguments_it_lists_the_backups(account):
    done = account.run()
    assert_unchanged(account, done, "", code=0)
    assert [line[2:] for line in done.stdout.splitlines() if line[0] == " "] == [*MAIN, *EVENTS]


@pytest.mark.slow(except_first=True)
@named_cases(
    "arguments, events",
    {
        "events from the same time": ([MAIN[1]], EVENTS[1]),
        "events has no earlier backup": ([MAIN[0]], EVENTS[0]),
        "events as given": ([MAIN[0], EVENTS[2]], EVENTS[2]),
    },
)
def test_it_restores_both_clusters_and_then_restarts_all_api_servers(account, arguments, events):
    (account.folder / "apiserver").write_text("i-d\t10.0.0.4\n")
    done = account.run(*arguments)
    assert done.returncode == 0, done.stderr
    assert (account.restored, account.queued) == ({arguments[0], events}, [])
    assert account.reboots == ["i-a i-b i-c i-d"] * 2
    assert "reboot-instances" in account.calls[-1]
    assert "only 10.0.0.1 10.0.0.2 10.0.0.3 10.0.0.4." in done.stdout


@pytest.mark.slow(except_first=True)
@named_cases(
    "arguments, options, message",
    {
        "an unknown backup": (["2026"], {}, 'main has no backup "2026"'),
        "two names in one": (["\n".join(MAIN)], {}, "main has no backup"),
        "a backup of the other cluster": ([MAIN[0], MAIN[1]], {}, "events has no backup"),
        "another answer": ([MAIN[0]], {"typed": "yes\n"}, "Canceled"),
        "no terminal": ([MAIN[0]], {"typed": ""}, "Canceled"),
        "no permission to reboot": ([MAIN[0]], {"BROKEN": "reboot"}, "AccessDenied"),
        "an invalid wait": ([MAIN[0]], {"WAIT_MINUTES": "1h"}, "WAIT_MINUTES must"),
    },
)
def test_it_rejects(account, arguments, options, message):
    assert_unchanged(account, account.run(*arguments, **options), message)


@pytest.mark.parametrize("arguments", [["--help"], [""], [MAIN[0], EVENTS[0], EVENTS[1]]])
def test_usage(account, arguments):
    assert_unchanged(account, account.run(*arguments), "Usage: ./restore-etcd.sh [MAIN", code=2)


def test_it_rejects_a_backup_without_data(account):
    (account.stores / "events" / EVENTS[0] / "etcd.backup.gz").unlink()
    assert_unchanged(account, account.run(MAIN[0]), "Cannot find the data")


def test_it_rejects_a_store_without_backups(account):
    shutil.rmtree(account.stores / "main")
    assert_unchanged(account, account.run(MAIN[0]), "has no backups")


def test_it_rejects_a_shared_store(tmp_path):
    clusters = [{"name": name, "backup_store": "s3://state/etcd"} for name in ("main", "events")]
    account = KopsAccount(tmp_path, render({"etcd.clusters": clusters}))
    assert_unchanged(account, account.run(MAIN[0]), "share a backup store")


@pytest.mark.parametrize("count", [0, 2, 4])
def test_it_needs_exactly_the_control_plane_nodes(account, count):
    (account.folder / "control-plane").write_text("i-a\t10.0.0.1\n" * count)
    assert_unchanged(account, account.run(MAIN[0]), f"shop: {count}, expected 3")


@pytest.mark.slow
def test_a_timeout_withdraws_both_restores(account):
    done = account.run(MAIN[1], STALLED="yes", WAIT_MINUTES="1")
    assert (done.returncode, account.queued, account.restored) == (1, [], set())
    assert account.calls.count("sleep 10") == 6
    assert len(account.reboots) == 1  # another one could interrupt a restore
    assert f"./restore-etcd.sh {MAIN[1]} {EVENTS[1]}" in done.stderr


@pytest.mark.slow
def test_a_failed_withdrawal_is_reported_and_blocks_the_next_run(account):
    done = account.run(MAIN[1], STALLED="yes", WAIT_MINUTES="1", BROKEN="main delete-command")
    assert (done.returncode, account.queued) == (1, ["main"])
    assert "main may STILL BE QUEUED" in done.stderr
    command = f"--backup-store=s3://state/shop/backups/etcd/main delete-command {MAIN[1]}"
    assert command in done.stderr
    assert_unchanged(account, account.run(MAIN[0]), command)


@pytest.mark.slow
def test_the_steps_that_fail_in_turn_are_all_of_them(account):
    assert account.run(MAIN[1]).returncode == 0
    assert len(account.calls) == STEPS
    assert "main restore-backup" in account.calls[FIRST_WRITE - 1]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("step", "fault"),
    [
        *((step, "error") for step in range(1, STEPS + 1)),
        *((step, "INT") for step in range(FIRST_WRITE - 1, STEPS + 1)),
        *((FIRST_WRITE + i, f) for i in range(3) for f in ("lost-reply", "TERM", "HUP")),
    ],
)
def test_no_restore_stays_queued(account, step, fault):
    done = account.run(MAIN[1], FAULT=f"{step} {fault}")
    assert account.queued == []
    failed = account.calls[step - 1]
    is_retried = fault == "error" and step > FIRST_WRITE and "list-commands" in failed
    assert (done.returncode == 0) == is_retried, done.stderr
    if is_retried:
        assert account.restored == {MAIN[1], EVENTS[1]}
    if step < FIRST_WRITE:
        assert not any("restore-backup" in call for call in account.calls)
