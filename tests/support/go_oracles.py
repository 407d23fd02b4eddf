"""Compile the oracles that are written in Go.

Run as a module, this builds those that CI uses. Others are built on first use.
"""

from __future__ import annotations

import fcntl
import json
import os
import re
import shutil
import subprocess
import sys
from functools import cache
from pathlib import Path
from typing import Final

import pytest

from tests.support.programs import require_program

KUBEADM_VERSION: Final = "1.36.8"
KOPS_MODFILES: Final = {"1.36": "go.mod", "1.37": "kops-1.37.mod"}
LOAD_BALANCER_CONTROLLER: Final = "sigs.k8s.io/aws-load-balancer-controller/v3"

_KOPS: Final = "k8s.io/kops"
_PROGRAMS: Final = {
    "controller": LOAD_BALANCER_CONTROLLER,
    "eksctl-cli": "github.com/weaveworks/eksctl/cmd/eksctl",
    "kops-cli": f"{_KOPS}/cmd/kops",
}
"""The oracles that are another project's program, without any code of ours."""
_OPTIONAL_ORACLES: Final = {"eksctl-0.230": "github.com/weaveworks/eksctl", "kops-1.36": _KOPS}
"""The module of each oracle whose release some module proxies refuse. All others must build."""
_REFUSAL: Final = re.compile(r"(\S+@v\S+): reading \S+: (?:403|404|410) ")
_LIST_PACKAGES: Final = ("list", "-deps", "-test", ".")
_OMITTED_FROM_KOPS: Final = re.compile(r"^(docs|tests)/|/spotinst(tasks)?/")
_NO_MODULE: Final = "."

_MODULES: Final = Path(__file__).parent.parent / "conformance"
_BINARIES: Final = Path(__file__).parent.parent.parent / ".oracles"
# Read at import: each test gets an empty home, and Go keeps its caches in the real one.
_HOME: Final = {"HOME": os.environ["HOME"]} if "HOME" in os.environ else {}
# Compiling takes far longer than running, and 40% less without inlining and debug information.
# The standard library keeps inlining, because the oracles spend most of their time in it.
_COMPILER_FLAGS: Final = ("-gcflags=all=-l -dwarf=false", "-gcflags=std=-dwarf=false")


def _list_kubeadm_version_flags() -> list[str]:
    """Return the linker flags with which a release build of kubeadm sets its version."""
    major, minor, _ = KUBEADM_VERSION.split(".")
    values = {"gitVersion": f"v{KUBEADM_VERSION}", "gitMajor": major, "gitMinor": minor}
    return [f"-X k8s.io/component-base/version.{name}={value}" for name, value in values.items()]


_BUILD_COMMANDS: Final = {
    "kubeadm": ("build",),
    "etcd": ("build",),
    "capa": ("build",),
    "controller": ("build",),
    "eksctl-0.230": ("build",),
    "eksctl-0.215": ("build", "-modfile=eksctl-0.215.mod", "-tags=eksctl0215"),
    "eksctl-cli": ("build", "-modfile=eksctl-cli.mod"),
    "karpenter": ("build",),
    "kops-cli": ("build", f"-modfile={KOPS_MODFILES['1.37']}"),
    **{
        f"kops-{release}": ("test", "-c", "-vet=off", f"-modfile={modfile}")
        for release, modfile in KOPS_MODFILES.items()
    },
}


def _call_go(module: str, *arguments: str, **variables: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [require_program("go"), *arguments],
        cwd=_MODULES / module,
        env=os.environ | _HOME | {"CGO_ENABLED": "0"} | variables,
        capture_output=True,
        text=True,
        check=False,
    )


def run_go(module: str, *arguments: str) -> str:
    """Run a Go command in an oracle's module and return its output."""
    done = _call_go(module, *arguments)
    if done.returncode != 0:
        raise AssertionError(f"go {' '.join(arguments)} in {module}:\n{done.stderr}{done.stdout}")
    return done.stdout


def download_source(module: str, dependency: str) -> Path:
    """Return the source directory of a dependency of an oracle's module."""
    return Path(json.loads(run_go(module, "mod", "download", "-json", dependency))["Dir"])


def download_release(release: str) -> Path:
    """Return the source directory of ``PATH@VERSION``, which no oracle needs to depend on."""
    return download_source(_NO_MODULE, release)


@cache
def find_refused_module(name: str) -> str | None:
    """Return the ``PATH@VERSION`` that an optional oracle needs and the module proxy refuses.

    Any other failure, such as a timeout or a wrong checksum, is left for the build to report.
    """
    if name not in _OPTIONAL_ORACLES:
        return None
    module, path = name.partition("-")[0], _OPTIONAL_ORACLES[name]
    if _call_go(module, *_LIST_PACKAGES, GOPROXY="off").returncode == 0:
        return None  # everything is in the module cache
    version = read_pinned_version(f"{module}/go.mod", path)
    offered = _call_go(_NO_MODULE, "list", "-m", "-versions", "-retracted", path).stdout.split()[1:]
    if offered and version not in offered:
        return f"{path}@{version}"
    refusal = _REFUSAL.search(_call_go(module, *_LIST_PACKAGES).stderr)
    return refusal[1] if refusal else None


def read_pinned_version(modfile: str, path: str) -> str:
    """Return the version of a module that a modfile, such as ``capa/go.mod``, requires."""
    text = (_MODULES / modfile).read_text("utf-8")
    return re.findall(rf"(?m)^\t{re.escape(path)} (v\S+)", text)[0]


def describe_refusal(name: str) -> str:
    module = find_refused_module(name)
    return f"The {name} oracle cannot be built: the module proxy refuses {module}."


def select_kops_release() -> str:
    """Return the kops release that the checks were derived from, or the next if that is refused."""
    return "1.37" if find_refused_module("kops-1.36") else "1.36"


def select_eksctl_release() -> str:
    """Return the eksctl release that the checks were derived from, or 0.215 if that is refused."""
    return "0.215" if find_refused_module("eksctl-0.230") else "0.230"


def locate_kops_source(release: str) -> Path:
    """Return the source directory of a kops release, whose channel files its AWS mock reads."""
    version = read_pinned_version(f"kops/{KOPS_MODFILES[release]}", _KOPS)
    return download_release(f"{_KOPS}@{version}")


def _copy_kops_without_spotinst() -> None:
    """Copy kops 1.37 to where its modfile expects it, without the code that calls Spot.io.

    Some module proxies refuse the Spot.io SDK, and kops uses it only behind a feature flag.
    """
    source, copy = locate_kops_source("1.37"), _BINARIES / "kops-1.37-source"
    shutil.rmtree(copy, ignore_errors=True)
    for folder in (source, _MODULES / "kops" / "_without_spotinst"):
        for file in filter(Path.is_file, folder.rglob("*")):
            relative = file.relative_to(folder)
            if folder is source and _OMITTED_FROM_KOPS.search(relative.as_posix()):
                continue
            (copy / relative).parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(file, copy / relative)  # not its mode: the module cache is read-only
    requirements = (copy / "go.mod").read_text("utf-8")
    (copy / "go.mod").write_text(re.sub(r".*/spotinst-sdk-go .*\n", "", requirements), "utf-8")
    # The modfile lowers client-go to 0.36, where this type has its earlier name.
    clientset = copy / "pkg/client/clientset_generated/clientset/clientset.go"
    code = clientset.read_text("utf-8")
    clientset.write_text(code.replace("DiscoveryInterfaces", "DiscoveryInterface"), "utf-8")


@cache
def build_oracle(name: str) -> Path:
    """Return the binary of an oracle, such as ``capa`` or ``kops-1.37``, built if out of date.

    Skips the current test if the oracle is optional and the module proxy refuses its source.
    """
    if find_refused_module(name):
        pytest.skip(describe_refusal(name))
    linker_flags = ["-s", "-w", *(_list_kubeadm_version_flags() if name == "kubeadm" else ())]
    flags = (*_COMPILER_FLAGS, "-buildvcs=false", f"-ldflags={' '.join(linker_flags)}")
    binary = _BINARIES / name
    _BINARIES.mkdir(exist_ok=True)
    with (_BINARIES / "build.lock").open("w") as lock:
        # One build at a time: two would each compile the packages that they share.
        fcntl.flock(lock, fcntl.LOCK_EX)
        if name in ("kops-1.37", "kops-cli"):
            _copy_kops_without_spotinst()
        package = _PROGRAMS.get(name, ".")
        run_go(name.partition("-")[0], *_BUILD_COMMANDS[name], *flags, "-o", str(binary), package)
    return binary


def build_default_oracles() -> None:
    """Build what CI uses, and warn of each oracle that is refused.

    With ``REQUIRE_DEFAULT_ORACLES=1``, which a release sets, a refusal is an error instead.
    """
    refused = list(filter(find_refused_module, _OPTIONAL_ORACLES))
    if refused and os.environ.get("REQUIRE_DEFAULT_ORACLES", "") not in ("", "0"):
        hint = "A release needs these checks. Set GOPROXY to a proxy that serves the modules."
        sys.exit("\n".join([*map(describe_refusal, refused), hint]))
    eksctl, kops = f"eksctl-{select_eksctl_release()}", f"kops-{select_kops_release()}"
    for name in (eksctl, kops):
        build_oracle(name)
    consequences = {
        "eksctl-0.230": "eksctl 0.215 checks the exports instead.",
        "kops-1.36": "kops 1.37 checks the exports instead.",
    }
    for name in refused:
        sys.stderr.write(f"WARNING: {describe_refusal(name)} {consequences[name]}\n")


if __name__ == "__main__":
    build_default_oracles()
