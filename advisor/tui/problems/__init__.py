"""Lays out the Problems list and the details of a row, without widgets.

Start with ``rows``. ``table`` fits them into a pane.
"""
