"""Records the answers that a user gave, and applies one with the fields that follow.

Start with ``applying``. ``given`` holds the answers that a derivation must keep.
"""
