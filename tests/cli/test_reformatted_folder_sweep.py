"""After any edit of its design, a reformatted folder exports, and says which nodes it replaces."""

import random
import shutil
from pathlib import Path

import pytest
from pydantic import ValidationError

from advisor.catalog import bundled
from advisor.errors import AdvisorError
from advisor.formats import writing
from advisor.formats.input_files import DESIGN_FILE
from advisor.model import paths
from advisor.model.documents.document import read_design, write_design
from tests.support import tool_verdicts
from tests.support.field_edits import build_cluster, compare_files
from tests.support.formatters import reformat_folder
from tests.support.schema_edits import FILLED, group_edits_by_kind

pytestmark = pytest.mark.long

PRESETS = {
    "kops": "ha-kops",
    "eksctl": "eks-standard",
    "cloudformation": "eks-standard",
    "terraform": "eks-standard",
}
SAMPLE_SIZE = 2
FIRST, FOLDER = Path("first"), Path("infra")


def read_files(folder):
    files = (path for path in folder.iterdir() if path.suffix in (".yaml", ".tf"))
    return {path.name: path.read_text() for path in files if path.name != DESIGN_FILE}


def iter_edited_designs(design, target):
    """The targets share the kinds. Each takes all those of the node groups."""
    shuffle = random.Random(target).shuffle
    known = sorted({k for p in PRESETS for k in group_edits_by_kind(build_design(p))})
    own = known[list(PRESETS).index(target) :: len(PRESETS)]
    kinds = list(group_edits_by_kind(design).items())
    shuffle(kinds)
    for kind, edits in kinds:
        if kind not in own and not kind.startswith("nodes"):
            continue
        shuffle(edits)
        for path, value in edits:
            try:
                edited = paths.replace(design, {path: value})
                writing.export(target, edited, bundled())
            except (AdvisorError, ValidationError):
                continue  # there is no such design, or the target cannot create it
            if edited != design:
                yield f"{kind}, {path}={value}"[:160], edited
                break


def build_design(target):
    return build_cluster(PRESETS[target], target, FILLED)


def find_faults(done, target):
    said = " ".join(done.err.split())
    if done.code or any(word in said for word in ("Edited manually", "If you had edits")):
        yield f"exit code {done.code}: {said[:400]}"
    if "needs a new cluster" in said:
        return
    settings = compare_files(read_files(FIRST), read_files(FOLDER))
    workers = (tool_verdicts.NEW_GROUP.get(target), tool_verdicts.NEW_WORKERS.get(target))
    causes = tool_verdicts.select_settings(settings, *workers, tool_verdicts.DRIFT)
    if causes and "are replaced or removed" not in said:
        yield f"{causes} replaces workers unannounced"
    causes = tool_verdicts.select_settings(settings, tool_verdicts.NEW_CONTROL_PLANE.get(target))
    if causes and ("Effects:" not in said or "no nodes are replaced" in said):
        yield f"{causes} replaces instances unannounced"


@pytest.mark.parametrize("target", PRESETS)
def test_each_kind_of_edit_is_exported_and_announced(run, target, request):
    Path("design.yaml").write_text(write_design(build_design(target)))
    done = run("export", target, "design.yaml", "-o", f"{FIRST}/")
    assert done.code == 0, done.err
    design = read_design((FIRST / DESIGN_FILE).read_text(), DESIGN_FILE)
    faults, checked = [], 0
    for name, edited in iter_edited_designs(design, target):
        shutil.rmtree(FOLDER, ignore_errors=True)
        shutil.copytree(FIRST, FOLDER)
        (FOLDER / DESIGN_FILE).write_text(write_design(edited))
        reformat_folder(FOLDER)
        done = run("export", target, f"{FOLDER}/", "-o", f"{FOLDER}/", "--force")
        faults += [f"{name}: {fault}" for fault in find_faults(done, target)]
        checked += 1
        if checked == SAMPLE_SIZE and not request.config.getoption("exhaustive"):
            break
    request.node.user_properties.append(("edits", checked))
    assert checked >= SAMPLE_SIZE
    assert not faults, "\n".join(faults)
