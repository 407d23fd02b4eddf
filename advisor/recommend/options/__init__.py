"""Describes what each option of one question would change, and picks the recommended one.

Start with ``option_rows``, and then ``selection``. ``advisor.recommend.recommender`` calls both.
"""
