"""Find and delete the component settings in a file that a Kubernetes version rejects."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import reduce
from operator import getitem
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from advisor.catalog.removed_options import OptionType, RemovedOption
from advisor.formats.import_result import Diagnostic, ImportedField, Place, ValueOrigin
from advisor.formats.importing.component_options import (
    ComponentOption,
    list_component_options,
    split_list_item,
)
from advisor.formats.importing.component_sections import KUBEADM, KUBELET
from advisor.rules import Severity
from advisor.text import capitalize_first
from advisor.versions import parse_major_minor

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.formats.yaml.merge import DocumentEdit
    from advisor.model.design import Design

Documents = Sequence[Mapping[str, Any]]

_BOOLEANS: Final = {"true": True, "t": True, "1": True, "false": False, "f": False, "0": False}
"""The values that Go's ``strconv.ParseBool`` accepts, in lowercase."""
_REQUIRED_SECTIONS: Final = ("spec", "kubeadmConfigSpec", "joinConfiguration", "initConfiguration")


class RejectedOption(NamedTuple):
    """A setting that its component rejects from the Kubernetes minor version ``since``."""

    setting: ComponentOption
    known: RemovedOption
    since: str

    @property
    def label(self) -> str:
        """The type and name, such as ``flag --log-dir``."""
        prefix = "--" if self.known.type is OptionType.FLAG else ""
        return f"{self.known.type} {prefix}{self.known.name}"

    @property
    def can_be_deleted(self) -> bool:
        """Whether deleting the setting from the file is the whole fix."""
        return not self.known.manual and not self.setting.in_script

    @property
    def problem(self) -> str:
        """What fails and why, as a sentence without the final period."""
        component = self.setting.component
        effect = "rejects the configuration" if component == KUBEADM else "fails to start"
        if self.known.or_earlier:
            return (
                f"Kubernetes {self.since} and later have no {self.label}, so {component} {effect}"
            )
        change = "removes" if self.since == self.known.removed else "locks"
        value = "" if change == "removes" else f" to {str(self.known.locked_to).lower()}"
        return f"Kubernetes {self.since} {change} the {self.label}{value}, so {component} {effect}"

    @property
    def remedy(self) -> str:
        """What to do, as sentences without the final period."""
        known = self.known
        if known.manual:
            return f"Replace the {self.label} with {known.use}"
        remedy = f"Remove the {self.label} from the {self.setting.component} settings"
        if _contradicts_lock(self.setting, known):
            state = "on" if known.locked_to else "off"
            return f"{remedy}. The feature is then always {state}, so test your workloads first"
        return f"{remedy}, and use {known.use} instead" if known.use else remedy


def find_rejected_options(
    documents: Documents, version: str, catalog: Catalog
) -> list[RejectedOption]:
    """Return the settings in ``documents`` that Kubernetes ``version`` rejects, in file order."""
    rejected = []
    for setting in list_component_options(documents):
        shared = setting.type is OptionType.FEATURE_GATE and setting.component != KUBEADM
        name = "/".join(setting.name.split("/")[:2])  # a resource can follow an API version
        key = setting.type, "" if shared else setting.component, name
        if known := catalog.removed_options.get(key):
            since = known.locked if _contradicts_lock(setting, known) else known.removed
            if since and parse_major_minor(since) <= parse_major_minor(version):
                rejected.append(RejectedOption(setting, known, since))
    return rejected


def _contradicts_lock(setting: ComponentOption, known: RemovedOption) -> bool:
    return bool(known.locked) and _BOOLEANS.get(setting.value.lower()) is (not known.locked_to)


def check_removed_options(
    documents: Documents, design: Design, readings: Iterable[ImportedField], catalog: Catalog
) -> Iterator[Diagnostic]:
    """Report the settings that the file's own Kubernetes version rejects, if the file sets one."""
    if not any(e.path == "kubernetes.version" and e.how is ValueOrigin.READ for e in readings):
        return
    version = design.kubernetes.version
    node_versions = [pool.kubernetes_version or version for pool in design.nodes.pools]
    oldest_kubelet = min(map(parse_major_minor, (version, *node_versions)))
    for each in find_rejected_options(documents, version, catalog):
        if each.setting.component == KUBELET and oldest_kubelet < parse_major_minor(each.since):
            continue  # the setting may belong to a node group that is behind the control plane
        kind = each.known.type
        yield Diagnostic(
            "FILE-003",
            Severity.ERROR,
            each.setting.place,
            f"{each.problem}.",
            f"{each.remedy}.",
            title=f"{capitalize_first(kind)} is not supported by this Kubernetes version",
        )


def build_removal_edits(
    documents: Documents, rejected: Iterable[RejectedOption]
) -> list[DocumentEdit]:
    """Return the edits that delete settings, along with the sections that they leave empty."""
    from advisor.formats.yaml.merge import DocumentEdit, EditOperation

    removed: set[Place] = set()
    listed: dict[tuple[Place, Place], set[tuple[str, str]]] = defaultdict(set)
    for setting in (each.setting for each in rejected if each.can_be_deleted):
        if setting.value_place is None:
            removed.add(setting.place)
        else:
            listed[setting.place, setting.value_place].add((setting.name, setting.value))
    edits = []
    for (place, value_place), unwanted in listed.items():
        items = _get_value(documents, value_place).split(",")
        if kept := [each for each in items if each and split_list_item(each) not in unwanted]:
            edits.append(DocumentEdit(EditOperation.SET, value_place, ",".join(kept).strip()))
        else:
            removed.add(place)
    places = sorted(_include_emptied_sections(documents, removed), key=str)
    return edits + [DocumentEdit(EditOperation.REMOVE, place) for place in places]


def _include_emptied_sections(documents: Documents, removed: set[Place]) -> set[Place]:
    """Replace the places that make up a whole section with that section."""
    for parent in {place[:-1] for place in removed}:
        section = _get_value(documents, parent)
        keys = section if isinstance(section, Mapping) else range(len(section))
        children = {(*parent, key) for key in keys}
        optional = isinstance(parent[-1], str) and parent[-1] not in _REQUIRED_SECTIONS
        if optional and children <= removed:
            return _include_emptied_sections(documents, removed - children | {parent})
    return removed


def _get_value(documents: Documents, place: Place) -> Any:
    root: Any = documents
    return reduce(getitem, place, root)
