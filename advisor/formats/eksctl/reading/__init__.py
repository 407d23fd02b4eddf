"""Reads an eksctl config into a design, without importing the exporter.

Start with ``cluster``.
"""
