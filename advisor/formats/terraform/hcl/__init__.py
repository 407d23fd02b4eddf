"""The HCL language: syntax, types and values, and a writer.

Start with ``syntax``, and then ``values``.
"""
