"""Reads kops manifests into a design, without importing the exporter.

Start with ``cluster``.
"""
