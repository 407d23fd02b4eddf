"""Places the pods of a design on its nodes, and explains those that stay Pending.

Start with ``simulation``, which runs the model in ``advisor.scheduling``.
"""
