"""Counts the IP addresses that a cluster needs, and those that its CIDRs provide.

Start with ``address_plan``. ``demand`` counts what takes addresses, and ``table`` words the result.
"""
