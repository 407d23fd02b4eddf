"""Readers and exporters for other tools' files, with one package per tool.

Start with ``base`` for the ``Format`` interface, ``importer`` to read, and ``writing`` to export.
"""
