"""The Design view, with the forms and dialogs that answer its questions.

Start with ``view``. ``answering`` applies an answer.
"""
