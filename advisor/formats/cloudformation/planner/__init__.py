"""Create and update the stack of a cluster.

``steps`` plans every update. ``folder`` and ``own_files`` only find out what has changed.
"""
