"""Builds a whole design from the given answers, and fits it to a budget.

Start with ``derive``. It calls ``draft_search``, which tries several drafts and keeps the best.
``draft`` builds one of them: it runs ``advisor.recommend.stages`` and adds the ``nodes``.
docs/architecture.md defines the terms.
"""
