"""Shared steps of exporting a design.

Start with ``draft`` for an exporter's state, and ``result`` for what it returns. ``folder`` lays
out the files.
"""
