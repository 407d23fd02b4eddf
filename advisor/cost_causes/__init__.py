"""Finds and words why two designs differ in cost, for comparisons and recommendations alike.

Start with ``part_causes``, and then ``wording``.
"""
