"""The wizard's screens, dialogs and stylesheets, with a subpackage for each large view.

Start with ``design``, the main screen. ``dialogs`` has the frame that all dialogs share.
"""
