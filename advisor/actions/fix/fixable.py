"""Find the findings that have an automatic fix, without the cost of applying the fixes."""

from __future__ import annotations

from advisor.actions.check.cluster import CheckResult, check
from advisor.actions.loading.cluster import Cluster
from advisor.model.vocabulary import NodeSubnets, SubnetRole, Tool
from advisor.rules import Finding, Severity


def list_fixable_findings(result: CheckResult) -> tuple[Finding, ...]:
    """Return the findings that ``fix`` resolves when it is given no rule."""
    cluster = result.cluster
    if cluster.original is not None:  # fix reads no manifests
        rules = {each.rule for each in list_fixable_findings(check(cluster.original))}
        return tuple(each for each in result.findings if each.rule in rules)
    if not result.findings or not _is_editable(cluster):
        return ()
    checks = cluster.imported.findings if cluster.imported else ()
    misspelled = [check.finding for check in checks if check.rename]
    with_fix = {rule.id for rule in cluster.context.rules.rules if rule.fix}
    fired = cluster.design_evaluation.findings.fired
    with_fix &= {finding.rule for finding in fired if finding.severity is not Severity.ADVICE}
    # A finding about the file stands in for those of the rules that report the same fault.
    stands_for = {check.finding.rule: check.rules for check in checks}
    rules_of = {f.rule: (f.rule, *stands_for.get(f.rule, ())) for f in result.findings}
    made: set[str] = set()
    if any(map(with_fix.intersection, rules_of.values())) and not _lacks_subnets_for_export(
        cluster
    ):
        from advisor.actions.fix.unasked_fixes import select_unasked_fixes  # loads the guards

        made = select_unasked_fixes(cluster)
    return tuple(
        finding
        for finding in result.findings
        if finding in misspelled
        or (finding.severity is not Severity.ADVICE and made.intersection(rules_of[finding.rule]))
    )


def build_fix_arguments(cluster: Cluster) -> list[str]:
    """Return the arguments of the command that previews the fixes."""
    if cluster.imported is None:
        return ["fix", cluster.reference, "--dry-run"]
    return ["fix", *cluster.arguments]


def _lacks_subnets_for_export(cluster: Cluster) -> bool:
    """An edit of these tools' files merges an export, which needs more subnets than the tools."""
    design, source = cluster.design, cluster.imported.source if cluster.imported else None
    subnets, zones = design.network.subnets, set(design.placement.zones)
    is_private = design.network.node_subnets is NodeSubnets.PRIVATE
    if source == Tool.CAPA:
        plane = design.control_plane
        return not (is_private or plane.managed) and plane.count > 1 and len(zones) > 1
    if source not in (Tool.KOPS, Tool.EKSCTL) or not subnets:
        return False
    needed = [{SubnetRole.PRIVATE, SubnetRole.NODE} if is_private else {SubnetRole.PUBLIC}]
    if source == Tool.EKSCTL and any(pool.public_ip for pool in design.nodes.pools):
        needed.append({SubnetRole.PUBLIC})
    return any(zones - {s.zone for s in subnets if s.role in roles} for roles in needed)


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
