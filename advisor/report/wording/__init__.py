"""The words for findings, scenarios and amounts that several commands and the wizard share.

Start with the module of the subject, such as ``findings`` or ``totals``.
"""
