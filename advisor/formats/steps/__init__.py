"""The steps that create or change a cluster, and the scripts and pasted blocks that run them.

Start at ``step``. A tool's planner returns a ``Procedure``. ``scripts`` renders it as ``apply.sh``
or as a single script, and ``blocks`` as commands for pasting and for JSON.
"""
