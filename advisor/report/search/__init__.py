"""Render the designs and savings that ``propose`` and ``explore`` find.

Start with ``proposals`` for ``propose``, and ``results`` for ``explore``.
"""
