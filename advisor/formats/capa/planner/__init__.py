"""Plan the change of a Cluster API cluster, which is applied to its management cluster.

``steps`` plans it. ``folder`` and ``own_files`` read the state that it starts from.
"""
