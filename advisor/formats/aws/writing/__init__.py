"""Computes what the eksctl, CloudFormation, Terraform and Cluster API exports share for EKS.

Start with ``features`` for what a design uses, and ``resource_selection`` for what an export
creates. Each subpackage holds one subject.
"""
