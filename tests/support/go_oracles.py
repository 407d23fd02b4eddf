"""Compile the oracles that are written in Go.

Run as a module, this builds those that ``make conformance`` uses. Others are built on first use.
"""

from __future__ import annotations

import fcntl
import json
import os
import subprocess
from functools import cache
from pathlib import Path
from typing import Final

from tests.support.programs import require_program

KUBEADM_VERSION: Final = "1.36.4"
KOPS_MODFILES: Final = {"1.36": "-modfile=go.mod", "1.37": "-modfile=kops-1.37.mod"}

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
    "eksctl": ("build",),
    **{
        f"kops-{release}": ("test", "-c", "-vet=off", modfile)
        for release, modfile in KOPS_MODFILES.items()
    },
}


def run_go(module: str, *arguments: str) -> str:
    """Run a Go command in an oracle's module and return its output."""
    done = subprocess.run(
        [require_program("go"), *arguments],
        cwd=_MODULES / module,
        env=os.environ | _HOME | {"CGO_ENABLED": "0"},
        capture_output=True,
        text=True,
        check=False,
    )
    if done.returncode != 0:
        raise AssertionError(f"go {' '.join(arguments)} in {module}:\n{done.stderr}")
    return done.stdout


def download_source(module: str, dependency: str, *arguments: str) -> Path:
    """Return the source directory of a dependency of an oracle's module."""
    answer = json.loads(run_go(module, "mod", "download", *arguments, "-json", dependency))
    return Path(answer["Dir"])


@cache
def build_oracle(name: str) -> Path:
    """Return the binary of an oracle, such as ``eksctl`` or ``kops-1.37``, built if out of date."""
    linker_flags = ["-s", "-w", *(_list_kubeadm_version_flags() if name == "kubeadm" else ())]
    flags = (*_COMPILER_FLAGS, "-buildvcs=false", f"-ldflags={' '.join(linker_flags)}")
    binary = _BINARIES / name
    _BINARIES.mkdir(exist_ok=True)
    with (_BINARIES / f"{name}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # pytest workers share the binary
        run_go(name.partition("-")[0], *_BUILD_COMMANDS[name], *flags, "-o", str(binary), ".")
    return binary


if __name__ == "__main__":
    for oracle in ("kubeadm", "etcd", "capa", "eksctl", "kops-1.36"):
        build_oracle(oracle)
