"""Lay out text for a terminal. Nothing here knows about clusters.

Start with ``screen``.
"""
