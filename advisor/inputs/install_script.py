"""Read the script that installs the add-ons of an exported folder, and its Helm values."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Final, NamedTuple

from advisor.errors import AdvisorError
from advisor.formats.input_files import InputFile, Role
from advisor.inputs.access import DiskAccess

_OWN_FUNCTION: Final = "\nrender_values() {"
"""Only the script of an export defines it, so that no other script is interpreted."""
_INSTALL_COMMAND: Final = re.compile(
    r"^ +(?:install_chart|take_over_chart|apply_chart) ([a-z0-9][\w-]*) +(\S+) +(\S+)(.*)",
    re.MULTILINE,
)
_DEPLOY_COMMAND: Final = re.compile(r"^ +deploy_stack \S+ +(aws/addons\.yaml)", re.MULTILINE)
_WITHOUT_VALUES: Final = re.compile(r"^WITHOUT_VALUES=(.*)", re.MULTILINE)
_AUTOSCALER: Final = "cluster-autoscaler"
_SCALES_CLUSTER_API: Final = re.compile(r"^[^#\n]*\bcloudProvider\W+clusterapi\b", re.MULTILINE)


class ScriptChart(NamedTuple):
    """A chart that ``addons/install.sh`` installs."""

    release: str
    namespace: str
    chart: str
    options: tuple[str, ...]
    """The other arguments of Helm, such as ``--version``."""
    values: tuple[InputFile | None, ...]
    """Later files override earlier ones. None stands for a file that cannot be read."""


class InstallScript(NamedTuple):
    """What ``addons/install.sh`` installs."""

    name: str
    charts: tuple[ScriptChart, ...]
    stack: InputFile | None
    """The CloudFormation template that it deploys for the add-ons."""

    def cache_key(self) -> tuple[str | bytes, ...]:
        """Return everything about the script that can affect a result."""
        files = (self.stack, *(file for chart in self.charts for file in chart.values))
        return (repr(self), *(file.data for file in files if file))


def read_install_script(folder: Path, access: DiskAccess) -> InstallScript | None:
    """Return the script in ``folder``; None unless it is an export's and installs a chart."""
    script = _read_if_possible(folder / "addons" / "install.sh", access)
    if script is None or _OWN_FUNCTION not in script.text:
        return None
    text = re.sub(r"\\\r?\n", "", script.text)
    without_values = re.findall(r"[\w-]+", " ".join(_WITHOUT_VALUES.findall(text)))
    charts = []
    for release, namespace, chart, options in _INSTALL_COMMAND.findall(text):
        paths = _iter_values_files(folder, release, release not in without_values, access)
        values = tuple(_read_if_possible(path, access) for path in paths)
        charts.append(ScriptChart(release, namespace, chart, tuple(options.split()), values))
    charts += _list_management_cluster_charts(folder, charts, access)
    deployed = _DEPLOY_COMMAND.search(text)
    stack = _read_if_possible(folder / deployed[1], access) if deployed else None
    return InstallScript(script.name, tuple(charts), stack) if charts else None


def _list_management_cluster_charts(
    folder: Path, installed: Sequence[ScriptChart], access: DiskAccess
) -> list[ScriptChart]:
    """An export for Cluster API installs its autoscaler with a command in the README."""
    if any(chart.release == _AUTOSCALER for chart in installed):
        return []
    paths = _iter_values_files(folder, _AUTOSCALER, True, access)
    values = tuple(_read_if_possible(path, access) for path in paths)
    if values[0] is None or not _SCALES_CLUSTER_API.search(values[0].text):
        return []
    return [ScriptChart(_AUTOSCALER, "default", _AUTOSCALER, (), values)]


def _iter_values_files(
    folder: Path, release: str, has_values: bool, access: DiskAccess
) -> Iterator[Path]:
    if has_values:
        yield folder / "addons" / "values" / f"{release}.yaml"
    overrides = folder / "addons" / "overrides" / f"{release}.yaml"
    if not access.allows(overrides) or access.is_file(overrides):
        yield overrides


def _read_if_possible(path: Path, access: DiskAccess) -> InputFile | None:
    try:
        return access.read(path, Role.INCLUDED) if access.is_file(path) else None
    except AdvisorError:
        return None
