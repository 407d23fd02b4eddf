"""Takes a bucket as its name or as its S3 URI, whichever of the two its field stores."""

from __future__ import annotations

from typing import Final

_SCHEME: Final = "s3://"
_URI_FIELDS: Final = frozenset({"provisioner.state_store", "identity.discovery_store"})
_NAME_FIELDS: Final = frozenset({"platform.backup_bucket"})


def convert_bucket_answer(path: str, text: str) -> str:
    """Return ``text`` as the field at ``path`` stores it. Any other answer stays as it is."""
    if path in _URI_FIELDS and text and "://" not in text:
        return _SCHEME + text.removesuffix("/")
    if path in _NAME_FIELDS:
        return text.removeprefix(_SCHEME).removesuffix("/")
    return text
