"""A cluster that is open for editing: its files, and the edits that are not written yet.

Start with ``cluster``.
"""
