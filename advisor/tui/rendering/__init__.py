"""Colors, symbols and styled text that several screens share. It has no widgets.

Start with ``theme``. ``summary`` renders the key figures of a design.
"""
