"""Our verdict on kops manifests against that of the code of kops 1.36.2, or else 1.37.0.

The examples of the checks, and mutants of good manifests. KOPS_MUTANTS sets the number of mutants,
and KOPS_MUTANTS_SEED draws others. Needs Go and, for the first build, the module proxy.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any, Final

import pytest

from advisor.catalog import bundled
from advisor.formats.importing.file_checks import CheckOutcome
from advisor.formats.kops.checks import validate_manifests
from advisor.formats.kops.checks.catalogue import ENTRIES
from tests.support.go_oracles import build_oracle, locate_kops_source, select_kops_release
from tests.support.kops_check_cases import CASES
from tests.support.kops_clusters import BASES, Manifests
from tests.support.kops_mutants import mutants, text
from tests.support.sample_sizes import sample_size

CATALOG = bundled()
COUNT = sample_size("KOPS_MUTANTS", default=20, full=60)
SEED = int(os.environ.get("KOPS_MUTANTS_SEED", "36"))
SIDE_BY_SIDE: Final = min(4, os.cpu_count() or 1)

pytestmark = [
    pytest.mark.conformance,
    pytest.mark.long,
    pytest.mark.needs("go"),
]

SURROUNDINGS: Final = re.compile(
    "hosted zone|could not find Image|NoSuchEntity|operation error S3|gs://|not cluster readable"
    "|cannot determine hash(?!.*/runc)|no such host|ciliumpassword"
    "|GCS client|parsing secret from|S3_ENDPOINT"
    "|must configure at least one InstanceGroup"
)
"""Refusals that come of the mock of AWS, of a network that is not there, or of groups that may
stand in other files: ``check`` asks for them, and refuses nothing."""

NOT_OF_THE_MOCK: Final[Mapping[int, str]] = {
    10: "the number 1.36 is text again once it is written",
    99: "a field of kops 1.37",
    142: "a field of kops 1.37",
    261: "the mock has no bucket to look into",
    338: "the mock has no parameter store",
    359: "the types of the mock are not those of AWS",
}
"""Checks whose example the oracle cannot be asked about, and why."""

NEWEST_KUBERNETES: Final = {
    "1.36": {"last-accepted": "1.37.1", "first-refused": "1.37.2"},
    "1.37": {"last-accepted": "1.37.9", "first-refused": "1.38.0"},
}
"""The Kubernetes versions on both sides of the limit of each kops release."""

Verdicts = Mapping[str, Mapping[str, Any]]


@pytest.fixture(scope="session")
def manifests() -> dict[str, Manifests]:
    """All that are checked, by name."""
    made = {f"{i:05}-{base}": found for i, (base, found) in enumerate(mutants(SEED, COUNT))}
    return made | examples()


def examples() -> dict[str, Manifests]:
    """The manifests that mutants are made of, and the examples of each check."""
    made = {base: make() for base, make in BASES.items()}
    for check in ENTRIES.by_number.values():
        case = CASES.get(check.number)
        if case is None or check.number in NOT_OF_THE_MOCK or check.kind is CheckOutcome.LATE:
            continue
        made[check.id] = case.manifests(case.edits)
        if case.quiet:
            made[f"{check.id}-quiet"] = case.manifests(case.quiet)
    for name, version in NEWEST_KUBERNETES[select_kops_release()].items():
        made[name] = CASES[32].manifests({"kubernetesVersion": version})
    return made


@pytest.fixture(scope="session")
def verdicts(manifests: dict[str, Manifests], tmp_path_factory: pytest.TempPathFactory) -> Verdicts:
    """Return the verdict of kops on each manifest."""
    folder = tmp_path_factory.mktemp("kops-checks")
    oracle = build_oracle(f"kops-{select_kops_release()}")
    module = str(locate_kops_source(select_kops_release()))
    texts = {name: text(documents) for name, documents in manifests.items()}
    names_by_text = {written: name for name, written in texts.items()}  # checks share examples
    names = list(names_by_text.values())
    shares = [names[i::SIDE_BY_SIDE] for i in range(SIDE_BY_SIDE)]
    folders = []
    for i, share in enumerate(shares):
        folders.append(folder / f"share-{i}")
        folders[i].mkdir()
        for name in share:
            (folders[i] / f"{name}.yaml").write_text(texts[name], encoding="utf-8")
    found: dict[str, Mapping[str, Any]] = {}
    with ThreadPoolExecutor(SIDE_BY_SIDE) as pool:
        for lines in pool.map(partial(_run_oracle, oracle, module), folders):
            found |= {line["file"].removesuffix(".yaml"): line for line in lines}
    return {name: found[names_by_text[written]] for name, written in texts.items()}


def _run_oracle(oracle: Path, module: str, given: Path) -> list[dict[str, Any]]:
    output = given.with_suffix(".jsonl")
    environment = os.environ | {
        "KOPS_MODULE": module,
        "KOPS_ORACLE_INPUT": str(given),
        "KOPS_ORACLE_OUTPUT": str(output),
    }
    command = [str(oracle), "-test.run", "TestOracle", "-test.timeout", "2h"]
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout[-2000:]
    return [json.loads(line) for line in output.read_text("utf-8").splitlines()]


def refusals(manifests: Manifests) -> list[str]:
    return [
        f"{each.check} {each.message}"
        for each in validate_manifests(manifests, CATALOG, select_kops_release())
        if each.refused
    ]


def test_our_verdict_is_that_of_kops(manifests: dict[str, Manifests], verdicts: Verdicts) -> None:
    differing = []
    for name, verdict in verdicts.items():
        message = verdict.get("message", "")
        if SURROUNDINGS.search(message):
            continue
        ours = refusals(manifests[name])
        if bool(ours) != (verdict["verdict"] != "accept"):
            differing.append(f"{name}: kops: {verdict['verdict']} {message}; ours: {ours}")
    assert differing == []


@pytest.mark.parametrize("name", ["last-accepted", "first-refused"])
def test_kops_refuses_the_next_minor_version_from_its_own_patch_on(
    name: str, verdicts: Verdicts
) -> None:
    refused = "kops upgrade is required" in verdicts[name].get("message", "")
    assert refused == (name == "first-refused")
