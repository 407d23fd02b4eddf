"""Export a running cluster as a root module whose first plan only imports.

The module is written from the resources that ``import --live`` recorded, not from the design, which
cannot hold every setting. Later changes to the design become a separate patch.

Start with ``export``.
"""

from advisor.formats.terraform.takeover.resources import is_takeover

__all__ = ["is_takeover"]
