"""The field changes that keep a design consistent after an answer.

Start with ``dependent_changes``. A new platform, autoscaler or Region has its own module.
"""
