"""``diagram``: draw a design's architecture as SVG or as an editable draw.io file."""

from __future__ import annotations

from typing import Final

import click

from advisor.cli.common import CommonOptions, cluster_options
from advisor.cli.options import DESIGN
from advisor.cli.output import write_text
from advisor.cli.output_formats import choose_format

_FORMATS: Final = ("svg", "drawio")


@click.command("diagram", short_help="Draw the architecture as SVG or for draw.io.")
@click.argument("design", type=DESIGN)
@click.option(
    "--fail",
    multiple=True,
    metavar="PART",
    help="Show what is lost if this component fails, such as zone:b or nat:a. Repeatable.",
)
@click.option(
    "--format",
    "output_format",
    type=click.Choice(_FORMATS),
    help="Output format (default: based on the FILE extension, or svg).",
)
@click.option("-o", "--output", metavar="FILE", help="Write to FILE (default: stdout).")
@cluster_options("diagram")
def diagram(
    design: str,
    fail: tuple[str, ...],
    output_format: str | None,
    output: str | None,
    common: CommonOptions,
) -> None:
    """Draw the architecture of DESIGN with the monthly cost of each part.

    DESIGN is a saved design, a preset or another tool's file. The diagram shows the VPC, AZs,
    subnets, nodes, load balancers, traffic and single points of failure.

    \b
    Examples:
      k8s-advisor diagram eks-standard -o cluster.svg
      k8s-advisor diagram cluster.yaml -o cluster.drawio
      k8s-advisor diagram ha-kops --fail zone:b -o outage.svg
    """
    from advisor.actions.whatif import simulate_failure
    from advisor.report.architecture import build_architecture, render_diagram

    output_format = choose_format(output_format, output, _FORMATS)
    common.protect_inputs(output, [design])
    cluster = common.load(design)
    failure = simulate_failure(cluster, fail).impact if fail else None
    architecture = build_architecture(cluster.design_evaluation, failure)
    write_text(render_diagram(architecture, output_format), output)
