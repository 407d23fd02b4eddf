"""The view model and the wording of the Nodes screen.

Start with ``question``.
"""
