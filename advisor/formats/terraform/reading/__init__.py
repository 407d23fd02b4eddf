"""Read a cluster from a plan, a state or an evaluated configuration.

Start with ``documents``, which loads the input, and then ``reader``.
"""
