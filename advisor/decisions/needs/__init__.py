"""The needs that a user can state for a new cluster, and the settings that they imply.

Start with ``declarations``, which lists them. ``need`` has the data types.
"""
