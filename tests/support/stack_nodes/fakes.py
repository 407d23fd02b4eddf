"""Stand-ins for the programs of a node. Usage: fakes.py PROGRAM ARGUMENT...

This runs hundreds of times without site-packages, so it imports little. $ACCOUNT is a folder that
all nodes share, and $NODE is the node's own.
"""

import json
import os
import re
import sys
import time

ACCOUNT, NODE = os.environ["ACCOUNT"], os.environ["NODE"]
CONTAINERS = "/run/containers"
MANIFESTS = "/etc/kubernetes/manifests"
UNITS = "/etc/systemd/system"


def read(path):
    with open(path, encoding="utf-8") as file:
        return file.read()


def write(path, text, mode="w"):
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(path, mode, encoding="utf-8") as file:
        file.write(text)


def load_instance():
    return json.loads(read(f"{NODE}/instance.json"))


def get_option(arguments, name):
    return arguments[arguments.index(name) + 1]


def get_real_path(program):
    return f"{ACCOUNT}/real/{program}"


def run_real(program, arguments):
    return os.spawnv(os.P_WAIT, get_real_path(program), [program, *arguments])


def exec_real(program, arguments):
    os.execv(get_real_path(program), [program, *arguments])


def add_program(name):
    if not os.path.exists(f"{NODE}/bin/{name}"):
        os.symlink(f"{ACCOUNT}/installable/{name}", f"{NODE}/bin/{name}")


def apt_get(arguments):
    from ami import PROGRAMS_BY_PACKAGE

    if arguments[0] == "install":
        for package in (word.partition("=")[0] for word in arguments[1:] if word[0] != "-"):
            if package not in PROGRAMS_BY_PACKAGE:
                sys.exit(f"E: Unable to locate package {package}")
            for program in PROGRAMS_BY_PACKAGE[package]:
                add_program(program)


def snap(arguments):
    assert arguments == ["install", "aws-cli", "--classic"]
    add_program("aws")


def aws(arguments):
    import fake_aws

    fake_aws.run(arguments, ACCOUNT, load_instance())


def containerd(_):
    print("SystemdCgroup = false")


def ctr(arguments):
    """Run a program of the etcd image, which can see only the mounted folders."""
    assert arguments[:5] == ["--namespace", "k8s.io", "run", "--rm", "--net-host"]
    arguments, mounts = arguments[5:], []
    while arguments[0] == "--mount":
        mounts.append(re.fullmatch(r"type=bind,src=(.+),dst=\1,options=.+", arguments[1])[1])
        arguments = arguments[2:]
    image, _, program, *arguments = arguments
    if not os.path.exists(f"/run/images/{image}"):
        sys.exit(f'ctr: image "{image}": not found')
    for path in (word for word in arguments if word.startswith("/")):
        if not path.startswith(tuple(mounts)):
            sys.exit(f"open {path}: no such file or directory")
    exec_real(program, arguments)


def get_container_pid(name):
    try:
        pid = int(read(f"{CONTAINERS}/{name}"))
        return pid if read(f"/proc/{pid}/stat").rpartition(") ")[2][0] != "Z" else None
    except (OSError, ValueError):
        return None


def crictl(arguments):
    command, subject = arguments[0], arguments[-1]
    if command == "ps":
        for name in os.listdir(CONTAINERS):
            if re.search(get_option(arguments, "--name"), name) and (
                pid := get_container_pid(name)
            ):
                print(f"{name}.{pid}")
    elif command == "stop":
        name, pid = subject.split(".")
        if get_container_pid(name) == int(pid):
            os.kill(int(pid), 9)
        while get_container_pid(name) == int(pid):
            time.sleep(0.02)
    elif command == "pull":
        write(f"/run/images/{subject}", "")
    else:
        assert command == "inspecti"
        sys.exit(not os.path.exists(f"/run/images/{subject}"))


def start_daemon(name, command):
    import subprocess

    with open(f"{NODE}/{name}.log", "a", encoding="utf-8") as log:
        child = subprocess.Popen(
            command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True
        )
    write(f"{CONTAINERS}/{name}", str(child.pid))


def systemctl(arguments):
    """Run the kubelet and one-shot services. The test starts k8s-machine and the timers."""
    verb, *names = (word for word in arguments if not word.startswith("--"))
    if names in (["kubelet"], ["kubelet.service"]):
        if verb in ("stop", "restart") and (pid := get_container_pid("kubelet")):
            crictl(["stop", f"kubelet.{pid}"])
        if verb in ("start", "restart") and not get_container_pid("kubelet"):
            start_daemon("kubelet", [f"{NODE}/bin/kubelet"])
    elif verb == "enable" and names[0].endswith(".timer"):
        write(f"{NODE}/timers/{names[0]}", read(f"{UNITS}/{names[0]}"))
    elif verb == "start" and "--no-block" in arguments:
        write(f"{NODE}/queued/{names[0]}", "")
    elif verb == "start":
        command = re.search(r"^ExecStart=(.+)", read(f"{UNITS}/{names[0]}"), re.MULTILINE)[1]
        os.execv(command.split()[0], command.split())


def kubelet(_):
    """Keep the static pods running, and register the node once the API server is ready."""
    extra_flags = {
        "etcd": ["--unsafe-no-fsync"],
        "kube-apiserver": ["--enable-priority-and-fairness=false", "--watch-cache=false"],
        # This kubelet sends no heartbeats.
        "kube-controller-manager": ["--node-monitor-grace-period=24h", "--leader-elect=false"],
    }
    registration = None
    while True:
        for name, flags in extra_flags.items():
            if os.path.exists(f"{MANIFESTS}/{name}.yaml") and not get_container_pid(name):
                # The controller manager exits if it has to wait for the API server.
                if name == "kube-controller-manager" and not os.path.exists("/run/registered"):
                    continue
                manifest = read(f"{MANIFESTS}/{name}.yaml")
                command = re.findall(r"^    - (--.+)$", manifest, re.MULTILINE)
                start_daemon(name, [get_real_path(name), *command, *flags])
        if registration is None and get_container_pid("kube-apiserver"):
            registration = [sys.executable, "-S", __file__, "register"]
            start_daemon("register", registration)
        time.sleep(0.3)


def register(_):
    """Create the Node, and the mirror pod from which kubeadm learns the etcd endpoints."""
    import socket

    instance = load_instance()
    name = instance["metadata"]["local-hostname"]
    objects = [{"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}}]
    objects[0]["metadata"]["labels"] = {"kubernetes.io/hostname": name}
    if os.path.exists(f"{MANIFESTS}/etcd.yaml"):
        annotations = {
            "kubernetes.io/config.mirror": "static",
            "kubeadm.kubernetes.io/etcd.advertise-client-urls": f"https://{instance['address']}:2379",
        }
        labels = {"component": "etcd", "tier": "control-plane"}
        metadata = {"name": f"etcd-{name}", "namespace": "kube-system"}
        metadata |= {"labels": labels, "annotations": annotations}
        spec = {"nodeName": name, "containers": [{"name": "etcd", "image": "etcd"}]}
        objects.append({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec})
    write("/run/node.json", "\n".join(map(json.dumps, objects)))
    kubeconfig = "/etc/kubernetes/super-admin.conf"
    kubeconfig = kubeconfig if os.path.exists(kubeconfig) else "/etc/kubernetes/admin.conf"
    apply = ["--kubeconfig", kubeconfig, "apply", "--validate=false", "-f", "/run/node.json"]
    ready = ["--kubeconfig", kubeconfig, "get", "--raw", "/readyz"]
    while True:
        with socket.socket() as probe:
            is_listening = probe.connect_ex((instance["address"], 6443)) == 0
        if is_listening and run_real("kubectl", ready) == 0 and run_real("kubectl", apply) == 0:
            return write("/run/registered", "")
        time.sleep(1)


def kubeadm(arguments):
    """Run kubeadm without the phases that need a real kernel, container runtime or kubelet."""
    skipped = "--skip-phases=preflight,wait-control-plane"
    if arguments[:2] == ["init", "--config"]:
        # The second half gives up after a minute, which a busy host may need to start the API.
        first = "certs,kubeconfig,etcd,control-plane,kubelet-start"
        second = "upload-config,mark-control-plane,bootstrap-token,kubelet-finalize,addon"
        if run_real("kubeadm", [*arguments, f"{skipped},{second},upload-certs,show-join-command"]):
            sys.exit(1)
        deadline = time.monotonic() + 240
        while not os.path.exists("/run/registered") and time.monotonic() < deadline:
            time.sleep(0.2)
        arguments.append(f"{skipped},{first}")
    elif arguments[:2] == ["join", "--config"]:
        arguments.append(f"{skipped},kubelet-wait-bootstrap")
    exec_real("kubeadm", arguments)


if __name__ == "__main__":
    globals()[sys.argv[1].replace("-", "_")](sys.argv[2:])
