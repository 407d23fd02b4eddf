"""An empty account in a network namespace, in which a folder's scripts run with the real kops."""

from __future__ import annotations

import subprocess
import time
from collections.abc import Iterator, Mapping
from contextlib import AbstractContextManager, ExitStack, contextmanager
from pathlib import Path
from typing import Final, NamedTuple

from advisor.model.design import Design
from tests.support.go_oracles import build_oracle, locate_kops_source
from tests.support.network_namespace import enter_in_network_namespace
from tests.support.programs import require_program
from tests.support.real_kops.account import Account, Instance
from tests.support.real_kops.internet import serve_internet
from tests.support.real_kops.nodes import Nodes
from tests.support.script_cluster.upstream import GATEWAY_API_URL, Upstream
from tests.support.step_scripts import open_terminal

PROGRAMS: Final = ("aws", "etcd", "go", "ip", "kube-apiserver", "kubectl", "unshare")
_CHANNEL_URL: Final = "https://raw.githubusercontent.com/kubernetes/kops/master/channels/stable"
_RECONCILE_SECONDS: Final = 1


class Run(NamedTuple):
    """The result of a command."""

    code: int
    output: str
    writes: list[str]
    """Its requests that can change the account."""
    terminated: list[Instance]


class RealKopsCluster:
    """Lives in the namespace. The output of each command stays in a log beside the folder."""

    def __init__(
        self,
        folder: Path,
        design: Design,
        programs: Mapping[str, str],
        pages: Mapping[str, str],
        stack: ExitStack,
    ) -> None:
        home, region = folder.parent, design.placement.region
        config_base = f"{design.provisioner.state_store}/{design.name}"
        self._folder, self._runs = folder, 0
        self._account = Account(region, pages[_CHANNEL_URL])
        self._nodes = Nodes(home / "pki", self._account, config_base, stack)
        proxy = serve_internet(
            home, region, pages, self._account.respond, self._nodes.start_api, self._apply_addons
        )
        self._environment = {
            **programs,
            **proxy,
            "PATH": f"{Path(__file__).with_name('bin')}:/usr/bin:/bin",
            "HOME": str(home),
            "AWS_ACCESS_KEY_ID": "testing",
            "AWS_SECRET_ACCESS_KEY": "testing",
            "AWS_DEFAULT_REGION": region,
            "AWS_EC2_METADATA_DISABLED": "true",
            "AWS_REQUEST_CHECKSUM_CALCULATION": "when_required",
            "AWS_RESPONSE_CHECKSUM_VALIDATION": "when_required",  # moto sends none
            "GOGC": "400",
            "KOPS_FEATURE_FLAGS": "-ImageDigest",  # there is no container registry
            "KOPS_STATE_STORE": design.provisioner.state_store,
        }

    def run(self, command: str, *answers: str) -> Run:
        """Run a shell command in the folder. Only with ``answers`` does it get a terminal."""
        self._runs += 1
        log, before = self._folder.with_name(f"run-{self._runs}.log"), self.list_instances()
        self._account.writes.clear()
        with log.open("w") as output, open_terminal(*answers) as terminal:
            child = subprocess.Popen(
                ["bash", "-c", command],
                cwd=self._folder,
                env=self._environment,
                stdin=terminal if answers else subprocess.DEVNULL,
                stdout=output,
                stderr=output,
            )
            while child.poll() is None:
                assert not self._account.crashes, f"moto crashed at {self._account.crashes}"
                self._nodes.reconcile()
                time.sleep(_RECONCILE_SECONDS)
        running = {instance.id for instance in self.list_instances()}
        terminated = [instance for instance in before if instance.id not in running]
        return Run(child.returncode, log.read_text(), list(self._account.writes), terminated)

    def list_instances(self) -> list[Instance]:
        """Return the running instances."""
        return self._account.list_instances()

    def _apply_addons(self) -> None:
        self._nodes.apply_addons(self._environment)


def run_kops_cluster(folder: Path, design: Design) -> AbstractContextManager[RealKopsCluster]:
    """Return a context with an account for ``folder``, which has the export of ``design``."""
    programs = {
        "REAL_AWS": require_program("aws"),
        "REAL_KOPS": str(build_oracle("kops-cli")),
        "REAL_KUBECTL": require_program("kubectl"),
    }
    pages = {
        _CHANNEL_URL: (locate_kops_source("1.37") / "channels/stable").read_text(),
        f"https://smoke-test.{design.load_balancing.domain}/": "ok",
    }
    for url in GATEWAY_API_URL.finditer((folder / "addons/install.sh").read_text()):
        pages[url[0]] = Upstream().read_gateway_crds(url[0])
    return enter_in_network_namespace(_start, folder, design, programs, pages)


@contextmanager
def _start(
    folder: Path, design: Design, programs: Mapping[str, str], pages: Mapping[str, str]
) -> Iterator[RealKopsCluster]:
    with ExitStack() as stack:
        yield RealKopsCluster(folder, design, programs, pages, stack)
