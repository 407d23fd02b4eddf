"""Shared steps of writing changes back to another tool's files.

Start with ``rollout`` for what a tool's planner gets, or ``design_text`` for the edit of a design
file.
"""
