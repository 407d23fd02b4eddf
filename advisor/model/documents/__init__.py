"""Converts between a design and the text of its file, and merges versions of it.

Start with ``document``. ``validation_errors`` words what is wrong with a file.
"""
