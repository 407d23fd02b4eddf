"""Word the remediation of each finding for what the user's files contain.

Rules choose a remediation by tool. But a Terraform root may call the EKS module instead of
declaring the resources, and no other tool's file has the fields of a design.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import lru_cache
from typing import Final

from advisor.errors import NotFoundError
from advisor.evaluate import Evaluation
from advisor.formats.import_result import ImportResult
from advisor.formats.input_files import InputFile
from advisor.model.design import Design
from advisor.model.vocabulary import PoolKind, Tool
from advisor.rules import Finding, RuleBook
from advisor.rules.rule import ANY

_EKS_MODULE: Final = "eks-module"
_HELM_RELEASE: Final = "helm_release"
_DESIGN_FIELD: Final = rf"`(?:{'|'.join(Design.model_fields)})\.[a-z_.\[\]]+[`:]"
_DESIGN_ASIDE: Final = re.compile(rf"\s*\((?:design: |(?={_DESIGN_FIELD}))[^()]*\)")
_SENTENCE_END: Final = re.compile(r"(?<=\.)\s+(?=[A-Z])")
_RENAMED_INPUT: Final = re.compile(
    r"(?<=`)(?:name|addons|enabled_log_types|encryption_config|endpoint_\w+|ip_family"
    r"|kubernetes_version|service_ipv4_cidr|upgrade_policy|zonal_shift_config)(?=[` ])"
)
"""The inputs that had the prefix ``cluster_``, according to the module's docs/UPGRADE-21.0.md."""


def adapt_remedies(
    evaluation: Evaluation, imported: ImportResult, files: Sequence[InputFile], rules: RuleBook
) -> Evaluation:
    """Return ``evaluation`` with remediations that name what ``files`` contain."""

    def adapt(finding: Finding) -> Finding:
        if finding.about_file:
            return finding
        try:
            texts = rules.rule(finding.rule).remedy
        except NotFoundError:  # a broken rule, or one of another rule book
            return finding
        keys = _iter_remedy_keys(finding, evaluation.design, imported, files)
        key = next((key for key in keys if key in texts), None)
        remedy = texts[key] if key else finding.remedy
        if key == _EKS_MODULE and imported.eks_module and imported.eks_module.has_old_names:
            remedy = _RENAMED_INPUT.sub(_restore_old_name, remedy)
        return replace(finding, remedy=remove_design_fields(remedy))

    findings = evaluation.findings
    fired, waived = tuple(map(adapt, findings.fired)), tuple(map(adapt, findings.waived))
    return replace(evaluation, findings=replace(findings, fired=fired, waived=waived))


def _iter_remedy_keys(
    finding: Finding, design: Design, imported: ImportResult, files: Sequence[InputFile]
) -> Iterator[str]:
    """Yield the keys of the remediations that fit better than the tool's, best first."""
    if finding.position is not None:  # a Kubernetes manifest sets the field
        yield from ("karpenter", ANY)
    kinds = {pool.kind for pool in design.nodes.pools if pool.name in finding.elements}
    # eksctl also changes the Auto Scaling group behind a managed node group.
    if kinds == {PoolKind.MANAGED_NODE_GROUP} and design.provisioner.tool is not Tool.EKSCTL:
        yield PoolKind.MANAGED_NODE_GROUP
    module = imported.eks_module
    if module and (module.creates_nodes or not finding.path.startswith("nodes")):
        yield _EKS_MODULE
    if _HELM_RELEASE in finding.remedy and not any(_HELM_RELEASE.encode() in f.data for f in files):
        yield ANY


def _restore_old_name(match: re.Match[str]) -> str:
    return f"cluster_{match[0].removeprefix('kubernetes_')}"


def names_design_field(text: str) -> bool:
    """Return whether ``text`` has the path of a design field as code."""
    return re.search(_DESIGN_FIELD, text) is not None


def remove_design_asides(text: str) -> str:
    """Remove the parentheses that name a design field."""
    return _DESIGN_ASIDE.sub("", text)


@lru_cache(maxsize=256)
def remove_design_fields(remedy: str) -> str:
    """Remove the asides about design fields, and the later sentences that are about one."""
    first, *others = _SENTENCE_END.split(remove_design_asides(remedy))
    return " ".join([first, *(text for text in others if not names_design_field(text))])
