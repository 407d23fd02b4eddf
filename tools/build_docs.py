"""Generate the reference pages in docs/.

    python -m tools.build_docs [--check]

The pages cover the command line, the Python API, rules and their functions, design decisions,
design fields, availability parameters, keyboard shortcuts, three worked cost estimates, and the
checks of files and objects. With ``--check``, nothing is written: outdated pages are listed and
the exit code is 1.

Each rule's sample message comes from its first example. Messages and costs are evaluated as of the
date of the bundled data, so the pages do not change from day to day.
"""

from __future__ import annotations

import argparse
import re
import sys
from collections.abc import Iterator, Sequence
from itertools import groupby
from pathlib import Path

from textual.keys import format_key

from advisor import presets
from advisor.actions.rules.catalog import load_checks
from advisor.actions.rules.examples import RuleTestRunner
from advisor.availability import Parameters
from advisor.catalog import Catalog, bundled
from advisor.cost.assumed_usage import split_assumed_usage
from advisor.errors import AdvisorError
from advisor.evaluate import evaluate
from advisor.formats.eksctl.checks.cel_environment import render_check_reference
from advisor.formats.eksctl.checks.schema import ENTRIES as EKSCTL_CHECKS
from advisor.formats.kops.checks.catalogue import ENTRIES as KOPS_CHECKS
from advisor.formats.kops.checks.catalogue import render_check_reference as kops_checks
from advisor.report.cost.estimate import bill_markdown
from advisor.resources import find_bundled_directory
from advisor.rules import Example, Rule, RuleBook, build_rule_environment
from advisor.rules.environment import RuleEnvironment
from advisor.rules.packs import CompiledRule, CompiledRuleBundle, RulePack, list_rule_files
from advisor.rules.rule_file import compile_rule, read_rule
from advisor.tui.application.keys import list_key_commands
from tools.api_reference import render_api_reference
from tools.checkov_reference import render_checkov_reference
from tools.cli_reference import render_cli_reference
from tools.control_reference import render_control_reference
from tools.design_reference import render_decision_reference, render_field_reference
from tools.parameter_reference import render_parameter_reference
from tools.rule_reference import RulePageContent, render_rule_index, render_rule_page

DOCS = Path(__file__).resolve().parents[1] / "docs"
COMMAND = "make docs"
BILLS = ("2016-true-ha", "ha-kops", "eks-standard")
"""Presets with a worked cost estimate: a self-managed 2016 cluster, current kops, and EKS."""

_OBJECTS = "K8S-"
_RULE_PAGE = re.compile(r"[A-Z][A-Z0-9]*-\d+\.md")


_KEYS = f"""\
<!-- Generated from the screens by `{COMMAND}`. -->

# Wizard keyboard shortcuts

Press `/` to search for any command by name. To change a shortcut, add the command's
name from the table below to [`settings.toml`](settings.md):

```toml
[keys]
design.undo = "ctrl+u"
design.find = "F3, ctrl+f"
```

A key is a character or a name (`F3`, `pagedown`, `enter`, `ctrl+left`). The wizard reports invalid
entries at startup and ignores them. An entry is invalid if the command or key does not exist, or if
the key is already used on the same screen. The footer, help and search show your custom
shortcuts. Other text on the screen shows the defaults.
"""


def generate_pages() -> dict[str, str]:
    """Return the text of each generated file by its path in docs/."""
    rules = sorted(_load_documented_rules(bundled()), key=lambda each: each.rule.id)
    pages = {f"rules/{each.rule.id}.md": render_rule_page(each) for each in rules}
    return {
        **pages,
        **{f"bills/{name}.md": _render_cost_page(name, bundled()) for name in BILLS},
        "rules/README.md": render_rule_index(rules),
        "cli.md": render_cli_reference(),
        "api-reference.md": render_api_reference(),
        "methods/availability-parameters.md": render_parameter_reference(Parameters.bundled()),
        "model.md": render_field_reference(),
        "decisions.md": render_decision_reference([each.rule for each in rules]),
        "controls.md": _mark_generated("data/controls.json", render_control_reference()),
        "keys.md": _render_shortcuts_page(),
        "rule-functions.md": _mark_generated("advisor/rules", _render_rule_functions()),
        "eksctl-checks.md": _mark_generated("data/checks/eksctl", render_check_reference()),
        "object-checks.md": _mark_generated("data/checks/objects.yaml", _render_object_checks()),
        "file-checks.md": _mark_generated(
            "the catalog of checks", _render_file_checks([each.rule for each in rules])
        ),
        "kops-checks.md": _mark_generated("data/checks/kops", kops_checks()),
        "checkov.md": _mark_generated("tools/checkov_reference.py", render_checkov_reference()),
    }


def _mark_generated(source: str, page: str) -> str:
    return f"<!-- Generated from {source} by `{COMMAND}`. -->\n\n{page}"


def _render_check_row(check: Rule) -> str:
    return f"| {check.id} | {check.severity} | {check.title} | {check.why} |"


def _render_file_checks(rules: Sequence[Rule]) -> str:
    """List the IDs that the pages of rules, object checks, eksctl and kops do not cover."""
    covered = {
        check.id for tool in (EKSCTL_CHECKS, KOPS_CHECKS) for check in tool.by_number.values()
    }
    rows = {name: _render_check_row(check) for name, check in load_checks().items()}
    rows |= {
        alias: f"| {alias} | {rule.severity} | {rule.title} "
        f"| Alias of [{rule.id}](rules/{rule.id}.md). |"
        for rule in rules
        for alias in rule.aliases
        if not alias.startswith("EKSCTL-")
    }
    listed = sorted(name for name in rows.keys() - covered if not name.startswith(_OBJECTS))
    lines = [
        "# Checks of cluster files",
        "",
        "`check` runs these checks in addition to the [rules](rules/README.md). The tables show",
        "the highest severity, and `k8s-advisor explain ID` shows the remediation. Other pages",
        "list the checks of [eksctl](eksctl-checks.md), [kops](kops-checks.md) and",
        "[Kubernetes objects](object-checks.md).",
    ]
    for prefix, names in groupby(listed, lambda name: name.partition("-")[0]):
        lines += ["", f"## {prefix}", "", "| ID | Severity | Problem | Why |", "|---|---|---|---|"]
        lines += [rows[name] for name in names]
    return "\n".join((*lines, ""))


def _render_object_checks() -> str:
    rows = [
        _render_check_row(check)
        for check in load_checks().values()
        if check.id.startswith(_OBJECTS)
    ]
    introduction = (
        "# Checks of Kubernetes objects\n\n"
        "These checks run on [the objects of a cluster](workloads.md). The table shows the\n"
        "highest severity. A fault that the input does not prove is at most a warning.\n"
    )
    return "\n".join(
        (introduction, "| ID | Severity | Problem | Why |", "|---|---|---|---|", *rows, "")
    )


def _render_rule_functions() -> str:
    rows = [
        f"| `{function.name}({', '.join(function.parameters)})` | `{function.returns}` "
        f"| {function.doc} |"
        for function in build_rule_environment(bundled()).functions
    ]
    introduction = (
        "# Functions for rules\n\n"
        "[Rule conditions](rulebook.md#conditions) can call these functions in addition to those\n"
        "of CEL. If the bundled data lacks a value, the rule is not evaluated.\n"
    )
    return "\n".join((introduction, "| Function | Returns | Meaning |", "|---|---|---|", *rows, ""))


def _render_shortcuts_page() -> str:
    rows: dict[str, str] = {}
    for command in list_key_commands():
        keys = ", ".join(f"`{format_key(key)}`" for key in command.keys)
        rows.setdefault(command.id, f"| `{command.id}` | {keys} | {command.what} |")
    return "\n".join((_KEYS, "| Command | Key | Action |", "|---|---|---|", *rows.values(), ""))


def _render_cost_page(name: str, catalog: Catalog) -> str:
    no_rules = RuleBook.load((), build_rule_environment(catalog))
    evaluation = evaluate(presets.load(name), catalog, no_rules, catalog.as_of)
    usage = split_assumed_usage(evaluation.bill, evaluation.design, catalog)
    page = bill_markdown(evaluation, usage=usage)
    return _mark_generated(f"the {name} preset", page)


def _load_documented_rules(catalog: Catalog) -> Iterator[RulePageContent]:
    environment = build_rule_environment(catalog)
    for path, name in list_rule_files(RulePack(find_bundled_directory("rules"))):
        rule, examples = read_rule(path, name)
        compiled = compile_rule(rule, environment)
        yield RulePageContent(
            rule=compiled.rule,
            reads=compiled.reads,
            examples=examples,
            message=_render_example_message(compiled, examples, environment, catalog),
        )


def _render_example_message(
    compiled: CompiledRule,
    examples: Sequence[Example],
    environment: RuleEnvironment,
    catalog: Catalog,
) -> str:
    """Return the rule's message for its first example that fires."""
    book = RuleBook(environment, CompiledRuleBundle((compiled,), ()))
    example = next(each for each in examples if each.fires)
    fired = RuleTestRunner(book, catalog, catalog.as_of).evaluate_example(book, example).fired
    return fired[0].message if fired and fired[0].rule == compiled.rule.id else ""


def list_outdated_pages(docs: Path, wanted: dict[str, str]) -> list[str]:
    """Describe each file in ``docs`` that is missing, outdated or obsolete."""
    found = []
    for name, text in wanted.items():
        path = docs / name
        if not path.is_file():
            found.append(f"{name} is missing")
        elif path.read_text(encoding="utf-8") != text:
            found.append(f"{name} is stale")
    return found + [
        f"{path.relative_to(docs)} has no matching rule"
        for path in _find_obsolete_rule_pages(docs, wanted)
    ]


def write_pages(docs: Path, wanted: dict[str, str]) -> None:
    """Write the generated files to ``docs`` and delete the pages of removed rules."""
    for name, text in wanted.items():
        path = docs / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8", newline="\n")
    for path in _find_obsolete_rule_pages(docs, wanted):
        path.unlink()


def _find_obsolete_rule_pages(docs: Path, wanted: dict[str, str]) -> list[Path]:
    pages = sorted((docs / "rules").glob("*.md"))
    return [p for p in pages if _RULE_PAGE.fullmatch(p.name) and f"rules/{p.name}" not in wanted]


def main(arguments: Sequence[str] | None = None) -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").partition("\n")[0])
    parser.add_argument(
        "--check", action="store_true", help="write nothing; exit with 1 if a file is out of date"
    )
    parser.add_argument("--docs", type=Path, default=DOCS, help="the folder to write to")
    options = parser.parse_args(arguments)
    try:
        wanted = generate_pages()
    except AdvisorError as error:
        print(error, file=sys.stderr)
        return error.exit_code
    changes = list_outdated_pages(options.docs, wanted)
    if not options.check:
        write_pages(options.docs, wanted)
        print(f"docs: {len(wanted)} generated files, {len(changes)} of them changed")
        return 0
    for change in changes:
        print(f"docs/{change}", file=sys.stderr)
    if changes:
        print(f"docs/ is out of date. Run: {COMMAND}", file=sys.stderr)
    return 1 if changes else 0


if __name__ == "__main__":
    sys.exit(main())
