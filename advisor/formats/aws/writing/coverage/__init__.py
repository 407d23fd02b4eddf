"""Says for each design field whether the EKS exports write it.

Start with ``shared_fields``. The ``resource_`` modules add what only CloudFormation and Terraform
declare.
"""
