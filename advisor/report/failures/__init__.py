"""Render simulated failures, downtime estimates and game days.

Start with ``whatif``.
"""
