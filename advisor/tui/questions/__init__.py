"""The view models of questions and answers, and the user's place among them.

Start with ``question``. ``step_questions`` selects those that a design is asked.
"""
