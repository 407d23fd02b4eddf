"""Evaluate the variables, expressions and modules of a configuration, as Terraform does.

Start with ``module_instance``. ``expressions`` evaluates one expression.
"""
