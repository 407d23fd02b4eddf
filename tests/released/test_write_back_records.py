"""Imports of commit b5f59860, with the write-back records that it kept in the data folder.

For each format, that release imported ``shared_cluster`` with the groups "web" and "batch". The
file's maximum of "batch" was then set to 15, and the design's maximum of "web" written back as 12.
"""

import shutil
from hashlib import sha256
from pathlib import Path

import pytest

from tests.cli.test_write_back import MAX, change
from tests.support.shared_cluster import SYNTAXES


@pytest.mark.slow
@pytest.mark.parametrize("tool", SYNTAXES)
def test_a_record_is_used_once(run, home, tool):
    shutil.unpack_archive(Path(__file__).parent / "write_back" / "b5f59860.zip")
    syntax, design = SYNTAXES[tool], Path(tool, "shop.design.yaml").resolve()
    record = home / "written" / f"write-back-{sha256(bytes(design)).hexdigest()[:24]}.json"
    record.parent.mkdir()
    shutil.move(f"{tool}/record.json", record)
    file = Path(tool, "infra", syntax.file)
    text = file.read_text()
    assert [syntax.get(text, group, "max") for group in ("web", "batch")] == [12, 15]
    for size in (6, 9):
        change({MAX: size}, str(design))
        assert run("export", tool, str(design), "-o", str(file), "--force").code == 0
        assert file.read_text() == syntax.set(text, "web", "max", size)
        assert "max: 15" in design.read_text()
        assert not record.exists()
