"""Decides which of two designs is better, and says why.

Start with ``ordering``. ``requirements`` tests the goals, ``preferences`` loads
``data/preferences.yaml``, and ``reasons`` words the result.
"""
