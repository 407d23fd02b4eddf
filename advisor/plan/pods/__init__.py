"""Describes what must run on a cluster: the pods of its workload and of its add-ons.

Start with ``pod_sets``. ``advisor.plan.placement`` puts them on nodes.
"""
