"""The booted nodes of a stack, as the instances of a ``StackAccount``.

This also stands in for the API load balancer, and for what the kubelet and the cloud controller
manager write to a Node.
"""

import json
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

from tests.support.fake_tools.call import ToolError

_ADMIN_CONF = "etc/kubernetes/admin.conf"
_PATH = {"PATH": "/usr/bin:/bin"}


class BootedInstances:
    """Runs commands on the nodes of an ``Account``, and boots their replacements."""

    def __init__(self, account):
        self.account, self.stack_id = account, account.stack_id
        self.while_terminated = lambda group: None
        """Runs after each termination, before the replacement is launched."""
        self._pool, self._boots = ThreadPoolExecutor(), []

    @property
    def tree(self):
        return self.account.tree

    @tree.setter
    def tree(self, template):
        self.account.tree = template

    def list_running(self, sizes):
        return [(node.id, group) for group, node in self.account.nodes.items()]

    def get_lifecycle_state(self, instance):
        return "InService"

    def has_agent(self, instance):
        return True

    def list_backups(self):
        return self.account.list_backups()

    def run(self, instances, command):
        nodes = {node.id: node for node in self.account.nodes.values()}
        results = self._pool.map(lambda instance: nodes[instance].attempt(command), instances)
        return dict(zip(instances, results, strict=True))

    def sleep(self, call):
        """A long pause lasts until the replacement has booted, which also reports its failure."""
        if int(call.arguments[0]) > 3:
            time.sleep(2)
            while self._boots:
                self._boots.pop().result()
        return ""

    def replace(self, instance, group):
        old = self.account.nodes[group]
        assert old.id == instance
        old.terminate()
        self.while_terminated(group)
        (node,) = self.account.launch(group)

        def boot():
            node.run_user_data()
            node.start_service()
            if not group.startswith("Etcd"):
                self.kubectl("delete", "node", old.name)
                self.register(node)

        self._boots.append(self._pool.submit(boot))
        return node.id

    def register(self, node):
        """Create a Ready node with its provider ID."""
        spec = {"providerID": f"aws:///eu-central-1a/{node.id}"}
        manifest = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": node.name}}
        self.apply(manifest | {"spec": spec})
        version = node.run("kubeadm version --output short").strip()
        ready = {"type": "Ready", "status": "True"}
        self.set_status("node", node.name, conditions=[ready], nodeInfo={"kubeletVersion": version})

    def apply(self, *objects):
        text = "\n".join(map(json.dumps, objects))
        self.kubectl("apply", "--server-side", "--validate=false", "-f", "-", text=text)

    def set_status(self, kind, name, **status):
        patch = json.dumps({"status": status})
        self.kubectl("patch", kind, name, "--subresource=status", "--type=merge", "--patch", patch)

    def read_admin_conf(self):
        paths = (node.root / _ADMIN_CONF for node in self.account.list_nodes("ControlPlane"))
        return next(path for path in paths if path.exists()).read_text()

    def check_targets(self):
        nodes = self.account.list_nodes("ControlPlane")
        return {node.address: self._is_ready(node) for node in nodes}

    def _is_ready(self, node):
        curl = [self.account.folder / "real/curl", "-fsk", "--max-time", "10"]
        command = [*self.account.enter, *curl, f"https://{node.address}:6443/readyz"]
        return subprocess.run(command, capture_output=True, env=_PATH, check=False).returncode == 0

    def kubectl(self, *arguments, text="", kubeconfig="", directory=None):
        """Run the real kubectl in the VPC, against an API server that is ready."""
        node = next(filter(self._is_ready, self.account.list_nodes("ControlPlane")), None)
        if node is None:
            raise ToolError("Unable to connect to the server: dial tcp: i/o timeout")
        program = [self.account.folder / "real/kubectl", f"--server=https://{node.address}:6443"]
        variables = {
            "KUBECONFIG": kubeconfig or node.root / _ADMIN_CONF,
            "HOME": self.account.folder,
        }
        done = subprocess.run(
            [*self.account.enter, *program, *arguments],
            input=text,
            capture_output=True,
            text=True,
            cwd=directory,
            env=_PATH | variables,
            check=False,
        )
        if done.returncode:
            raise ToolError(done.stderr, done.returncode)
        return done.stdout

    def answer_kubectl(self, call):
        kubeconfig = call.environment.get("KUBECONFIG", "/dev/null")
        return self.kubectl(
            *call.arguments, text=call.input, kubeconfig=kubeconfig, directory=call.directory
        )
