"""The steps that create or change a kops cluster.

``plan`` orders them. ``folder`` calls it for an export, and ``own_files`` for the user's manifests.
"""
