"""Report the module calls that Terraform rejects for their arguments."""

from __future__ import annotations

from difflib import get_close_matches
from typing import Final

from advisor.formats.import_result import Diagnostic
from advisor.formats.importing.terraform_detection import is_downloaded_file
from advisor.formats.terraform.evaluation.call_arguments import ArgumentErrors
from advisor.formats.terraform.evaluation.module_instance import CallInstance
from advisor.formats.terraform.hcl.values import SourceRange
from advisor.model.text import printable
from advisor.rules import Severity
from advisor.text import pluralize

_MIN_SIMILARITY: Final = 0.5
"""Low enough to match ``name`` with ``cluster_name``."""


def report_invalid_call(call: CallInstance) -> tuple[Diagnostic, SourceRange] | None:
    """Return the finding about a call's arguments and its position; None if they are valid."""
    errors = call.argument_errors
    if errors is None or call.module is None:
        return None
    spots = {name: call.block.arguments[name].expression.spot for name in errors.undeclared}
    address = call.caller.format_address(call.block)
    problems = []
    if spots:
        names = ", ".join(f"{name} (line {spot.line})" for name, spot in spots.items())
        problems.append(f"sets {names}, which its module does not declare")
    if errors.missing:
        noun = pluralize("argument", len(errors.missing))
        problems.append(f"lacks the required {noun} {', '.join(errors.missing)}")
    # The download may be older than the version that the call asks for.
    is_download = is_downloaded_file(f"{call.module.folder}/")
    refresh = "Run terraform init -upgrade if the download is outdated. " if is_download else ""
    finding = Diagnostic(
        "TF-033",
        Severity.WARNING if is_download else Severity.ERROR,
        (0, address, (*errors.undeclared, *errors.missing)[0]),
        printable(f"{address} {', and '.join(problems)}. Terraform rejects the call.", 1_000),
        printable(refresh + _suggest_corrections(errors), 1_000),
        title="Module call has an undeclared or missing argument",
    )
    return finding, next(iter(spots.values()), call.block.spot)


def _suggest_corrections(errors: ArgumentErrors) -> str:
    steps, unset, unmatched = [], list(errors.unset), []
    for name in errors.undeclared:
        if matches := get_close_matches(name, unset, n=1, cutoff=_MIN_SIMILARITY):
            steps.append(f"`{name}` to `{matches[0]}`")
            unset.remove(matches[0])
        else:
            unmatched.append(name)
    sentences = [f"Rename {', '.join(steps)}, if that is what you meant."] if steps else []
    if unmatched:
        sentences.append(f"Remove or declare {_quote_names(tuple(unmatched))}.")
    if missing := tuple(name for name in errors.missing if name in unset):
        sentences.append(f"Set {_quote_names(missing)}.")
    return " ".join(sentences)


def _quote_names(names: tuple[str, ...]) -> str:
    return ", ".join(f"`{name}`" for name in names)
