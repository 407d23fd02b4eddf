"""The Compare screen, the dialog that selects its designs, and its page to share.

Start with ``screen``.
"""
