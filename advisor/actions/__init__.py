"""Use cases shared by the Python API, the CLI, the wizard and the MCP server.

A use case returns a complete result and prints nothing. ``advisor.report`` renders results, and
``advisor.api`` lists the use cases that are public.

Start with the module or the folder of the command. ``context`` loads prices, rules and settings.
"""
