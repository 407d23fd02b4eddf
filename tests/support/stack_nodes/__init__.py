"""Run the nodes of a self-managed stack on this host, from their unmodified user data.

Each node has its own mount, network and process namespaces, inside a user namespace, so no
privileges are needed and nothing outside the test can be reached. kubeadm, kubectl, etcd,
kube-apiserver, kube-controller-manager and ``ip`` are real. ``fakes.py`` has the rest.
"""
