"""The commands that check and fix: ``check``, ``explain``, ``fix``, ``upgrade``, ``rules``.

Start with the module of the command.
"""
