"""A wizard on a design, judged with real figures and three made-up findings."""

from __future__ import annotations

import asyncio
import threading
import traceback
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from syrupy.assertion import SnapshotAssertion

from advisor import presets
from advisor.catalog import Catalog, bundled
from advisor.evaluate import Evaluation, evaluate
from advisor.inputs import InputKind, LoadedDesign, open_design
from advisor.model.design import Design
from advisor.recommend.derivation.draft_search import DraftSearch
from advisor.rules import (
    Finding,
    Findings,
    RuleBook,
    Severity,
    Source,
    State,
    build_rule_environment,
)
from advisor.rules.rule import Refusal
from advisor.store.designs import DesignStore
from advisor.store.recovery import RecoveryStore
from advisor.tui import WizardContext
from advisor.tui.application.app import AdvisorApp
from tests.support.dates import TODAY
from tests.support.snapshots import TextSnapshot


@pytest.fixture(autouse=True)
def derivations(monkeypatch: pytest.MonkeyPatch) -> Iterator[list[threading.Thread]]:
    """The thread of each derivation. A test fails if the wizard derives in the interface thread."""
    threads, callers, find_best_draft = [], set(), DraftSearch.find_best_draft

    def record(*arguments, **options):
        threads.append(threading.current_thread())
        if asyncio._get_running_loop() is not None:
            for frame, line in traceback.walk_stack(None):
                if (module := frame.f_globals.get("__name__", "")).startswith("advisor.tui"):
                    callers.add(f"{module}:{line}")
        return find_best_draft(*arguments, **options)

    monkeypatch.setattr(DraftSearch, "find_best_draft", record)
    yield threads
    assert not callers, "The interface thread derived a design."


@pytest.fixture
def screens(snapshot: SnapshotAssertion) -> SnapshotAssertion:
    return snapshot.use_extension(TextSnapshot)


@pytest.fixture(scope="session")
def catalog() -> Catalog:
    return bundled()


@pytest.fixture(scope="session")
def judge(catalog: Catalog) -> Callable[[Design], Evaluation]:
    """Real bill and minutes; findings that do not change with the rules."""
    rules = RuleBook.load((), build_rule_environment(catalog))

    def judged(design: Design) -> Evaluation:
        evaluation = evaluate(design, catalog, rules, TODAY)
        return replace(evaluation, findings=findings_of(design))

    return judged


def findings_of(design: Design) -> Findings:
    fired = [
        finding("ETCD-901", Severity.ERROR, "No backup of etcd", "etcd.backup.enabled")
        for _ in range(not design.etcd.backup.enabled)
    ]
    fired += [
        finding("NET-902", Severity.WARNING, "All zones leave through one", "network.nat.mode")
        for _ in range(design.network.nat.mode == "single")
    ]
    fired.append(finding("NODE-903", Severity.ADVICE, "No spot capacity", "nodes.pools[].min"))
    refused = [
        replace(
            finding("CP-904", Severity.ERROR, "No machine runs etcd alone", "etcd.topology"),
            refused_by=(Refusal("kops", "1.36"),),
        )
        for _ in range(design.etcd.topology == "dedicated")
    ]
    return Findings(tuple(fired), (), ("CP-001", "CP-002"), refused=tuple(refused))


def finding(rule: str, severity: Severity, title: str, path: str) -> Finding:
    return Finding(
        rule=rule,
        severity=severity,
        area="test",
        title=title,
        message=f"{title}: what was found in this design.",
        why="What goes wrong, with a figure: 15 minutes.",
        remedy="What to do about it.",
        path=path,
        refused_by=(),
        sources=(Source("a public document", "2026-08"),),
        state=State.FIRES,
    )


@pytest.fixture
def store(tmp_path: Path) -> DesignStore:
    return DesignStore(tmp_path / "advisor")


@pytest.fixture
def opening(
    catalog: Catalog, judge: Callable[[Design], Evaluation], store: DesignStore
) -> Callable[..., WizardContext]:
    """Makes the opening on a preset, or on the start screen without one."""

    def make(preset: str | None = "ha-kops", **fields: object) -> WizardContext:
        source = LoadedDesign(InputKind.PRESET, presets.load(preset), None) if preset else None
        base = WizardContext(
            catalog=catalog,
            evaluator=judge,
            today=TODAY,
            store=store,
            load=lambda reference: open_design(reference, store),
            recoveries=RecoveryStore(store.root),
            source=source,
            bucket_suffix="5e1f07ab",
        )
        return replace(base, **fields)  # type: ignore[arg-type]

    return make


@pytest.fixture
def wizard(opening: Callable[..., WizardContext]) -> Callable[..., AdvisorApp]:
    """Makes the app on a preset, or on the start screen without one."""

    def make(preset: str | None = "ha-kops", **fields: object) -> AdvisorApp:
        return AdvisorApp(opening(preset, **fields))

    return make
