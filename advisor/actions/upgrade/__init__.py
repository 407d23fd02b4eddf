"""The ``upgrade`` command: the plan, and the edited files of each step.

Start with ``plan``. ``steps`` writes its files.
"""
