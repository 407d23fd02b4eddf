"""The work that the wizard does outside the interface thread, and its timers.

Start with ``background``. ``previews`` evaluates the options of the active question.
"""
