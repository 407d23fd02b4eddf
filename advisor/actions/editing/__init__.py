"""Edit the user's files, and confirm an edit by reading the files again.

Start with ``write_back``, which turns changes into edits. ``saving`` writes them.
"""
