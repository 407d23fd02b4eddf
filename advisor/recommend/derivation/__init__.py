"""Builds a whole design from the given answers, and fits it to a budget.

Start with ``derive``. Its ``deriver`` builds and repairs drafts, and each ``draft`` runs the rules
in ``advisor.recommend.stages`` and then adds the ``nodes``.
"""
