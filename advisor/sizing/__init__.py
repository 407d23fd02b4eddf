"""Chooses node groups for a design: their layout, instance types and node counts.

Import from the modules. A command that only counts nodes then does not load the planner.

Start with ``group_layout`` for the groups, ``group_sizing`` for their types, and ``counts`` for
their sizes.
"""
