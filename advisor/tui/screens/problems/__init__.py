"""The Problems view, which applies fixes and waives findings.

Start with ``view``. ``advisor.tui.problems`` lays out its rows.
"""
