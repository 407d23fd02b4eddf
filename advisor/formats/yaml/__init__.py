"""Parse YAML and JSON with source positions, and edit them in place.

Start with ``documents`` to parse, and ``splice`` to edit.
"""
