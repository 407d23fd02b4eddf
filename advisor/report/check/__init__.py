"""Render the result of ``check`` for people and for CI.

Start with ``result`` for JSON, or ``ci_formats``.
"""
