"""Name design fields for a reader whose files do not have them."""

from advisor.decisions.wording.field_titles import name_setting

__all__ = ["name_setting"]
