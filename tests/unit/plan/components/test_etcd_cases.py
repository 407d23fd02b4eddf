"""etcd's quota and memory follow its database, and its backups follow what the tool does."""

from __future__ import annotations

import pytest

from advisor.catalog import bundled
from advisor.evaluate import compute_fix_changes
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.writing import export
from advisor.plan.components.control_plane import count_noncurrent_days
from advisor.plan.etcd_size import compute_needed_quota_gib, find_instance_type_for_quota
from advisor.plan.nodes.volumes import resolve_etcd_volume
from advisor.plan.provisioning import takes_etcd_backups
from advisor.plan.traffic.replication import replicates_etcd_bucket
from advisor.recommend.answers.applying import get_question
from advisor.recommend.derivation.etcd_size import size_etcd
from advisor.report.wording.recommendations import describe_departure
from advisor.scenarios import ScenarioId
from advisor.session import Session
from tests.support.exported_folders import answer_preset
from tests.support.tables import CAPA, EKS, KUBEADM_STACK, build_design, named_cases
from tests.unit.recommend.sessions import answer, get_context, open_session
from tests.unit.recommend.start_answers import propose

SIZE, QUOTA, TYPE = "etcd.expected_db_gib", "etcd.quota_gib", "control_plane.instance_type"
EXTERNAL = KUBEADM_STACK | {"etcd.topology": "dedicated"}
COPIED = {"regions.mode": "backup-copy", "regions.backup_regions": ["eu-west-1"]}
NO_BACKUPS = {"etcd.backup.enabled": False}


@pytest.mark.parametrize(
    ("size", "quota"),
    [(None, None), (0, 1), (1.4, 2), (1.5, 3), (4.8, 7), (5, 8), (6, 8), (20, 8)],
)
def test_needed_quota(size, quota):
    assert compute_needed_quota_gib(build_design({SIZE: size}), bundled()) == quota


@named_cases(
    "current, quota, expected",
    {
        "twice the quota": ("m6i.large", 4, "m6i.large"),
        "less than twice": ("m6i.large", 5, "m6i.xlarge"),
        "large is enough": ("m7g.medium", 4, "m7g.large"),
        "never smaller": ("m6i.4xlarge", 1, "m6i.4xlarge"),
        "the family stays": ("c7g.large", 8, "c7g.2xlarge"),
        "unknown": ("m6i.huge", 8, "m6i.huge"),
        "no size is enough": ("t3.small", 64, "t3.small"),
    },
)
def test_instance_type(current, quota, expected):
    assert find_instance_type_for_quota(build_design({TYPE: current}), quota, bundled()) == expected


@named_cases(
    "changes, keep, expected",
    {
        "stacked": ({SIZE: 6}, (), (8, "m6i.xlarge", "m6i.large")),
        "external": (EXTERNAL | {SIZE: 6}, (), (8, "m6i.large", "m6i.xlarge")),
        "a given instance type": ({SIZE: 6}, (TYPE,), (8, "m6i.large", "m6i.large")),
        "a given quota": ({SIZE: 6}, (QUOTA,), (2, "m6i.large", "m6i.large")),
        "the quota is enough": ({SIZE: 1.4, TYPE: "t3.small"}, (), (2, "t3.small", "m6i.large")),
        "unknown size": ({}, (), (2, "m6i.large", "m6i.large")),
        "EKS": (EKS | {SIZE: 6}, (), (2, "m6i.large", "m6i.large")),
    },
)
def test_size_etcd(changes, keep, expected):
    sized = size_etcd(build_design({TYPE: "m6i.large"} | changes), keep, bundled())
    etcd = sized.etcd
    assert (etcd.quota_gib, sized.control_plane.instance_type, etcd.instance_type) == expected


@named_cases(
    "changes, expected",
    {
        "kops ignores the setting": (NO_BACKUPS | {"kubernetes.version": "1.18"}, True),
        "kops with its Legacy provider": (NO_BACKUPS | {"kubernetes.version": "1.17"}, False),
        "Cluster API with backups": (CAPA, True),
        "Cluster API without": (CAPA | NO_BACKUPS, False),
        "EKS": (EKS, False),
    },
)
def test_takes_backups(changes, expected):
    assert takes_etcd_backups(build_design(changes)) is expected


@pytest.mark.slow
def test_turning_off_backups_changes_nothing_on_kops():
    risks = {"etcd.backup.retention_days": 3, "etcd.backup.interval_minutes": 600}
    designs = [answer_preset("ha-kops", risks | each) for each in ({}, NO_BACKUPS)]
    on, off = map(get_context().evaluate, designs)
    assert (on.plan.resources, on.bill.total) == (off.plan.resources, off.bill.total)
    assert on.findings.fired == off.findings.fired
    assert "ETCD-019" in {each.rule for each in off.findings.fired}
    assert [on.scenarios[each] for each in ScenarioId] == [off.scenarios[s] for s in ScenarioId]
    exports = [export("kops", each, bundled()) for each in designs]
    differing = set(exports[1].coverage) - set(exports[0].coverage)
    assert [each.path for each in differing] == ["etcd.backup.enabled"]


@pytest.mark.slow
@pytest.mark.parametrize("target", ["capa", "cloudformation"])
def test_another_target_does_turn_off_the_backups_of_a_kops_design(target):
    exported = export(target, answer_preset("ha-kops", NO_BACKUPS), bundled())
    assert "regions.backup_regions" not in exported.partly_manual
    assert not any("etcd backups are not copied" in each.note for each in exported.coverage)


@pytest.mark.slow(except_first=True)
@named_cases(
    "target, changes, question, text",
    {
        "kops": ("kops", {}, "etcd-database-size", "etcd-manager never defragments"),
        "kubeadm": ("kubeadm", {}, "etcd-database-size", "kubeadm never defragments"),
        "Cluster API": ("capa", CAPA, "etcd-database-size", "Cluster API never defragments"),
        "stack": ("cloudformation", KUBEADM_STACK, "etcd-database-size", "stack defragments"),
        "EKS": ("cloudformation", EKS, "control-plane-tier", "AWS compacts and defragments"),
        "EKS with Cluster API": ("capa", EKS, "control-plane-tier", "AWS compacts and defragments"),
    },
)
def test_the_help_and_the_readme_say_what_defragments(target, changes, question, text):
    design = build_design(changes | {"provisioner.tool": target})
    assert text in get_question(question).describe_for(design)
    files = list_files_with_readme(export(target, design, bundled()))
    assert text in next(each.text for each in files if each.name == "README.md")


@pytest.mark.long
def test_a_proposal_follows_the_database_size():
    design, context = propose({"pods": 100, "tool": "kops"}).recommended, get_context()
    session = Session(design, context.evaluate, rules=context.rules, keeps_answers=True)
    for size, quota, memory, rules in [
        (5, 8, 16, set()),
        (6, 8, 16, {"ETCD-010"}),
        (10, 8, 16, {"ETCD-010", "ETCD-021"}),
        (1, 2, 8, set()),
    ]:
        answer(session, "etcd-database-size", size)
        design = session.design
        known = bundled().instance_type(design.control_plane.instance_type)
        fired = {each.rule for each in session.evaluation.findings.fired}
        assert (design.etcd.quota_gib, known.memory_gib) == (quota, memory)
        assert fired & {"ETCD-009", "ETCD-010", "ETCD-021"} == rules


@named_cases(
    "stored, answers, quota, said",
    {
        "answered": ({}, {"etcd-database-size": 6}, 8, "2 GiB on m6i.large -> 8 GiB on m6i.xlarge"),
        "it fits": ({}, {"etcd-database-size": 1}, 2, ""),
        "stored earlier": ({SIZE: 6.0}, {"tracing": "x-ray"}, 2, ""),
    },
)
def test_accepting_sizes_the_etcd_of_a_preset_for_an_answer(stored, answers, quota, said):
    session = open_session("ha-kops", stored)
    for question, value in answers.items():
        answer(session, question, value)
    accepted = session.find_best_design(keep_answers=True)
    lines = [describe_departure(each) for each in accepted.applied if each.decision.path == QUOTA]
    assert accepted.design.etcd.quota_gib == quota
    reason = "They follow the expected database size of 6 GiB."
    assert lines == ([f"etcd quota and instance type: {said}. {reason}"] if said else [])


@named_cases(
    "rule, changes, expected",
    {
        "too full": ("ETCD-021", {SIZE: 5}, {QUOTA: 8, TYPE: "m6i.xlarge"}),
        "external": (
            "ETCD-010",
            EXTERNAL | {SIZE: 5},
            {QUOTA: 8, "etcd.instance_type": "m6i.xlarge"},
        ),
        "the database needs the quota": ("ETCD-009", {SIZE: 6, QUOTA: 8}, {TYPE: "m6i.xlarge"}),
        "the database needs less": ("ETCD-009", {SIZE: 1, QUOTA: 8}, {QUOTA: 4}),
        "the size is unknown": ("ETCD-009", {QUOTA: 8}, {QUOTA: 4}),
        "never below the database": ("ETCD-009", {SIZE: 9, QUOTA: 12, TYPE: "m6i.2xlarge"}, None),
        "a provisioned tier fits": ("ETCD-021", EKS | {SIZE: 15}, {"control_plane.tier": "xl"}),
        "no tier fits": ("ETCD-021", EKS | {SIZE: 16}, None),
    },
)
def test_fixes(rule, changes, expected):
    evaluation = get_context().evaluate(build_design({TYPE: "m6i.large"} | changes))
    assert rule in {each.rule for each in evaluation.findings.fired}
    assert compute_fix_changes(evaluation, get_context().rules, rule) == expected


@named_cases(
    "changes, is_replicated, days",
    {
        "kops": (COPIED, True, 30),
        "Cluster API": (COPIED | CAPA, True, 0),
        "the stack": (COPIED | KUBEADM_STACK, False, 0),
        "one Region": ({}, False, 0),
        "an import": (COPIED | {"origin.assumed": {"goals": "not in the file"}}, False, 0),
    },
)
def test_a_replicated_bucket_is_versioned_anyway(changes, is_replicated, days):
    design = build_design({"etcd.backup.bucket_versioned": False} | changes)
    assert (replicates_etcd_bucket(design), count_noncurrent_days(design)) == (is_replicated, days)


@named_cases(
    "changes, expected",
    {
        "the stack replaces it": (KUBEADM_STACK, "gp3"),
        "an imported stack has it": (KUBEADM_STACK | {"origin.tool": "cloudformation"}, "gp3a"),
        "kops writes it": ({}, "gp3a"),
    },
)
def test_the_volume_is_planned_as_exported(changes, expected):
    design = build_design({"etcd.volume.type": "gp3a"} | changes)
    assert resolve_etcd_volume(design, bundled()).type == expected
