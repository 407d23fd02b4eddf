"""The ``export`` command: choose a target, and write a file or a folder.

Start with ``design``, which generates the files. ``plan`` decides what happens at the destination,
and ``folder`` writes a folder.
"""
