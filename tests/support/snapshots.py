"""Snapshots as plain text."""

from syrupy.extensions.single_file import SingleFileSnapshotExtension, WriteMode


class TextSnapshot(SingleFileSnapshotExtension):
    """One text file for each snapshot: a change reads as a difference of lines."""

    _write_mode = WriteMode.TEXT
    file_extension = "txt"
