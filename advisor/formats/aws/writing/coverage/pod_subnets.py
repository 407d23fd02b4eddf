"""Coverage of the pod subnet fields in the exports that create or use pod subnets."""

from __future__ import annotations

from advisor.formats.aws.network_stack_names import NETWORK_STACK_FILE
from advisor.formats.aws.writing.features import needs_network_addons
from advisor.formats.coverage import (
    INFORMS,
    CoverageTable,
    Field,
    Verdict,
    approximated,
    expressed,
    not_expressible,
    only_when,
)
from advisor.formats.exporting.draft import ExportDraft
from advisor.model.sections.infrastructure import PodSubnet
from advisor.plan.addresses.reserved_enis import uses_eni_configs
from advisor.plan.network.pod_subnets import (
    get_added_pod_cidr,
    list_new_pod_subnets,
    list_pod_subnets,
    uses_pod_node_class,
)


def build_pod_subnet_coverage(
    draft: ExportDraft, cni_values: str, *, in_network_stack: bool
) -> CoverageTable:
    """Build the rows that replace "not exported". ``cni_values`` locates the add-on's values."""
    design, pod_subnets = draft.design, list_pod_subnets(draft.design)
    if not pod_subnets:
        return {}
    has_cni = needs_network_addons(design)

    def locate(resource: str) -> Verdict:
        return expressed(NETWORK_STACK_FILE if in_network_stack else resource)

    def assess_subnet(field: Field) -> Verdict:
        subnet = field.owners[-1]
        assert isinstance(subnet, PodSubnet)
        if field.pattern.endswith(".id") != (subnet.id is not None):
            return INFORMS  # an existing subnet is exported by its ID, and a new one by the rest
        is_first = subnet == next(s for s in pod_subnets if s.zone == subnet.zone)
        if has_cni and uses_eni_configs(design) and not is_first:
            return approximated(cni_values, "an ENIConfig takes only the first subnet of its AZ")
        if subnet.id is None:
            return locate("PodSubnet*")
        if uses_pod_node_class(design):
            return expressed(draft.file("nodepools"))
        if uses_eni_configs(design):
            return expressed(cni_values)
        return not_expressible("make sure that this subnet has the tag kubernetes.io/role/cni=1")

    pod_cidr = locate("PodCidr" if get_added_pod_cidr(design) else "PodSubnet*")
    return {
        "network.pod_vpc_cidr": only_when(bool, pod_cidr)
        if list_new_pod_subnets(design)
        else INFORMS,
        **{f"network.pod_subnets[].{name}": assess_subnet for name in ("zone", "cidr", "id")},
        "network.custom_networking": only_when(bool, expressed(cni_values)) if has_cni else INFORMS,
    }
