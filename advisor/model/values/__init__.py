"""Validates and computes single AWS and Kubernetes values, without a design.

Start with the module of the value, such as ``cidrs``, ``arns``, ``labels`` or ``tags``.
"""
