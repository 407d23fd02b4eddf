"""A cached result is not reused after the installation has changed."""

from advisor import __version__
from advisor.store.result_cache import _describe_own_files


def test_a_checkout_changes_with_each_of_its_files(tmp_path):
    package = tmp_path / "advisor"
    package.mkdir()
    (package / "cost.py").write_text("price = 1")
    before = _describe_own_files(package)
    assert _describe_own_files(package) == before
    (package / "cost.py").write_text("price = 12")
    assert _describe_own_files(package) != before


def test_an_installed_wheel_changes_with_the_installers_record(tmp_path):
    record = tmp_path / f"k8s_advisor-{__version__}.dist-info" / "RECORD"
    record.parent.mkdir()
    record.write_text("advisor/cost.py,sha256=one,9")
    before = _describe_own_files(tmp_path / "advisor")
    record.write_text("advisor/cost.py,sha256=two,9")
    assert _describe_own_files(tmp_path / "advisor") != before
