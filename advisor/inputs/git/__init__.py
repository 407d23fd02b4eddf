"""Read a git repository without changing it, and without running its filters or hooks.

Start with ``commands``, which runs git. ``revision_folder`` lays out the files of a revision.
"""
