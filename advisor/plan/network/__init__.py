"""Plans the VPC of a design: its subnets, egress and endpoints.

Start with ``vpc_resources``. ``worker_subnets`` follows the path from each subnet that runs pods.
"""
