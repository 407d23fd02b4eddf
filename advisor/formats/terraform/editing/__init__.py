"""The parts of writing a design change to Terraform files: which argument, how, and its effect.

Start with ``patch``.
"""
