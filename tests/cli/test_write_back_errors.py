"""An error that the user's file already had does not stop a write-back."""

from __future__ import annotations

import pytest

from advisor import presets
from tests.unit.test_export_refusal_cases import export


@pytest.mark.long
@pytest.mark.parametrize("had_error", [False, True])
def test_only_a_new_error_stops_a_write_back(run, tmp_path, had_error):
    file = tmp_path / "cluster.yaml"
    text = export("kops", presets.load("ha-kops")).text
    if had_error:
        text = text.replace("certManager:\n    enabled: true", "certManager:\n    enabled: false")
    file.write_text(text)
    run("import", str(file), "--name", "shop")
    answer = "nodes.pools[workers].max=30" if had_error else "addons.cert_manager=false"
    assert run("ask", "shop", "--answer", answer, "--no-input").code == 0
    assert "OBS-007" in run("export", "kops", "shop").err
    written = run("export", "kops", "shop", "-o", str(file))
    assert (written.code, file.read_text() != text) == ((0, True) if had_error else (1, False))
