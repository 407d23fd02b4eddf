"""The screens before a design is open.

Start with ``screen``, which lists what can be opened, or ``new_design`` for the first questions.
"""
