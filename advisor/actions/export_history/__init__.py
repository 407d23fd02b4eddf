"""What a folder records about its exports, and how the next one follows from that.

Start with ``record`` for what is kept, and ``changes`` for the next export.
"""
