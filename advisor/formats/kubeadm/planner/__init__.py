"""Plan a change as in "Reconfiguring a kubeadm cluster" of the Kubernetes documentation.

``steps`` plans it. ``folder`` and ``own_files`` read the state that it starts from.
"""
