"""Read AWS bills from Cost Explorer, and compare them with a cost estimate.

Start with ``reading``, which returns a ``statement``. ``reconciliation`` compares it with the
estimate.
"""
