"""Turns the spellings of a bucket or a domain into the one that its field stores."""

from __future__ import annotations

import re
from typing import Final

_SCHEME: Final = "s3://"
_STATE_STORE: Final = "provisioner.state_store"
_BUCKET_WITH_SLASH: Final = re.compile(r"s3://[^/]+/")


def normalize_text_answer(path: str, text: str) -> str:
    """Return ``text`` as the field at ``path`` stores it. Any other answer stays as it is."""
    if path in (_STATE_STORE, "identity.discovery_store") and text and "://" not in text:
        return _SCHEME + text.removesuffix("/")
    # Any other URI is valid with its slash, and dropping that would change a stored answer.
    if path == _STATE_STORE and _BUCKET_WITH_SLASH.fullmatch(text):
        return text.removesuffix("/")
    if path == "platform.backup_bucket":
        return text.removeprefix(_SCHEME).removesuffix("/")
    if path == "load_balancing.domain":
        return text.lower().removesuffix(".")  # Route 53 shows a name with a final dot
    return text
