"""Stop or cut off instances of a booted stack, and find out whether its API still takes writes."""

from __future__ import annotations

import base64
import json
import subprocess
import time
from collections import Counter
from collections.abc import Callable, Collection, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from http import HTTPStatus
from itertools import count
from typing import Final, NamedTuple
from urllib.parse import urlsplit

import yaml

from tests.support.self_managed_stacks import Document
from tests.support.stack_nodes.account import Account, Node

_DEADLINE_SECONDS: Final = 600
"""Reaching it is an error, never a verdict."""
_FAILED_ELECTIONS: Final = 5
_HOST_ENV: Final = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin"}
_CONFIG_MAPS: Final = "/api/v1/namespaces/default/configmaps"
_ETCDCTL: Final = (
    "cd /etc/kubernetes/pki/etcd && $ACCOUNT/real/etcdctl --endpoints https://127.0.0.1:2379 "
    "--cacert ca.crt --cert healthcheck-client.crt --key healthcheck-client.key"
)
_COMPONENT_KINDS: Final = {"ControlPlane": "machine", "Etcd": "etcd-machine"}


class Instance(NamedTuple):
    """A control plane node or an etcd instance, where the template puts it."""

    group: str
    role: str
    zone: str
    component: str
    """Its name for ``whatif --fail``."""


def list_instances(tree: Document) -> list[Instance]:
    """Return the control plane nodes and etcd instances, with the AZs of their subnets."""
    resources, instances, seen = tree["Resources"], [], Counter()
    for role, kind in _COMPONENT_KINDS.items():
        for group, resource in resources.items():
            if group.startswith(role) and resource["Type"].endswith("::AutoScalingGroup"):
                (subnet,) = resource["Properties"]["VPCZoneIdentifier"]
                parameter = resources[subnet["Ref"]]["Properties"]["AvailabilityZone"]["Ref"]
                zone = tree["Parameters"][parameter]["Default"]
                seen[role, zone] += 1
                suffix = f"-{seen[role, zone]}" if seen[role, zone] > 1 else ""
                instances.append(Instance(group, role, zone, f"{kind}:{zone}{suffix}"))
    return instances


def _wait_until(condition: Callable[[], object], subject: str) -> None:
    deadline = time.monotonic() + _DEADLINE_SECONDS
    while not condition():
        assert time.monotonic() < deadline, f"Gave up waiting until {subject}."
        time.sleep(0.5)


class ApiClient:
    """A client in no AZ, which chooses API servers by the template's target group."""

    def __init__(self, account: Account) -> None:
        self._account = account
        resources = account.tree["Resources"]
        self._target_group = resources["ApiTargets"]["Properties"]
        interfaces = [target["Id"]["Fn::GetAtt"][0] for target in self._target_group["Targets"]]
        self.targets = [resources[name]["Properties"]["PrivateIpAddress"] for name in interfaces]
        self.acknowledged: set[str] = set()
        self._numbers = count(1)

        node = account.list_nodes("ControlPlane")[0]
        config = yaml.safe_load((node.root / "etc/kubernetes/admin.conf").read_text())
        cluster, user = config["clusters"][0]["cluster"], config["users"][0]["user"]
        self._server = urlsplit(cluster["server"]).netloc
        self._credentials = []
        for option, encoded in (
            ("cacert", cluster["certificate-authority-data"]),
            ("cert", user["client-certificate-data"]),
            ("key", user["client-key-data"]),
        ):
            path = account.folder / f"client-{option}.pem"
            path.write_bytes(base64.b64decode(encoded))
            self._credentials += [f"--{option}", str(path)]

    def _request(self, target: str, url: str, *options: str) -> tuple[int, str]:
        """Return the HTTP status, which is 0 without an answer, and the body."""
        route = f"::{target}:{self._target_group['Port']}"
        curl = ["curl", "--disable", "--silent", "--connect-to", route, "--connect-timeout", "3"]
        result = subprocess.run(
            [*self._account.enter, *curl, "--write-out", "\n%{http_code}", *options, url],
            capture_output=True,
            text=True,
            check=False,
            env=_HOST_ENV,
        )
        body, _, status = result.stdout.rpartition("\n")
        return int(status), body

    def _call_api(self, target: str, path: str, *options: str) -> tuple[int, str]:
        # The server gives up long before the client, so that a failure is the server's answer.
        url = f"https://{self._server}{path}?timeout=5s"
        return self._request(target, url, *self._credentials, "--max-time", "60", *options)

    def is_healthy(self, target: str) -> bool:
        """Run the health check. An NLB has no credentials and verifies no certificate."""
        scheme = self._target_group["HealthCheckProtocol"].lower()
        url = f"{scheme}://{target}{self._target_group['HealthCheckPath']}"
        return self._request(target, url, "--insecure", "--max-time", "10")[0] == HTTPStatus.OK

    def write(self, target: str) -> int:
        """Create a ConfigMap with a new name, and return the HTTP status."""
        name = f"write-{next(self._numbers)}"
        status, _ = self._call_api(
            target,
            _CONFIG_MAPS,
            *("--header", "Content-Type: application/json"),
            *("--data", json.dumps({"metadata": {"name": name}})),
        )
        if status == HTTPStatus.CREATED:
            self.acknowledged.add(name)
        return status

    def write_through_load_balancer(self) -> dict[str, int]:
        """Write to every target that could get the connection, and return the status of each."""
        with ThreadPoolExecutor(len(self.targets)) as pool:
            checks = zip(self.targets, pool.map(self.is_healthy, self.targets), strict=True)
            # An NLB without a healthy target fails open, and uses them all.
            chosen = [target for target, is_healthy in checks if is_healthy] or self.targets
            return dict(zip(chosen, pool.map(self.write, chosen), strict=True))

    def list_lost_writes(self) -> set[str]:
        """Return the acknowledged ConfigMaps that the cluster does not have."""
        stored: set[str] = set()

        def read_names() -> bool:
            status, body = self._call_api(self.targets[0], _CONFIG_MAPS)
            if status == HTTPStatus.OK:
                stored.update(item["metadata"]["name"] for item in json.loads(body)["items"])
            return status == HTTPStatus.OK

        _wait_until(read_names, "the API lists the ConfigMaps")
        return self.acknowledged - stored


def _read_etcd_status(node: Node) -> Document | None:
    result = node.attempt(f"{_ETCDCTL} endpoint status --write-out json")
    return json.loads(result.stdout)[0]["Status"] if result.returncode == 0 else None


def _count_failed_elections(node: Node) -> int:
    """Return how often a member has campaigned since it last had a leader."""
    log = (node.folder / "etcd.log").read_text()
    return log.rpartition("elected leader")[2].count("is starting a new election")


def _can_connect(source: Node, target: Node) -> bool:
    # The kernel rejects the connection to a closed port, however busy the processes are.
    curl = f"$ACCOUNT/real/curl --silent --connect-timeout 1 http://{target.address}:1"
    return "refused" in source.attempt(f"{curl} --verbose").stderr


class Outages:
    """Fails instances of a running cluster, and restores them afterwards."""

    def __init__(self, account: Account) -> None:
        self._account = account
        self._api_nodes = account.list_nodes("ControlPlane")
        self._etcd_nodes = account.list_nodes("Etcd") or self._api_nodes
        self._client = ApiClient(account)
        account.run_in_vpc("ip link add island type bridge && ip link set island up")
        self._wait_for_recovery()

    def accepts_writes(self, groups: Collection[str], *, cut_off: bool) -> bool:
        """Return whether the API takes writes while ``groups`` are stopped, or cut off."""
        nodes = [self._account.nodes[group] for group in groups]
        self._move_leader_to(nodes)
        with self._cut_off(nodes) if cut_off else self._stop(nodes):
            verdict = self._find_verdict(nodes)
        self._wait_for_recovery()
        assert not self._client.list_lost_writes()
        return verdict

    def _move_leader_to(self, nodes: list[Node]) -> None:
        """Make the outage take the leader, which is the harder case and the same in every run."""
        successor = next((node for node in self._etcd_nodes if node in nodes), None)
        if successor is None:
            return

        def move_leader() -> bool:
            status = _read_etcd_status(successor)
            if status is None:
                return False
            member = status["header"]["member_id"]
            if status.get("leader") == member:
                return True
            for node in self._etcd_nodes:  # all but the leader reject it
                node.attempt(f"{_ETCDCTL} move-leader {member:x}")
            return False

        _wait_until(move_leader, f"{successor.group} leads etcd")

    def _plug(self, nodes: list[Node], setting: str) -> None:
        """Apply a bridge setting to the VPC's end of each network interface of ``nodes``."""
        command = [*self._account.enter, "ip", "-json", "link"]
        links = json.loads(subprocess.check_output(command, env=_HOST_ENV))
        names = {link["ifindex"]: link["ifname"] for link in links}
        for node in nodes:
            for index in node.run("cat /sys/class/net/eth*/iflink").split():
                self._account.run_in_vpc(f"ip link set {names[int(index)]} {setting}")

    @contextmanager
    def _stop(self, nodes: list[Node]) -> Iterator[None]:
        """Disconnect the nodes, kill their etcd members, and freeze their other processes.

        The rest of the cluster cannot tell this from a power loss, and restarting each API server
        would take longer than all the trials.
        """
        self._plug(nodes, "nomaster")  # first, because a power loss closes no connection
        signal = "for id in $(crictl ps --name {}); do kill -{} ${{id##*.}}; done"
        for node in nodes:
            node.run(signal.format("kube", "STOP"))
            node.run(signal.format("etcd", "KILL"))
        yield
        self._plug(nodes, "master vpc")
        for node in nodes:
            node.run(signal.format("kube", "CONT"))  # the kubelet starts etcd again

    @contextmanager
    def _cut_off(self, nodes: list[Node]) -> Iterator[None]:
        self._plug(nodes, "master island")
        first = nodes[0]
        _wait_until(
            lambda: all(_can_connect(first, node) for node in nodes),
            "the instances of the AZ reach each other",
        )
        for node in self._account.list_nodes("ControlPlane|Etcd"):
            assert node in nodes or not _can_connect(first, node)
        yield
        self._plug(nodes, "master vpc")

    def _find_verdict(self, failed: list[Node]) -> bool:
        """Write until it works, or until the cluster itself shows that waiting cannot help.

        That takes an error from every API server that is left, while every etcd member that is
        left keeps losing elections. Nothing here knows how many members make a quorum.
        """
        servers = [node.address for node in self._api_nodes if node not in failed]
        members = [node for node in self._etcd_nodes if node not in failed]

        def is_leaderless() -> bool:
            return all(_count_failed_elections(node) >= _FAILED_ELECTIONS for node in members)

        deadline = time.monotonic() + _DEADLINE_SECONDS
        while True:
            was_leaderless = is_leaderless()
            statuses = self._client.write_through_load_balancer()
            if set(statuses.values()) == {HTTPStatus.CREATED}:
                return True
            if not servers and not any(statuses.values()):
                return False
            errors = [statuses.get(each, 0) >= HTTPStatus.INTERNAL_SERVER_ERROR for each in servers]
            if servers and all(errors) and was_leaderless and is_leaderless():
                return False
            assert time.monotonic() < deadline, f"No verdict. The last writes got {statuses}."
            time.sleep(0.5)

    def _wait_for_recovery(self) -> None:
        client = self._client
        for node in self._etcd_nodes:
            _wait_until(
                lambda node=node: node.attempt(f"{_ETCDCTL} endpoint health").returncode == 0,
                f"etcd on {node.group} is healthy",
            )
        for target in client.targets:
            _wait_until(
                lambda target=target: (
                    client.is_healthy(target) and client.write(target) == HTTPStatus.CREATED
                ),
                f"the API server at {target} takes writes",
            )
