"""Widgets that display data and post messages. They do not evaluate, save or export designs.

Start with ``question_pane`` for a question, or ``row_page`` for a list with a preview.
"""
