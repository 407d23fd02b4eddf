"""Computes what a node offers to pods, and how many nodes a workload needs.

Start with ``required_sizes``. ``comparison`` compares the capacity of the nodes with the workload,
and ``node_templates`` describes the nodes as kube-scheduler sees them.
"""
