"""Estimates the monthly volumes of traffic and logs.

Start with ``data_transfer``. ``usage`` supplies the volumes of the workload, and ``replication``
those that the cluster itself causes.
"""
