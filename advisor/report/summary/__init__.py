"""One-screen summaries: the default terminal output of commands whose detail is under ``-v``.

Start with the module of the command, such as ``check`` or ``cost``.
"""
