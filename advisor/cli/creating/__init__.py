"""The commands that create a design: ``open``, ``propose``, ``import``, ``ask``, ``designs``.

Start with the module of the command. ``dialogue`` asks the questions of ``ask``.
"""
