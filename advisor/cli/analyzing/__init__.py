"""The commands for cost and availability: ``cost``, ``whatif``, ``compare``, ``explore``.

Start with the module of the command.
"""
