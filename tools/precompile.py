"""Compile the bundled rules and file checks for the wheel: python -m tools.precompile DIRECTORY"""

from __future__ import annotations

import argparse
from pathlib import Path

from advisor.addons.entries import precompile_entries
from advisor.catalog import bundled
from advisor.formats.eksctl.checks.cel_environment import DECLARED_CHECKS as EKSCTL_CHECKS
from advisor.formats.kops.checks.cel_environment import DECLARED_CHECKS as KOPS_CHECKS
from advisor.recommend.ranking.preferences import precompile_preferences
from advisor.resources import find_bundled_directory
from advisor.rules.cache import write_precompiled_rules
from advisor.rules.engine import build_rule_environment
from advisor.rules.packs import RulePack
from advisor.rules.rule_file import compile_rules


def precompile(directory: Path) -> None:
    pack = RulePack(find_bundled_directory("rules"))
    bundle = compile_rules(pack, build_rule_environment(bundled()))
    if bundle.problems:
        raise SystemExit("\n".join(problem.text for problem in bundle.problems))
    directory.mkdir(parents=True, exist_ok=True)
    write_precompiled_rules(directory, pack, bundle)
    precompile_entries(directory)
    precompile_preferences(directory)
    for checks in (EKSCTL_CHECKS, KOPS_CHECKS):
        checks.precompile(directory)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("directory", type=Path)
    precompile(parser.parse_args().directory)
