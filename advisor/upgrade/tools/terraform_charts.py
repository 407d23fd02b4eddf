"""Upgrade the ``helm_release`` resources of a Terraform root module."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from advisor.formats.terraform.editing.hcl_edits import TextEdit
from advisor.formats.terraform.editing.version_inventory import Chart
from advisor.formats.terraform.editing.version_pins import Configuration
from advisor.upgrade.charts import (
    choose_autoscaler_tag,
    choose_karpenter_version,
    describe_karpenter,
    find_chart_release,
    plan_chart_versions,
)
from advisor.upgrade.inventory import Component, ComponentKind, describe_chart_upgrade
from advisor.upgrade.tools.base import Deployment
from advisor.upgrade.version_path import UpgradeHop
from advisor.versions import next_minor_version, parse_major_minor

_KARPENTER_CHARTS: Final = ("karpenter", "karpenter-crd")
_AUTOSCALER: Final = "cluster-autoscaler"


class HelmReleases:
    """The charts of a root module, with the version that each step gives them."""

    def __init__(
        self, deployment: Deployment, config: Configuration, charts: Sequence[Chart]
    ) -> None:
        self._deployment, self._config = deployment, config
        self._versions = {each.address: self._plan_versions(each) for each in charts}

    def _plan_versions(self, chart: Chart) -> dict[str, str] | None:
        deployment, config = self._deployment, self._config
        pins = [chart.version]
        if chart.name == _AUTOSCALER:  # each of its images supports one Kubernetes version
            has_image = choose_autoscaler_tag(deployment.end, deployment.catalog)
            pins.append(chart.image_tag if has_image else None)
        elif chart.image_tag:
            return None  # a newer chart may pass flags that the fixed image does not have
        if not all(pin and config.is_editable(pin) for pin in pins):
            return None
        return plan_chart_versions(
            chart.name, chart.repository, chart.installed, deployment.start, deployment.end
        )

    def describe(self, chart: Chart, upgraded: Chart) -> Iterator[Component]:
        """Describe a chart, given how it looks after the last step."""
        end, catalog = self._deployment.end, self._deployment.catalog
        name, installed = chart.name, chart.installed
        karpenter = choose_karpenter_version(installed, end, catalog)
        if name in _KARPENTER_CHARTS and installed and upgraded.installed == karpenter:
            yield from describe_karpenter(name, installed, karpenter)
        elif self._versions[chart.address] is not None:
            how = f"The steps raise it to {upgraded.installed}."
            if name == _AUTOSCALER:
                how = "Each step sets the image for its Kubernetes version."
            elif upgraded.installed == installed:
                how = "It needs no change."
            yield Component(ComponentKind.CHART, name, how, installed)
        else:
            how = describe_chart_upgrade(name, end, catalog)
            release = find_chart_release(name, chart.repository, end)
            if release and name not in (_AUTOSCALER, *_KARPENTER_CHARTS):
                how = (
                    f"Chart {release} supports Kubernetes {end}. Follow the chart's upgrade notes "
                    "for its values, CRDs and intermediate releases."
                )
            yield Component(ComponentKind.CHART, name, how, installed, manual=True)

    def build_edits(
        self, config: Configuration, charts: Sequence[Chart], hop: UpgradeHop
    ) -> Iterator[TextEdit | None]:
        """Yield the edits of one step."""
        catalog = self._deployment.catalog
        # Terraform upgrades the cluster before its charts, so Karpenter is raised one step early.
        ahead = min(next_minor_version(hop.end), self._deployment.end, key=parse_major_minor)
        for chart in charts:
            wanted = (self._versions.get(chart.address) or {}).get(hop.end)
            if chart.name in _KARPENTER_CHARTS:
                wanted = choose_karpenter_version(chart.installed, ahead, catalog)
            if wanted and chart.version and wanted != chart.installed:
                yield config.replace_literal(chart.version, wanted)
            if wanted and chart.name == _AUTOSCALER and chart.image_tag:
                yield config.replace_literal(
                    chart.image_tag, choose_autoscaler_tag(hop.end, catalog)
                )
