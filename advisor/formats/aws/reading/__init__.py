"""Read the design fields of an EKS cluster from AWS resources.

Start with ``aws.cluster_import``, which reads the parts in order. ``context`` has their
shared state.
"""
