"""Find Terragrunt units on disk, and collect the files that their evaluation reads.

Start with ``discovery``.
"""
