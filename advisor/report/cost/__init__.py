"""Render cost estimates, prices and the comparison with an AWS bill.

Start with ``estimate``.
"""
