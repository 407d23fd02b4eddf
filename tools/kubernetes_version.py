"""List what the bundled data lacks for a Kubernetes minor version.

    python -m tools.kubernetes_version 1.38

The numbers are the steps of "Add a Kubernetes version" in data/README.md. The exit code is 1 while
anything is listed. The command reads only this checkout, and changes nothing.
"""

from __future__ import annotations

import argparse
import json
import re
import sys
from collections.abc import Iterator
from datetime import date
from pathlib import Path
from typing import Any, Final

from advisor import presets
from advisor.catalog import bundled
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.vocabulary import Tool
from advisor.plan.kubernetes_version import choose_kubernetes_version
from advisor.versions import parse_major_minor

DATA: Final = Path(__file__).resolve().parents[1] / "data"
_CHART_RANGE: Final = re.compile(r'kubernetes: \["[\d.]+", "([\d.]+)"\]')
_LIMITS_BY_VERSION: Final = ("kubernetes.latest_patch", "karpenter.minimum")


def list_missing_data(version: str, data: Path = DATA) -> list[tuple[int, str]]:
    """Return the open items for ``version``, each with the number of its step."""
    steps = (_check_calendar, _check_limits, _check_removals, _check_addons, _check_kops)
    return [
        (number, item) for number, step in enumerate(steps, 1) for item in step(version, data)
    ] + [(len(steps) + 1, item) for item in _check_presets(version)]


def _check_calendar(version: str, data: Path) -> Iterator[str]:
    for component in ("kubernetes", "eks"):
        if not _is_in_calendar(component, version, data):
            yield f"support_calendar.json: add the {component} row"


def _check_limits(version: str, data: Path) -> Iterator[str]:
    rows = _read_json(data, "limits")["rows"]
    for key in _LIMITS_BY_VERSION:
        if not any(row["key"] == key and row.get("version") == version for row in rows):
            yield f"limits.json: add {key}"
    key = "cluster_api.kubernetes_tested_max"
    if _is_older(next(row["value"] for row in rows if row["key"] == key), version):
        yield f"limits.json: raise {key}"


def _check_removals(version: str, data: Path) -> Iterator[str]:
    if not any(row["to"] == version for row in _read_json(data, "upgrade_breaks")["rows"]):
        yield "upgrade_breaks.json: add the breaking changes"
    source = _read_json(data, "removed_options")["sources"]["kubernetes"]["text"]
    if _is_older(re.findall(r"v(1\.\d+)", source)[-1], version):
        yield "removed_options.json: rebuild with tools/build_removed_options.py"


def _check_addons(version: str, data: Path) -> Iterator[str]:
    rows = _read_json(data, "addon_versions")["rows"]
    covered = {row["addon"] for row in rows if row["kubernetes"] == version}
    if addons := sorted({row["addon"] for row in rows} - covered):
        yield f"addon_versions.json: add {', '.join(addons)}"
    if not any(version in row["default"] for row in _read_json(data, "addon_schemas")["rows"]):
        yield "addon_schemas.json: rebuild with tools/build_addon_schemas.py"
    for path in sorted((data / "addons").rglob("*.yaml")):
        maximums = _CHART_RANGE.findall(path.read_text("utf-8"))
        if maximums and _is_older(newest := max(maximums, key=parse_major_minor), version):
            yield f"{path.relative_to(data).as_posix()}: releases end at {newest}"


def _check_kops(version: str, data: Path) -> Iterator[str]:
    if not _is_in_calendar("kops", version, data):
        yield "support_calendar.json: add the kops row"
    if not any(row["kops"] == version for row in _read_json(data, "kops_releases")["rows"]):
        yield "kops_releases.json: add the release"
    rows = [row for row in _read_json(data, "limits")["rows"] if row["key"].startswith("kops.")]
    newest = max((row["version"] for row in rows if "version" in row), key=parse_major_minor)
    major, minor = parse_major_minor(version)
    earlier = {f"{major}.{minor - 1}", newest}
    keys = {row["key"] for row in rows if row.get("version") in earlier}
    if missing := sorted(keys - {row["key"] for row in rows if row.get("version") == version}):
        yield f"limits.json: add {', '.join(missing)}"


def _check_presets(version: str) -> Iterator[str]:
    """Ask for new presets once their charts allow it, because ``propose`` starts from them."""
    catalog = bundled()
    eks_version = choose_kubernetes_version(presets.load("eks-standard"), catalog, date.max)
    if _is_older(eks_version, version):
        return
    for key in ("kubernetes.recommended", "kops.default_release"):
        if _is_older(catalog.limit(key).text, version):
            yield f"limits.json: raise {key}"
    if not catalog.limits.find("kubeadm.reviewed_patch", version):
        yield "limits.json: add kubeadm.reviewed_patch"
    for name in presets.names():
        is_historical = name[0].isdigit()
        if not is_historical and (fields := _list_older_fields(presets.load(name), version)):
            yield f"advisor/presets/{name}.yaml: raise {', '.join(fields)}"


def _list_older_fields(preset: Design, version: str) -> list[str]:
    """Return the version fields of a preset that are too old for Kubernetes ``version``."""
    needed = {"kubernetes.version": version, "autoscaling.cluster_autoscaler.version": version}
    if preset.provisioner.tool == Tool.KOPS:
        needed["provisioner.version"] = version
    if karpenter := bundled().limits.find("karpenter.minimum", version):
        needed["autoscaling.karpenter.version"] = karpenter.text
    stated = {path: paths.get(preset, path) for path in needed}
    return [path for path, value in stated.items() if value and _is_older(value, needed[path])]


def _is_in_calendar(component: str, version: str, data: Path) -> bool:
    rows = _read_json(data, "support_calendar")["releases"]
    return [component, version] in (row[:2] for row in rows)


def _is_older(version: str, other: str) -> bool:
    return parse_major_minor(version) < parse_major_minor(other)


def _read_json(data: Path, name: str) -> Any:
    return json.loads((data / f"{name}.json").read_text("utf-8"))


def main(arguments: list[str] | None = None) -> int:
    """Print the open items, and return 1 if there are any."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("version", help="a minor version, such as 1.38")
    version = parser.parse_args(arguments).version
    if not re.fullmatch(r"1\.[1-9][0-9]", version):
        parser.error(f"expected a minor version such as 1.38, not {version!r}")
    items = list_missing_data(version)
    for step, item in items:
        print(f"{step}. {item}")
    print(f"Open items for Kubernetes {version}: {len(items)}")
    return 1 if items else 0


if __name__ == "__main__":
    sys.exit(main())
