"""Import Terraform and OpenTofu plans, states and configuration, and export root modules.

Start with ``read`` or ``export``. An import passes through ``discovery``, ``hcl``, ``evaluation``
and ``reading``.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

from advisor.errors import AdvisorError

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.formats.import_result import Diagnostic, ImportedField
    from advisor.formats.yaml.documents import Tree


def read(
    documents: Sequence[Tree], catalog: Catalog
) -> tuple[dict[str, Any], Sequence[ImportedField]]:
    """Convert Terraform resources to a design tree. Implements ``Format.read``."""
    from advisor.formats.terraform.reading.reader import read_resources

    with redact_unexpected_errors():
        record = read_resources(documents, catalog)
    return record.tree, record.readings


def diagnostics(documents: Sequence[Tree], catalog: Catalog) -> Iterable[Diagnostic]:
    """Report mistakes in the files and the effects of a plan. Implements ``Format.validate``."""
    from advisor.formats.terraform.reading import plan_checks

    with redact_unexpected_errors():
        found = list(
            plan_checks.check_planned_changes(
                [each for tree in documents for each in tree["changes"]]
            )
        )
        for tree in documents:
            if tree.get("before"):
                from advisor.formats.terraform.reading.cost_change import report_cost_change

                if spent := report_cost_change(tree, tree["before"], catalog):
                    found.append(spent)
    found += [plan_checks.SYNTAX_ERROR_FINDING for tree in documents if tree.get("broken")]
    found += [plan_checks.PARTIAL_PLAN_FINDING for tree in documents if tree.get("partial")]
    found += [each for tree in documents for each in tree.get("module_findings", ())]
    unplanned = (tree for tree in documents if tree["terraform"] == "files")
    return [
        *found,
        *(
            plan_checks.report_unplanned(tree["unread_modules"], tree["program"])
            for tree in unplanned
        ),
    ]


@contextmanager
def redact_unexpected_errors() -> Iterator[None]:
    """Replace the message of an unexpected exception, so that crash reports cannot leak secrets."""
    try:
        yield
    except AdvisorError:
        raise
    except Exception as problem:  # noqa: BLE001 - any message could contain a plan value
        told = RuntimeError(f"{type(problem).__name__} while reading Terraform resources")
        raise told.with_traceback(problem.__traceback__) from None
