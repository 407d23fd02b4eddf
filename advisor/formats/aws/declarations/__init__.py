"""Describe AWS resources as ``origin.declared``, the facts that rules check.

Start with ``resources``.
"""
