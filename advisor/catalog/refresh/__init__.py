"""Fetch prices from AWS. Only this package imports boto3, and it does so lazily.

`advisor.catalog.prices` reads the files that this package writes.

Start with ``run``.
"""
