"""The ``compare`` command, for several clusters and for two git revisions.

Start with ``clusters``, or ``revision`` for git.
"""
