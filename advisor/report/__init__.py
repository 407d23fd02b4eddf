"""Render evaluation results as plain text, JSON and reports, without color or terminal control.

Start with ``summary`` for the default output of a command, or the folder of the command for its
details.
"""
