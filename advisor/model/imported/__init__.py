"""Says which fields of an imported design were read, assumed or unknown.

Start with ``knowledge`` in ``assumed_fields``.
"""
