"""The resources of the templates in one import, with their parameters and outputs."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from advisor.formats.account_keys import ACCOUNT_ID_KEY
from advisor.formats.aws.evidence import Evidence
from advisor.formats.aws.network_record import (
    RECORD_KEY,
    NetworkRecord,
    parse_network_record,
)
from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.resource_types import (
    AUTO_SCALING_GROUP,
    EKS_CLUSTER,
    NODEGROUP,
    ROUTE,
    SOFTWARE,
)
from advisor.formats.aws.resources import AwsResources
from advisor.formats.cloudformation.reading.functions import IntrinsicEvaluator
from advisor.formats.cloudformation.reading.unread_parts import report_unread_parts
from advisor.formats.import_result import Place
from advisor.formats.reader_context import DocumentView, get_nested
from advisor.formats.yaml.documents import Tree
from advisor.model.vocabulary import Tool


class TemplateSet(AwsResources):
    """Resources whose intrinsic functions are evaluated with the parameter defaults."""

    def __init__(self, documents: Sequence[Tree]) -> None:
        self.functions = IntrinsicEvaluator(documents)
        super().__init__(documents, Evidence(Tool.CLOUDFORMATION), self.functions)
        self.evidence = self._assess_evidence()

    def _assess_evidence(self) -> Evidence:
        owners = self.find_by_type(EKS_CLUSTER) or self.find_by_type(NODEGROUP, AUTO_SCALING_GROUP)
        by_eksctl = bool(owners) and is_generated_by_eksctl(self.documents[owners[0].document])
        incomplete: set[str] = set()
        if by_eksctl or any(resource.kind.startswith("Custom::") for resource in self.all):
            incomplete.update(SOFTWARE)
        if next(report_unread_parts(self), None) is not None:
            incomplete.update((*SOFTWARE, ROUTE))
        return replace(
            self.evidence,
            incomplete_types=frozenset(incomplete),
            installs_addons_separately=by_eksctl,
            network_record=self._find_network_record(owners[0].document) if owners else None,
            account_id=self._find_account_id(owners[0].document) if owners else None,
        )

    def _find_account_id(self, document: int) -> tuple[str | None, Place]:
        place = (document, "Metadata", ACCOUNT_ID_KEY)
        recorded = get_nested(self.documents[document], "Metadata", ACCOUNT_ID_KEY)
        return DocumentView(recorded, place, set()).text(), place

    def _find_network_record(self, document: int) -> NetworkRecord | None:
        tree = get_nested(self.documents[document], "Metadata", RECORD_KEY)
        return parse_network_record(tree, (document, "Metadata", RECORD_KEY))

    def evaluate_condition(self, condition: Any, document: int) -> bool | None:
        """Evaluate a resource's condition with the parameter defaults."""
        if not isinstance(condition, str):
            return True
        return self.functions.conditions.holds(condition, document)

    def outputs(self) -> Iterator[tuple[str, PropertyValue]]:
        """Yield the name and value of each output."""
        for name, output, place in self._list_section("Outputs"):
            if "Value" in output:
                resolved = self.functions.resolve(output["Value"], (*place, "Value"))
                yield name, PropertyValue(resolved, (*place, "Value"), self.functions, self.seen)

    def list_parameter_defaults(self) -> Iterator[tuple[str, str, Place]]:
        """Yield the name, default text and its location for each parameter that has one."""
        for name, parameter, place in self._list_section("Parameters"):
            if isinstance(default := parameter.get("Default"), str):
                yield name, default, (*place, "Default")

    def _list_section(self, section: str) -> Iterator[tuple[str, Tree, Place]]:
        for number, document in enumerate(self.documents):
            entries = document.get(section)
            if not isinstance(entries, dict):
                continue
            for name, entry in entries.items():
                if isinstance(entry, dict):
                    yield str(name), entry, (number, section, name)

    def get_parameter_default(self, value: PropertyValue) -> str:
        """Return the default of the parameter behind an unknown value, such as an SSM path."""
        match value.place:
            case (int(document), "Parameters", str(name), *_) if value.unknown:
                default = get_nested(self.documents[document], "Parameters", name, "Default")
                return default if isinstance(default, str) else ""
        return ""

    def set_region(self, region: str) -> None:
        """Use ``region`` as the value of ``AWS::Region`` from now on."""
        self.functions.set_region(region)


def is_generated_by_eksctl(document: Tree) -> bool:
    """Whether eksctl generated and manages the template."""
    return "by eksctl]" in str(document.get("Description", ""))
