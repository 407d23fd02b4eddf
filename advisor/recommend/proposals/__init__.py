"""Proposes whole designs: the recommended one, its alternatives, and other environments.

Start with ``proposing``. ``alternatives`` derives the designs, and ``titles`` names them.
"""
