"""Evaluate Terragrunt units with the HCL evaluator, without running a command.

A unit is a Terraform root module with more sources of files and variables, so it keeps the format
name "terraform". Behavior follows Terragrunt 1.0 (``pkg/config`` and ``internal/runner/run``).

Start with ``units``. ``config`` evaluates one file.
"""
