"""Regenerate the pictures in docs/: the wizard, its animation, the diagram and the report.

    python -m tools.screenshot [NAME...]

Requires rsvg-convert (Debian: librsvg2-bin, conda-forge: librsvg) and a monospaced font with all of
the wizard's symbols, such as DejaVu Sans Mono. If pngquant is installed, it reduces the files to
about a third of their size. The picture of the report requires Chromium.
"""

from __future__ import annotations

import argparse
import asyncio
import contextlib
import io
import os
import re
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path

from advisor import api
from advisor.catalog import bundled
from advisor.inputs import InputOptions
from advisor.report.architecture import build_architecture, render_diagram
from advisor.report.record import RecordContext, build_decision_record, html
from advisor.tui import WizardContext
from advisor.tui.application.app import AdvisorApp
from advisor.tui.application.startup import prepare_wizard
from advisor.tui.rendering.theme import DARK
from advisor.tui.screens.design import DesignScreen
from tools.wizard_screen import wait_until_idle

DOCS = Path(__file__).resolve().parents[1] / "docs"
TODAY = bundled().as_of
FONT = "DejaVu Sans Mono"
PIXELS_PER_COLUMN = 12
_TIMEOUT_SECONDS = 120
_CHROMIUM_OPTIONS = (
    "--headless",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--host-resolver-rules=MAP * ~NOTFOUND",
    "--hide-scrollbars",
    "--window-size=1040,1800",
)


@dataclass(frozen=True)
class ScreenshotSpec:
    """A screenshot of the wizard: the question to open, and the keys to press there."""

    design: str | None
    """None for the questions of a new design."""
    question: str = ""
    """The ID of a decision."""
    keys: tuple[str, ...] = ()
    size: tuple[int, int] = (120, 38)
    text: str = ""
    """The content of the file ``design``, for an existing cluster."""
    theme: str = DARK.name


# Terraform applies the first fix to a running cluster. eksctl never changes its NAT gateways.
_TERRAFORM = """\
provider "aws" {
  region = "eu-west-1"
}

module "vpc" {
  source  = "terraform-aws-modules/vpc/aws"
  version = "~> 6.0"

  cidr               = "10.0.0.0/16"
  azs                = ["eu-west-1a", "eu-west-1b", "eu-west-1c"]
  private_subnets    = ["10.0.32.0/19", "10.0.64.0/19", "10.0.96.0/19"]
  public_subnets     = ["10.0.0.0/24", "10.0.1.0/24", "10.0.2.0/24"]
  public_subnet_tags = { "kubernetes.io/role/elb" = "1" }

  # Egress
  enable_nat_gateway     = true
  single_nat_gateway     = true
  one_nat_gateway_per_az = false
}

resource "aws_eks_cluster" "main" {
  name     = "orders"
  version  = "1.35"
  role_arn = "arn:aws:iam::111122223333:role/cluster"
  vpc_config {
    subnet_ids = module.vpc.private_subnets
  }
}

resource "aws_eks_node_group" "api" {
  cluster_name    = aws_eks_cluster.main.name
  node_group_name = "api"
  node_role_arn   = "arn:aws:iam::111122223333:role/node"
  subnet_ids      = module.vpc.private_subnets
  ami_type        = "AL2023_x86_64_STANDARD"
  instance_types  = ["m5.2xlarge"]
  scaling_config {
    min_size     = 3
    desired_size = 6
    max_size     = 9
  }
}
"""


SCREENSHOTS = {
    "wizard": ScreenshotSpec("ha-kops", "control-plane-count", ("up",)),
    "problems": ScreenshotSpec("main.tf", keys=("p",), size=(120, 40), text=_TERRAFORM),
    "new-design": ScreenshotSpec(None, keys=("enter", *"60", "enter", *"1500"), size=(120, 40)),
}

_ANIMATION_START = ScreenshotSpec(None, size=(120, 38))
_ANIMATION_PIXELS_PER_COLUMN = 10
ANIMATION: tuple[tuple[tuple[str, ...], float], ...] = (
    ((), 2.5),
    (("enter", *"200"), 3),
    (("enter",) * 5, 3.5),
    (("up",), 3),
    (("down", "z"), 3),
    (("escape", "enter"), 3),
    (("down",), 3),
    (("4",), 4),
)
"""The keys that lead to each frame, and the seconds for which it is shown."""

_TEXT = re.compile(r'x="([\d.]+)"( y="[\d.]+") textLength="([\d.]+)"([^>]*>)((?:&#160;)+)([^<]*)')


def _without_leading_blanks(match: re.Match[str]) -> str:
    """Replace leading spaces in SVG text with an offset, since some renderers drop them."""
    left, y, width, rest, blanks, text = match.groups()
    count = blanks.count("&#160;")
    cells = count + len(re.sub(r"&#?\w+;", "x", text))
    shift = float(width) * count / cells
    moved = f'x="{float(left) + shift:g}"{y} textLength="{float(width) - shift:g}"'
    return f"{moved}{rest}{text}"


def build_wizard_options(folder: Path, design: str | None) -> WizardContext:
    """Build the wizard's startup options with no saved designs and a fixed date."""
    os.environ.update(TERM="xterm-256color", COLORTERM="truecolor")  # the themes follow these
    context = api.Context.create(at=TODAY, home=folder / "home")
    return replace(
        prepare_wizard(context, design, InputOptions()), theme=DARK.name, bucket_suffix="5e1f07ab"
    )


async def capture_svg(picture: ScreenshotSpec, folder: Path) -> str:
    """Run the wizard and return its screen as SVG."""
    (svg,) = await capture_frames(picture, folder, [picture.keys])
    return svg


async def capture_frames(
    picture: ScreenshotSpec, folder: Path, steps: Iterable[Sequence[str]]
) -> list[str]:
    """Run the wizard, and return its screen as SVG after the keys of each step."""
    if picture.design and picture.text:
        (folder / picture.design).write_text(picture.text, encoding="utf-8")
    app = AdvisorApp(replace(build_wizard_options(folder, picture.design), theme=picture.theme))
    frames = []
    async with app.run_test(size=picture.size) as pilot:
        await wait_until_idle(pilot)
        if picture.question:
            assert isinstance(app.screen, DesignScreen)
            app.screen.open_question(picture.question)
        for keys in steps:
            await wait_until_idle(pilot)
            for key in keys:
                await pilot.press(key)
                await wait_until_idle(pilot)
            frames.append(adapt_svg(app.export_screenshot(title="k8s-advisor")))
        app.exit()
    return frames


def adapt_svg(svg: str) -> str:
    """Return a screenshot of Textual in a form that rsvg-convert renders on the terminal's grid."""
    # The SVG refers to a web font. A local monospaced font renders the same grid.
    svg = re.sub(r"@font-face \{.*?\}", "", svg, flags=re.DOTALL).replace("Fira Code", FONT)
    # rsvg-convert ignores textLength, so a character must be exactly as wide as a cell.
    svg = svg.replace("font-size: 20px", "font-size: 20.264px; text-rendering: geometricPrecision")
    return _TEXT.sub(_without_leading_blanks, svg)


def capture_screenshot(picture: ScreenshotSpec, target: Path) -> None:
    """Capture a screenshot and write it to ``target`` as PNG."""
    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
        svg = asyncio.run(capture_svg(picture, Path(folder)))
    target.write_bytes(_render_png(svg, picture.size[0] * PIXELS_PER_COLUMN))
    _reduce_png(target)


def capture_animation(target: Path) -> None:
    """Capture a short walk through the wizard and write it to ``target`` as GIF."""
    from PIL import Image  # a development dependency, which the other pictures do without

    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
        steps = [keys for keys, _ in ANIMATION]
        svgs = asyncio.run(capture_frames(_ANIMATION_START, Path(folder), steps))
    width = _ANIMATION_START.size[0] * _ANIMATION_PIXELS_PER_COLUMN
    frames = []
    for svg in svgs:
        window = Image.open(io.BytesIO(_render_png(svg, width))).convert("RGB")
        frames.append(window.quantize(128, Image.Quantize.FASTOCTREE, dither=Image.Dither.NONE))
    milliseconds = [round(seconds * 1000) for _, seconds in ANIMATION]
    frames[0].save(target, save_all=True, append_images=frames[1:], duration=milliseconds, loop=0)


def _render_png(svg: str, width: int) -> bytes:
    command = ["rsvg-convert", "--width", str(width)]
    return subprocess.run(command, input=svg.encode(), stdout=subprocess.PIPE, check=True).stdout


def write_diagram(target: Path) -> None:
    """Write the architecture diagram of a preset to ``target``."""
    cluster = api.load("ha-kops", context=api.Context.create(at=TODAY))
    architecture = build_architecture(cluster.evaluation)
    target.write_text(render_diagram(architecture, "svg"), encoding="utf-8")


def capture_report(target: Path) -> None:
    """Capture the top of a preset's HTML report in Chromium and write it to ``target``."""
    chromium = shutil.which("chromium") or shutil.which("chromium-browser")
    if chromium is None:
        raise SystemExit("Cannot capture the report: chromium is not on PATH.")
    context = api.Context.create(at=TODAY)
    record = build_decision_record(
        api.load("eks-standard", context=context).evaluation,
        RecordContext(context.catalog, context.parameters, context.rules, context.evaluate),
    )
    with tempfile.TemporaryDirectory() as folder:
        page = Path(folder) / "report.html"
        page.write_text(html(record), encoding="utf-8")
        options = [*_CHROMIUM_OPTIONS, f"--user-data-dir={folder}", f"--screenshot={target}"]
        if hasattr(os, "geteuid") and os.geteuid() == 0:
            options.append("--no-sandbox")  # Chromium does not start as root without it
        command = [chromium, *options, page.as_uri()]
        subprocess.run(command, check=True, capture_output=True, timeout=_TIMEOUT_SECONDS)
    _reduce_png(target)


def _reduce_png(target: Path) -> None:
    if shutil.which("pngquant"):
        few = ["pngquant", "--force", "--ext", ".png", "--skip-if-larger", "128", str(target)]
        subprocess.run(few, check=False)  # exit codes 98 and 99 mean the file is unchanged


def main() -> None:
    """Regenerate the named pictures, or all of them."""
    pictures: dict[str, tuple[str, Callable[[Path], None]]] = {
        **{name: ("png", partial(capture_screenshot, spec)) for name, spec in SCREENSHOTS.items()},
        "animation": ("gif", capture_animation),
        "diagram": ("svg", write_diagram),
        "report": ("png", capture_report),
    }
    parser = argparse.ArgumentParser(prog="python -m tools.screenshot")
    parser.add_argument("names", nargs="*", metavar="NAME", help=f"any of {', '.join(pictures)}")
    for name in parser.parse_args().names or pictures:
        extension, write = pictures[name]
        target = DOCS / f"{name}.{extension}"
        write(target)
        print(f"{target.relative_to(DOCS.parent)}: {target.stat().st_size:,} bytes")


if __name__ == "__main__":
    main()
