"""Load a cluster and the workload that runs in it, from any kind of input.

Start with ``load``, which returns the ``Cluster`` of ``cluster``.
"""
