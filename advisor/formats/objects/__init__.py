"""Reads Kubernetes objects and Helm releases from any source into one inventory.

Start with ``inventory`` for the result, and ``builder`` for how it is filled.
"""
