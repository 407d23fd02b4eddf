"""Joins the objects that run in a cluster with its design: fills fields and finds faults.

Start with ``checked_objects``. ``findings`` runs the ``checks``.
"""
