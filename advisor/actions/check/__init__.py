"""The ``check`` command: findings with their locations, and baselines.

Start with ``cluster``.
"""
