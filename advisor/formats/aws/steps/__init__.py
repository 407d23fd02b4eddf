"""The steps for a running EKS cluster that its tools share. They read CLUSTER and REGION.

Start with ``cluster``, which connects to the cluster.
"""
