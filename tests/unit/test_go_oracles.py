"""An optional oracle is skipped only when the module proxy refuses a module that it needs."""

from subprocess import CompletedProcess

import pytest

from advisor.catalog import bundled
from advisor.formats import eksctl, kops, kubeadm
from tests.support import go_oracles

EKSCTL = "github.com/weaveworks/eksctl"
LISTED = f"{EKSCTL} v0.215.0 v0.230.0"
FAILED_DOWNLOAD = "main.go:9:2: example.com/log@v1.0.0: reading https://proxy.invalid/v1.0.0.zip: "


def find_refused_module(monkeypatch, oracle, versions, error, *, is_cached=False):
    def call_go(module, *arguments, **variables):
        if variables.get("GOPROXY") == "off":
            return CompletedProcess(arguments, int(not is_cached), "", "")
        if "-versions" in arguments:
            return CompletedProcess(arguments, int(not versions), versions, "")
        return CompletedProcess(arguments, int(bool(error)), "", error)

    monkeypatch.setattr(go_oracles, "_call_go", call_go)
    return go_oracles.find_refused_module.__wrapped__(oracle)


@pytest.mark.parametrize(
    ("versions", "error", "refused"),
    [
        (LISTED, "", None),
        (f"{EKSCTL} v0.215.0", "", f"{EKSCTL}@v0.230.0"),
        (LISTED, FAILED_DOWNLOAD + "403 Forbidden", "example.com/log@v1.0.0"),
        (LISTED, FAILED_DOWNLOAD + "503 Service Unavailable", None),
        (LISTED, "verifying example.com/log@v1.0.0: checksum mismatch", None),
        ("", "dial tcp: i/o timeout", None),
    ],
)
def test_only_a_refusal_skips_an_optional_oracle(monkeypatch, versions, error, refused):
    assert find_refused_module(monkeypatch, "eksctl-0.230", versions, error) == refused


def test_a_cached_oracle_needs_no_proxy(monkeypatch):
    assert not find_refused_module(
        monkeypatch, "eksctl-0.230", f"{EKSCTL} v0.215.0", "", is_cached=True
    )


def test_a_required_oracle_is_never_skipped(monkeypatch):
    assert not find_refused_module(monkeypatch, "kubeadm", "", FAILED_DOWNLOAD + "403 Forbidden")


def test_without_any_eksctl_release_the_tests_fail(monkeypatch, tmp_path):
    def refuse(module, *arguments, **variables):
        return CompletedProcess(arguments, 1, "", FAILED_DOWNLOAD + "403 Forbidden")

    monkeypatch.setattr(go_oracles, "_call_go", refuse)
    monkeypatch.setattr(go_oracles, "_BINARIES", tmp_path)
    uncached = go_oracles.find_refused_module.__wrapped__
    monkeypatch.setattr(go_oracles, "find_refused_module", uncached)
    assert go_oracles.select_eksctl_release() == "0.215"
    with pytest.raises(BaseException, match="403 Forbidden") as raised:  # a skip is no Exception
        go_oracles.build_oracle.__wrapped__("eksctl-0.215")
    assert raised.type is AssertionError


@pytest.fixture
def built(monkeypatch):
    """The oracles that are built, none of which is compiled."""
    names = []
    monkeypatch.setattr(go_oracles, "build_oracle", names.append)
    return names


def refuse_oracle(monkeypatch, refused):
    find = {refused: "example.com/log@v1.0.0"}.get
    monkeypatch.setattr(go_oracles, "find_refused_module", find)


@pytest.mark.parametrize("refused", ["eksctl-0.230", "kops-1.36"])
def test_ci_falls_back_with_a_warning_but_a_release_fails(monkeypatch, capsys, built, refused):
    refuse_oracle(monkeypatch, refused)
    monkeypatch.setenv("REQUIRE_DEFAULT_ORACLES", "0")
    go_oracles.build_default_oracles()
    assert len(set(built) - {refused}) == 2
    assert capsys.readouterr().err.startswith(f"WARNING: The {refused} oracle")

    monkeypatch.setenv("REQUIRE_DEFAULT_ORACLES", "1")
    with pytest.raises(SystemExit, match=f"The {refused} oracle cannot be built"):
        go_oracles.build_default_oracles()


def test_a_release_is_checked_with_the_default_releases_of_exports(monkeypatch, built):
    refuse_oracle(monkeypatch, None)
    monkeypatch.setenv("REQUIRE_DEFAULT_ORACLES", "1")
    go_oracles.build_default_oracles()
    assert built == [f"eksctl-{eksctl.WRITTEN_FOR}", f"kops-{kops.WRITTEN_FOR}"]


def test_the_kubeadm_oracle_is_the_release_that_exports_target():
    reviewed = bundled().limit("kubeadm.reviewed_patch", kubeadm.WRITTEN_FOR).text
    assert reviewed == go_oracles.KUBEADM_VERSION
    assert go_oracles.read_pinned_version("kubeadm/go.mod", "k8s.io/kubernetes") == f"v{reviewed}"
