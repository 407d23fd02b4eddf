"""The Textual application: its start, key bindings, theme and exit.

Start with ``app``. ``starting_app`` is the part that runs before a design is open.
"""
