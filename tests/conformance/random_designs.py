"""Random designs, exported and checked by the targets' own code: ``python -m`` prints the counts.

Two laws: an export of a design without errors is accepted; and where a target refuses an export,
one of the rules had said so.
"""

from __future__ import annotations

import argparse
import os
import re
import sys
import time
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from advisor.actions.export.design import is_rejected_by_tool
from advisor.catalog import bundled
from advisor.errors import ExportError
from advisor.evaluate import Evaluation, evaluate
from advisor.formats.writing import Export, export, targets
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.documents.document import write_design
from advisor.rules import RuleBook
from tests.support.access_designs import OIDC, ROLES
from tests.support.account_designs import BOUNDARY, TAGS
from tests.support.dates import TODAY
from tests.support.design_corpus import Advice, designs
from tests.support.oracles import ORACLES, Verdict

_CATALOG = bundled()
_MAX_API_SERVERS = 10
_BATCH = 200
"""Exports a run of an oracle."""


@dataclass(frozen=True, slots=True)
class Refused:
    """An export its target does not take although no rule says so."""

    design: Design
    message: str


@dataclass(frozen=True, slots=True)
class Outcome:
    """What became of the designs for one target.

    ``inexpressible`` are those the exporter itself declined, with what it said.
    """

    target: str
    exported: int
    inexpressible: tuple[str, ...]
    refused: tuple[Refused, ...]
    foreseen: int
    """Exports that the target refused as a rule had said; none where designs have no errors."""


def check_random_designs(
    target: str, count: int, seed: int, *, valid: bool, jobs: int = 1
) -> Outcome:
    """Export ``count`` designs to ``target`` and let its oracle read them; ``valid``: no errors.

    ``jobs`` oracles run side by side.
    """
    rules = RuleBook.bundled(_CATALOG)

    def evaluate_design(design: Design) -> Evaluation:
        return evaluate(design, _CATALOG, rules, TODAY)

    found: dict[str, tuple[Design, Export]] = {}
    declined = []
    advice = Advice(evaluate_design, rules) if valid else None
    drawn = map(_limit_api_servers, designs(target, count, seed, advice))
    for design in map(_add_access, map(_add_account, drawn)):
        try:
            found[design.name] = design, export(target, design, _CATALOG)
        except ExportError as problem:
            declined.append(problem.message)
    exports = {name: exported for name, (_, exported) in found.items()}
    verdicts = _verdicts(target, exports, jobs)
    rejected = [name for name in found if not verdicts[name].accepted]
    unforeseen = [
        name for name in rejected if not _refusing(evaluate_design(found[name][0]), target)
    ]
    return Outcome(
        target,
        len(found),
        tuple(declined),
        tuple(Refused(found[name][0], verdicts[name].message) for name in unforeseen),
        len(rejected) - len(unforeseen),
    )


def _add_account(design: Design) -> Design:
    """Give every third design tags and a boundary. The modules of one plan share an account."""
    number = int(design.name.rpartition("-")[2])
    settings = {"account.tags": TAGS, "account.permissions_boundary": BOUNDARY}
    return paths.replace(design, settings) if number % 3 == 2 else design


def _add_access(design: Design) -> Design:
    """Give every fourth design roles, and every eighth an OIDC provider too."""
    number = int(design.name.rpartition("-")[2])
    settings = {"identity.roles": list(ROLES), **(OIDC if number % 8 == 1 else {})}
    return paths.replace(design, settings) if number % 4 == 1 else design


def _limit_api_servers(design: Design) -> Design:
    """Each dedicated API server is an instance group, and kops needs minutes for a thousand."""
    count = min(design.control_plane.dedicated_apiservers, _MAX_API_SERVERS)
    return paths.replace(design, {"control_plane.dedicated_apiservers": count})


def _verdicts(target: str, exports: Mapping[str, Export], jobs: int) -> dict[str, Verdict]:
    """What the oracle of ``target`` says, asked in batches: none runs for very long."""

    def run_batch(names: Sequence[str]) -> dict[str, Verdict]:
        with TemporaryDirectory() as folder:
            return ORACLES[target]({name: exports[name] for name in names}, Path(folder))

    names = list(exports)
    batches = [names[i : i + _BATCH] for i in range(0, len(names), _BATCH)]
    # The first batch builds the oracle, before others run in parallel.
    found = run_batch(batches.pop(0)) if batches else {}
    with ThreadPoolExecutor(jobs) as pool:
        for verdicts in pool.map(run_batch, batches):
            found |= verdicts
    return found


def _refusing(evaluation: Evaluation, target: str) -> set[str]:
    """The rules whose errors say that ``target``, or AWS at its hands, refuses the design."""
    return {
        finding.rule
        for finding in evaluation.findings.refused
        if is_rejected_by_tool(finding.refused_by, target, "")
    }


def _lines(outcome: Outcome, seconds: float, *, valid: bool) -> Iterator[str]:
    kind = "without errors" if valid else "of any kind"
    yield (
        f"{outcome.target}: {outcome.exported} designs {kind} exported, "
        f"{len(outcome.refused)} refused"
        + ("" if valid else f", {outcome.foreseen} more as the rules say")
        + f"; {len(outcome.inexpressible)} not expressible; {seconds:.0f} s"
    )
    reasons = Counter(re.sub(r"'[^']*'", "...", reason) for reason in outcome.inexpressible)
    for reason, times in reasons.most_common(20):
        yield f"  not expressible ({times}): {reason}"
    for refused in outcome.refused[:20]:
        yield f"  refused: {refused.design.name}: {refused.message[:600]}"


def main(arguments: Sequence[str] | None = None) -> int:
    """Print what became of the designs; 1 when an export was refused unforeseen."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--count", type=int, default=2000, help="designs a target (2000)")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument(
        "--jobs", type=int, default=os.cpu_count() or 1, help="oracles side by side (all cores)"
    )
    parser.add_argument("--any", action="store_true", help="designs with errors, too")
    parser.add_argument("--keep", type=Path, help="write refused designs to this folder")
    parser.add_argument("targets", nargs="*", metavar="TARGET", default=list(targets()))
    asked = parser.parse_args(arguments)
    refused = 0
    for target in asked.targets:
        start = time.monotonic()
        outcome = check_random_designs(
            target, asked.count, asked.seed, valid=not asked.any, jobs=asked.jobs
        )
        for line in _lines(outcome, time.monotonic() - start, valid=not asked.any):
            sys.stdout.write(f"{line}\n")
        sys.stdout.flush()
        refused += len(outcome.refused)
        if asked.keep:
            _keep(outcome, asked.keep)
    return 1 if refused else 0


def _keep(outcome: Outcome, folder: Path) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    for each in outcome.refused:
        path = folder / f"{outcome.target}-{each.design.name}.yaml"
        path.write_text(write_design(each.design), encoding="utf-8")


if __name__ == "__main__":
    try:
        sys.exit(main())
    except pytest.skip.Exception as missing_program:
        sys.exit(missing_program.msg)
