"""The programs that a node has. Its PATH holds nothing else."""

from typing import Final

# A subset of Canonical's Ubuntu 24.04 server AMI. Check its package manifest before adding one.
REAL_PROGRAMS: Final = (
    *("awk", "bash", "cat", "cp", "cut", "date", "flock", "grep", "head", "install", "ip", "mv"),
    *("base64", "mountpoint", "openssl", "readlink", "rm", "sed", "sha256sum", "sort", "tail"),
    *("touch", "tr"),
)
IGNORED_PROGRAMS: Final = (
    *("apt-mark", "hostnamectl", "mkfs.ext4", "modprobe", "mount", "swapoff", "sysctl"),
)
"""They would change the host's kernel or disks, so they succeed without doing anything."""
FAKE_PROGRAMS: Final = ("apt-get", "blkid", "curl", "lsb_release", "sleep", "snap", "systemctl")

# kubernetes/release, cmd/krel/templates/latest/metadata.yaml: from 1.32 on, the kubeadm package
# depends on no other package.
PROGRAMS_BY_PACKAGE: Final = {
    "containerd.io": ("containerd", "ctr"),
    "cri-tools": ("crictl",),
    "kubeadm": ("kubeadm",),
    "kubectl": ("kubectl",),
    "kubelet": ("kubelet",),
    "openssl": (),
}
