"""The ingress settings in which a new design differs from one that does not state them."""

from __future__ import annotations

from typing import Any, Final

from advisor.model.vocabulary import TlsPolicy

NEW_INGRESS_DEFAULTS: Final[dict[str, Any]] = {
    "load_balancing.public_by_default": False,
    "load_balancing.tls_policy": TlsPolicy.TLS_1_2,
    "load_balancing.dns_txt_prefix": True,
}
"""Presets, derived designs and imports start with these.

A stored design that omits one keeps the earlier value, also through edits, because a change
interrupts the traffic of a running cluster. A rule reports that value.
"""
