"""Describes the node groups of a design: their AZs, scaling, hardware, labels and volumes.

Start with ``node_groups``. ``advisor.plan.capacity`` decides whether they are large enough.
"""
