"""How a target describes its cluster to ``deployment``. It depends on no target.

Start with ``description``.
"""
