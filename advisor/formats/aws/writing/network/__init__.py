"""The VPC of an EKS export: subnets, endpoints, flow logs and access to the API.

Start with ``vpc`` for the shared settings, and ``stack_network`` for the CloudFormation resources.
"""
