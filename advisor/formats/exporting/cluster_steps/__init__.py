"""The steps that the planners of several tools share. Those for EKS are in ``aws.steps``.

Start with ``common``.
"""
