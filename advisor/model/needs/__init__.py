"""The types of needs that the wizard's first screen can use before the questions load.

Start with ``first_needs``. ``advisor.decisions.needs`` declares all needs.
"""
