"""The design: its immutable types, its file format, and what can be read from it alone.

Start with ``design``. ``vocabulary`` has the allowed values, ``paths`` and ``changes`` read and set
fields by path, and ``derived_fields`` records which values the user gave.
"""
