"""The nodes of an EKS export: AMIs, user data, volumes and NodePools.

Start with ``pools`` for node groups, and ``karpenter`` or ``auto_mode`` for NodePools.
"""
