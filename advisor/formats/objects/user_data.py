"""Describes the user data of an EC2NodeClass without keeping its text, which can be secret."""

from __future__ import annotations

import re
from typing import Final

from advisor.formats.objects.fields import Object, is_unknown

_BOOTSTRAP_CALL: Final = re.compile(r"(?m)^\s*(?:sudo |bash |exec )*/etc/eks/bootstrap\.sh\b")
_NODEADM_CALL: Final = re.compile(r"(?m)^\s*(?:sudo )?(?:/usr/bin/)?nodeadm init\b")
_TOML_SETTINGS: Final = re.compile(r"(?m)^\s*\[settings[.\]]")


def describe_node_user_data(text: str) -> Object:
    """Return what the checks need to know about user data."""
    start = text.lstrip()
    is_mime = "multipart/mixed" in text.lower()
    return {
        "is_empty": not start,
        "has_unknown": is_unknown(text),
        "is_script": is_mime or start.startswith(("#!", "#cloud-config", "apiVersion:")),
        "is_toml": _is_toml(text),
        "has_toml_settings": not is_mime and bool(_TOML_SETTINGS.match(start)),
        "has_node_config": "kind: NodeConfig" in text,
        "calls_bootstrap_script": bool(_BOOTSTRAP_CALL.search(text)),
        "calls_nodeadm": bool(_NODEADM_CALL.search(text)),
        "has_unregistered_taint": "karpenter.sh/unregistered" in text,
    }


def _is_toml(text: str) -> bool:
    import tomllib  # few inputs have user data

    try:
        tomllib.loads(text)
    except (tomllib.TOMLDecodeError, RecursionError):
        return False
    return True
