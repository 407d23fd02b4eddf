"""The questions with their options, in one module for each subject.

Start with the module of the subject. ``advisor.decisions.registry`` puts them in order.
"""
