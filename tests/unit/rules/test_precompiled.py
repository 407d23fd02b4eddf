"""The wheel's precompiled rules are used wherever it is installed, and never when stale."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from advisor import resources
from advisor.catalog import bundled
from advisor.cel.runtime import compile_to_bytecode
from advisor.formats.eksctl.checks.schema import ENTRIES as EKSCTL_ENTRIES
from advisor.formats.kops.checks.catalogue import ENTRIES as KOPS_ENTRIES
from advisor.rules import cache
from advisor.rules.bytecode import load_or_compile_bytecode
from advisor.rules.engine import build_rule_environment
from advisor.rules.packs import CompiledRuleBundle, RulePack
from advisor.rules.rule_file import compile_rules
from tools.precompile import precompile

RECOMPILED = CompiledRuleBundle((), ())


def load(pack: RulePack) -> CompiledRuleBundle:
    return cache.load_or_compile_rules(pack, None, lambda: RECOMPILED)


def compile_pack(pack: RulePack) -> CompiledRuleBundle:
    return compile_rules(pack, build_rule_environment(bundled()))


@pytest.fixture
def installed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> RulePack:
    """Two rules, precompiled and then copied to another location with new timestamps."""
    source, target = (
        RulePack(tmp_path / "source" / "rules"),
        RulePack(tmp_path / "installed" / "rules"),
    )
    source.path.mkdir(parents=True)
    for file in sorted(resources.find_bundled_directory("rules").glob("*/ETCD-*.yaml"))[:2]:
        shutil.copy(file, source.path)
    cache.write_precompiled_rules(tmp_path, source, compile_pack(source))
    shutil.copytree(source.path, target.path, copy_function=shutil.copyfile)
    monkeypatch.setattr(resources, "PRECOMPILED", tmp_path)
    monkeypatch.setattr(cache, "find_bundled_directory", lambda _: target.path)
    return target


def test_rules_are_used_in_another_location_and_python_version(installed, monkeypatch) -> None:
    expected = compile_pack(installed)
    monkeypatch.setattr("sys.version", "3.99.0")
    assert len(expected.rules) == 2
    assert load(installed) == expected


CHANGES = {
    "edited": lambda file: file.write_bytes(file.read_bytes().swapcase()),
    "added": lambda file: file.with_name("ETCD-999-new.yaml").touch(),
    "renamed": lambda file: file.rename(file.with_stem(f"{file.stem}-renamed")),
    "removed": Path.unlink,
}


@pytest.mark.parametrize("change", CHANGES)
def test_changed_rules_are_recompiled(installed, change) -> None:
    CHANGES[change](min(installed.path.iterdir()))
    assert load(installed) is RECOMPILED


def test_a_damaged_file_is_ignored(installed) -> None:
    file = resources.PRECOMPILED / "rules"
    file.write_bytes(file.read_bytes().replace(b"ETCD", b"ETCE"))
    assert load(installed) is RECOMPILED


def list_sources(bundle: CompiledRuleBundle, form: str) -> list[str]:
    return [source for each in bundle.rules if (source := getattr(each.condition, form))]


@pytest.mark.parametrize("form", ["quick", "exact"])
def test_the_conditions_module_gives_the_same_functions_without_a_cache(installed, tmp_path, form):
    sources = list_sources(load(installed), form)
    shipped = load_or_compile_bytecode(form, sources, tmp_path / "cache" / "rules")
    assert not (tmp_path / "cache").exists()
    assert len(shipped) >= 2
    for source, code in shipped.items():
        ours, compiled = eval(code).__code__, eval(compile_to_bytecode(source)).__code__
        assert (ours.co_code, ours.co_names) == (compiled.co_code, compiled.co_names)


@pytest.mark.parametrize("fault", ["other rules", "missing", "empty", "cut"])
def test_an_unusable_conditions_module_is_ignored(installed, tmp_path, fault) -> None:
    sources, module = list_sources(load(installed), "quick"), tmp_path / "quick_conditions.py"
    if fault == "other rules":
        sources.reverse()
    elif fault == "missing":
        module.unlink()
    else:
        module.write_text(module.read_text()[:-20] if fault == "cut" else "")
    found = load_or_compile_bytecode("quick", sources, tmp_path / "cache" / "rules")
    assert found == {source: compile_to_bytecode(source) for source in sources}


def test_a_named_pack_is_compiled_with_its_own_rule_ids(installed) -> None:
    assert load(RulePack(installed.path, "acme")) is RECOMPILED


@pytest.mark.long
def test_the_build_step_covers_all_rules_and_file_checks(tmp_path, monkeypatch) -> None:
    precompile(tmp_path)
    monkeypatch.setattr(resources, "PRECOMPILED", tmp_path)
    pack = RulePack(resources.find_bundled_directory("rules"))
    assert load(pack) == compile_pack(pack)
    for entries in (EKSCTL_ENTRIES, KOPS_ENTRIES):
        for part in ("checks", "conditions"):
            assert resources.compute_with_disk_cache(
                f"{entries.tool}-{part}", entries.files, make=list
            )
