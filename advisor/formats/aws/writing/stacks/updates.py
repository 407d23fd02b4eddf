"""Keep the logical IDs of a deployed stack when its template is exported again."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, Final

from advisor.formats.exporting.history import History

INGRESS_RULE: Final = "AWS::EC2::SecurityGroupIngress"
VPC_ENDPOINT: Final = "AWS::EC2::VPCEndpoint"
_HISTORY_KINDS: Final = {INGRESS_RULE: "rule", VPC_ENDPOINT: "endpoint resource"}


def keep_logical_ids(text: str, template: Mapping[str, Any], history: History, *types: str) -> str:
    """Keep each numbered resource of ``types`` under its earlier ID when its position changes.

    CloudFormation creates a replacement first. EC2 rejects a rule that exists, and a second
    endpoint with private DNS for the same service.
    """
    names = {
        name: history.choose_name(
            _HISTORY_KINDS[resource["Type"]], name, resource.get("Properties"), is_numbered=True
        )
        for name, resource in (template.get("Resources") or {}).items()
        if resource.get("Type") in types
    }
    renamed = "|".join(re.escape(old) for old, new in names.items() if old != new)
    return re.sub(rf"\b({renamed})\b", lambda match: names[match[0]], text) if renamed else text
