"""Reads the keys that take either one value or a list, as many AWS and Terraform keys do."""

from typing import Any


def wrap_in_list(value: Any) -> list[Any]:
    """Return a list as it is, and any other value as the only item of one."""
    return value if isinstance(value, list) else [value]
