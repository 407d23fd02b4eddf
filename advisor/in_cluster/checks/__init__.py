"""The checks of Kubernetes objects, one module for each subject.

Start with ``advisor.in_cluster.findings``, which runs them.
"""
