"""The default versions, for tests that must still pass when the data raises them.

A test of one particular version sets that version in its design instead.
"""

from __future__ import annotations

from typing import Final

from advisor.catalog import bundled
from advisor.versions import next_minor_version

KUBERNETES: Final = bundled().limit("kubernetes.recommended").text
"""The minor version of the current presets."""
NEXT_KUBERNETES: Final = next_minor_version(KUBERNETES)
"""The first minor version for which some charts have no release."""
KOPS_RELEASE: Final = bundled().limit("kops.default_release").text
KOPS_PATCH: Final = bundled().limit("kops.reviewed_patch", KOPS_RELEASE).text
