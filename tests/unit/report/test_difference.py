"""The text for what an edit has changed."""

from dataclasses import replace
from functools import cache
from types import SimpleNamespace

from advisor import presets
from advisor.decisions.wording.changed_settings import iter_changed_settings
from advisor.model import paths
from advisor.recommend import Difference
from advisor.report.changes.difference import format_difference, format_fix_command
from advisor.report.layout.screen import Screen
from advisor.rules import Severity
from tests.unit.recommend.sessions import get_context

NAT = "network.nat.mode"
ALLOWLIST = "control_plane.endpoint.public_cidrs"
MINOR = {
    "workload.services": 77,
    "workload.active_connections": 77,
    "workload.new_connections_per_second": 77,
    "workload.million_requests_month": 77,
    "upgrades.minors_per_year": 1,
    "upgrades.rolls_per_year": 7,
    "network.dns.replicas": 7,
    "network.dns.memory_mib": 177,
}


@cache
def load(name="eks-standard"):
    return get_context().evaluate(presets.load(name))


def edit(changes):
    return Difference(load(), get_context().evaluate(paths.replace(load().design, changes)))


def show(changes, answered=(), reasons=None):
    return format_difference(edit(changes), Screen(80), answered, reasons)


def describe(before, after):
    designs = (paths.replace(load().design, changes) for changes in (before, after))
    return [setting.describe() for setting in iter_changed_settings(*designs)]


def test_an_edit_that_changes_nothing_has_no_lines():
    assert show({}) == []


def test_the_answer_comes_first_and_the_parts_add_up_to_the_price():
    assert show({NAT: "single", "network.flow_logs": False}, [NAT])[:6] == [
        "Egress: One NAT gateway per AZ -> Single NAT gateway",
        "This also changes:",
        "  VPC Flow Logs  Enabled -> Disabled",
        "Cost: $2,204 -> $2,111/month (-$93)",
        "  NAT and egress   -$84",
        "  Everything else   -$9",
    ]


def test_a_reason_stands_beside_its_setting_and_fits_the_screen():
    lines = show({NAT: "single"}, reasons={NAT: "It is a b c d e f g h i j k l m n o p q r s t u."})
    assert lines[0] == "This changes:"
    assert lines[1].startswith("  Egress  One NAT gateway per AZ -> Single NAT gateway. It is a")
    assert max(map(len, lines)) <= 80


def test_a_main_answer_does_not_repeat_the_users_own_setting():
    first, second, *_ = show({ALLOWLIST: ["0.0.0.0/0"]}, [ALLOWLIST])
    assert first == "API allowlist: 203.0.113.0/24 -> 0.0.0.0/0"
    assert second == "Cost: $2,204/month, as before"


def test_minor_settings_are_counted_and_backups_are_not():
    backups = {"platform.backup_tool": False, "storage.snapshots": False}
    text = " ".join(" ".join(show(MINOR | backups)).split())
    assert "Kubernetes resource and volume" in text
    assert "EBS volume snapshots Enabled -> Disabled" in text
    assert "and 2 more settings" in text
    assert all(setting.is_safeguard for setting in edit(backups).settings.others)


def test_a_setting_of_only_one_platform_comes_after_the_shared_ones():
    others = Difference(load(), load("ha-kops")).settings.others
    minor = [each for each in others if not each.is_vital]
    is_one_sided = ["does not apply" in (each.before, each.after) for each in minor]
    assert is_one_sided == sorted(is_one_sided)
    assert any(each.before == "does not apply" for each in minor)


def test_a_new_problem_is_named_with_the_command_that_fixes_it():
    difference = edit({NAT: "single"})
    lines = format_difference(difference, Screen(80))
    assert "  AZ down: unaffected -> down" in lines
    assert any(line.startswith("  warning  NET-021  ") for line in lines)
    rules = get_context().rules
    command = format_fix_command(difference.new_problems, rules, "my shop")
    assert command == "k8s-advisor fix 'my shop' --rule NET-021"
    assert format_fix_command((), rules, "shop") == ""


def test_a_warning_that_becomes_an_error_is_new():
    after = load("2016-single-master")
    error = next(each for each in after.findings.fired if each.severity is Severity.ERROR)
    fired = [replace(each, severity=Severity.WARNING) for each in after.findings.fired]
    before = SimpleNamespace(findings=SimpleNamespace(fired=fired))
    assert error in Difference(before, after).new_problems
    assert Difference(after, after).new_problems == ()


def test_a_list_names_its_changed_entries_and_a_mapping_is_one_answer():
    cidrs = ({ALLOWLIST: ["8.8.8.0/24", each]} for each in ("8.8.4.0/24", "0.0.0.0/0"))
    assert describe(*cidrs) == ["API allowlist: removed 8.8.4.0/24; added 0.0.0.0/0"]
    labels = {"nodes.pools[workers].labels": {"team": "a", "tier": "b"}}
    assert describe({}, labels) == ["Node labels: none -> team=a, tier=b"]
