"""The text of the decision pane: the recommendation, the option table and the option's details.

These modules only lay out what ``advisor.recommend`` computed. They contain no widgets.

Start with ``layout``.
"""
