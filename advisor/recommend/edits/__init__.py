"""Changes an existing design for an answer, a fix or a saving.

Start with ``edit``, which decides what is held and what is derived again. docs/architecture.md
defines the terms.
"""
