"""Computes what a node offers to pods, and how many nodes a workload needs.

Start with ``required_sizes``. ``comparison`` sets the nodes against the workload, and
``node_templates`` describes them as kube-scheduler sees them.
"""
