"""The dialogs and steps that open, save and copy designs, and that write exports.

Start with ``design_files`` for a design, and ``export_writing`` for an export.
"""
