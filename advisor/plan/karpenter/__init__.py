"""Predicts the nodes that the NodePools of Karpenter and EKS Auto Mode launch.

Start with ``node_pools``, which counts them. ``node_claims`` finds their instance types.
"""
