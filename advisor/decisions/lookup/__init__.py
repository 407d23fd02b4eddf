"""Finds the question and the value that typed text means, and suggests others if it fails.

Start with ``question_names`` for a question, and ``typed_values`` for its answer.
"""
