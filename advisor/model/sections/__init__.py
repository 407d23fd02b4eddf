"""The sections of a design that ``advisor.model.design`` does not define itself.

Start with ``infrastructure`` for the control plane, nodes and network, or ``shapes`` for pods.
``declarations`` holds what imported files say beyond the design.
"""
