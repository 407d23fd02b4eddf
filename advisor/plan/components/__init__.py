"""Lists the AWS resources of the control plane, worker nodes, ingress and operations.

Start with the module of the component. ``advisor.plan.build`` joins their resources with those of
the network.
"""
