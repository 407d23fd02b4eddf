"""Find the findings that have an automatic fix, without the cost of applying the fixes."""

from __future__ import annotations

from collections.abc import Sequence

from advisor.actions.check.cluster import CheckResult, check
from advisor.actions.loading.cluster import Cluster
from advisor.model.vocabulary import Tool
from advisor.rules import Finding, Severity


def list_fixable_findings(result: CheckResult) -> tuple[Finding, ...]:
    """Return the findings for which ``fix`` or ``advise`` can make the change itself.

    A fix that loses data, worsens a scenario or adds a warning is not among them, if it is made
    only when its rule is named. Neither is one that never reaches the running cluster.
    These commands can still decline a fix, for example one that would cause another error.
    """
    cluster = result.cluster
    if cluster.original is not None:  # these commands read no manifests
        rules = {each.rule for each in list_fixable_findings(check(cluster.original))}
        return tuple(each for each in result.findings if each.rule in rules)
    if not result.findings or not _is_editable(cluster):
        return ()
    checks = cluster.imported.findings if cluster.imported else ()
    misspelled = [check.finding for check in checks if check.rename]
    with_fix = {rule.id for rule in cluster.context.rules.rules if rule.fix}
    with_fix &= {finding.rule for finding in cluster.design_evaluation.findings.fired}
    if cluster.imported is not None:
        # Advice often concerns settings that the file does not have, such as VPC Flow Logs.
        fired = cluster.design_evaluation.findings.fired
        with_fix -= {finding.rule for finding in fired if finding.severity is Severity.ADVICE}
    # A finding about the file stands in for those of the rules that report the same fault.
    stands_for = {check.finding.rule: check.rules for check in checks}
    rules_of = {f.rule: (f.rule, *stands_for.get(f.rule, ())) for f in result.findings}
    severities = {rule: f.severity for f in result.findings for rule in rules_of[f.rule]}
    made: set[str] = set()
    if candidates := {rule: each for rule, each in severities.items() if rule in with_fix}:
        from advisor.actions.fix.unasked_fixes import select_unasked_fixes  # loads the guards

        made = select_unasked_fixes(cluster, candidates)
    return tuple(
        finding
        for finding in result.findings
        if finding in misspelled or made.intersection(rules_of[finding.rule])
    )


def build_fix_arguments(cluster: Cluster, fixable: Sequence[Finding]) -> list[str]:
    """Return the arguments of the command that previews the fixes."""
    severities = {finding.severity for finding in fixable}
    if cluster.imported is None:
        arguments = ["fix", cluster.reference, "--dry-run"]
    else:
        arguments = ["fix", *cluster.arguments]
    if severities == {Severity.ADVICE}:  # advice is fixed only on request
        rules = dict.fromkeys(finding.rule for finding in fixable if not finding.about_file)
        arguments += [word for rule in rules for word in ("--rule", rule)]
    return arguments


def _is_editable(cluster: Cluster) -> bool:
    if cluster.imported is None:
        return True
    from advisor.formats.registry import get_reader  # design files need no importer

    if cluster.design.provisioner.tool is Tool.KUBE_AWS:
        return False
    reader = get_reader(cluster.imported.source)
    if reader.merges_exports:
        return reader.edits_folders or len(cluster.input.files) == 1
    return any(file.editable for file in cluster.input.files)
