"""Find the root modules of a repository, with their files and environments.

Start with ``root_modules``.
"""
