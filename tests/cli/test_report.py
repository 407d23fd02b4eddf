"""``report``: everything that a decision needs, in one file that stands for itself."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from advisor import presets
from advisor.model import paths
from tests.cli.conftest import DESIGN, Run

pytestmark = pytest.mark.slow

SECTIONS = [
    "Summary",
    "Architecture",
    "Findings",
    "Cost",
    "Availability",
    "Recommendations",
    "Decisions",
    "Appendix",
]

WAIVED = f"""{DESIGN}
story: Approved by the platform team.
waivers:
  - rule: CP-009
    reason: The office <b>moves</b> in spring
    who: ops
    until: 2027-03-31
"""


@pytest.mark.long
def test_a_page_that_loads_nothing(run: Run, tmp_path: Path) -> None:
    (tmp_path / "prod.yaml").write_text(WAIVED, encoding="utf-8")
    done = run("report", "prod.yaml", "-o", "prod.html")
    assert done.code == 0, done.err
    page = (tmp_path / "prod.html").read_text(encoding="utf-8")
    assert re.findall(r"<h2>(.*?)</h2>", page) == SECTIONS
    assert not re.search(r"<(script|link|img|iframe|object)|src=|@import|url\(", page)
    assert "The office &lt;b&gt;moves&lt;/b&gt; in spring" in page
    assert "2027-03-31" in page
    assert page.index("Approved by the platform team.") > page.index("<h2>Appendix</h2>")


@pytest.mark.long
def test_markdown_by_the_name_of_the_file(run: Run, tmp_path: Path) -> None:
    done = run("report", "eks-standard", "--against", "dev", "-o", "record.md")
    assert done.code == 0, done.err
    page = (tmp_path / "record.md").read_text(encoding="utf-8")
    found = re.findall(r"^## (.*)$", page, re.MULTILINE)
    assert found == ["Comparison", *SECTIONS]
    assert "```mermaid\nflowchart TB\n" in page
    assert "| Control plane type (irreversible) | Amazon EKS | " in page
    assert re.search(r"\| Control plane type \| Self-managed \| .* \| \+\$\d+/month", page)
    assert "| NAT gateways | No internet egress | " in page
    bill = page.split("### Cost line items")[1].split("Price sources:")[0]
    rows = [row for row in bill.splitlines() if " x " in row]
    assert rows
    for row in rows:
        assert re.search(r"(list|derived|spot average|unverified|assumed), (\d{4}|undated)", row), (
            row
        )


@pytest.mark.long
def test_the_summary_describes_the_design_and_not_the_preset_it_came_from(run: Run) -> None:
    preset = presets.load("ha-kops")
    changes = {"name": "prod-ext", "provisioner.tool": "kubeadm", "etcd.topology": "dedicated"}
    design = paths.replace(preset, changes | {"etcd.members": 5, "etcd.backup.enabled": False})
    Path("prod-ext.yaml").write_text(design.model_dump_json(exclude_unset=True), encoding="utf-8")
    page = run("report", "prod-ext.yaml", "--format", "markdown").out
    summary = page.split("## Architecture")[0]
    assert summary.startswith("# prod-ext\n")
    assert "with kubeadm" in summary
    assert "external etcd (5 members, no backups)" in summary
    assert preset.title not in page
    assert preset.story[:40] not in page


@pytest.mark.slow
def test_one_page_compares_three_designs(run: Run) -> None:
    assert run("compare", "eks-standard", "ha-kops", "dev", "-o", "all.html").code == 0
    page = Path("all.html").read_text(encoding="utf-8")
    assert "<title>Comparison of eks-standard, ha-kops and dev</title>" in page


@pytest.mark.long
def test_a_record_against_another_design_describes_its_own_even_if_it_loses(run: Run) -> None:
    page = run("report", "ha-kops", "--against", "eks-standard").out
    assert "<h1>ha-kops compared with eks-standard</h1>" in page
    assert "followed by the decision record of ha-kops" in page
