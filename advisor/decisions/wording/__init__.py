"""The words for questions, fields and values that the wizard and the reports share.

Start with ``prompts`` for a question, ``field_titles`` for a field and ``labels`` for a value.
"""
