"""Describe edits of the user's files and of an export folder.

Start with ``notice``, which precedes every write.
"""
