"""The ``fix`` command, for designs and for the files of other tools.

Start with ``design`` for a design, and ``advise`` for other files.
"""
