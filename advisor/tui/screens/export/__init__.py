"""The Export page: its form, its preview and its rows.

Start with ``page``. ``advisor.tui.screens.files`` writes the result.
"""
