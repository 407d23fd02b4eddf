"""The ``rules`` and ``explain`` commands: look up, create and test rules.

Start with ``lookup``, or ``examples`` for the tests of a rule.
"""
