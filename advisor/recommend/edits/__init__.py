"""Changes an existing design for an answer, a fix or a saving.

Start with ``edit``, which decides what stays and what is derived again.
"""
