"""The design that is open in the wizard: its edits, its storage and its original files.

Start with ``open_design``. ``design_edits`` makes every edit.
"""
