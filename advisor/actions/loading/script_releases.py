"""Turn the charts that an exported folder installs by script into Helm releases."""

from __future__ import annotations

from dataclasses import replace
from itertools import pairwise

from advisor.actions.loading.object_sources import Evidence, ObjectSource
from advisor.errors import DocumentError
from advisor.formats.aws.resource_types import POD_IDENTITY_ASSOCIATION
from advisor.formats.input_files import InputFile
from advisor.formats.objects.documents import parse_embedded_yaml
from advisor.formats.objects.fields import UNKNOWN, as_known_text, as_mapping, get_mapping
from advisor.formats.objects.gitops import build_release
from advisor.formats.objects.inventory import ChartRelease, Inventory
from advisor.inputs.install_script import InstallScript, ScriptChart
from advisor.model.values.position import Position


def build_script_source(script: InstallScript) -> ObjectSource:
    """Return the releases of a script, and the Pod Identity associations that it creates."""
    releases = tuple(_build_script_release(chart, script.name) for chart in script.charts)
    inventory = Inventory(releases=releases, associated_accounts=_list_accounts(script.stack))
    values = (file.name for chart in script.charts for file in chart.values if file)
    return ObjectSource(script.name, Evidence.FOLDER, inventory, (script.name, *values))


def _build_script_release(chart: ScriptChart, script: str) -> ChartRelease:
    options = dict(pairwise(chart.options))
    fields = (chart.chart, options.get("--version"), chart.namespace, options.get("--repo"))
    layers = [file.text if file else UNKNOWN for file in chart.values]
    if any(option.startswith(("--set", "--values", "-f")) for option in chart.options):
        layers.append(UNKNOWN)
    position = Position(next((file.name for file in chart.values if file), script))
    return replace(build_release(position, fields, layers, chart.release), is_exported=True)


def _list_accounts(stack: InputFile | None) -> tuple[str, ...]:
    if stack is None or POD_IDENTITY_ASSOCIATION not in stack.text:
        return ()
    try:
        template = as_mapping(parse_embedded_yaml(stack.text))
    except DocumentError:
        return ()  # the credentials of the releases stay unknown
    resources = map(as_mapping, get_mapping(template, "Resources").values())
    return tuple(
        as_known_text(get_mapping(resource, "Properties").get("ServiceAccount"))
        for resource in resources
        if resource.get("Type") == POD_IDENTITY_ASSOCIATION
    )
