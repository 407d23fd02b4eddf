"""The date on which the tests run. A test of aging states its own."""

from __future__ import annotations

from typing import Final

from advisor.catalog import bundled

TODAY: Final = bundled().as_of
