"""Shared steps of reading another tool's files into a design.

Start with ``advisor.formats.importer``, and then the module of the subject. ``file_checks`` runs
the checks in ``data/checks``.
"""
