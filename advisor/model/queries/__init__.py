"""Small facts that follow from a design alone, and that several layers need.

Start with the module of the subject, such as ``node_platforms`` or ``zone_goals``. A fact that
needs the catalog belongs in ``advisor.plan``.
"""
