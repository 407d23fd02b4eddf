"""Decide which prices a refresh requests, and from which AWS source."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from advisor.catalog import UnknownRegion, bundled
from advisor.catalog.refresh.bulk import OFFER_FILES
from advisor.catalog.refresh.client import ENDPOINTS
from advisor.catalog.refresh.items import list_refreshable_services
from advisor.catalog.refresh.run import RefreshOptions
from advisor.catalog.refresh.sources import choose_sources
from advisor.catalog.regions import is_govcloud, is_refreshable
from advisor.errors import (
    NotFoundError,
    did_you_mean,
)
from advisor.model.sections.infrastructure import Placement
from advisor.store.designs import DesignStore
from advisor.store.files import SETTINGS_FILE
from advisor.store.prices import load_price_catalog
from advisor.store.settings import load_settings

_ALL_REGIONS = "all"


@dataclass(frozen=True, slots=True)
class RefreshRequest:
    """The regions, services and source that the user asked for, not yet validated."""

    regions: tuple[str, ...]
    services: tuple[str, ...]
    bulk: bool
    bulk_url: str | None
    endpoints: tuple[str, ...]


def plan_refresh(request: RefreshRequest, store: DesignStore) -> RefreshOptions:
    """Validate a request and build its queries. Regions default to those in use in ``store``."""
    services = _match_names(
        request.services,
        list_refreshable_services(),
        "Cannot refresh prices for unknown service {!r}.",
    )
    regions = _validate_regions(request.regions, store) or _regions_in_use(store)
    endpoints = _match_names(
        request.endpoints, ENDPOINTS, "The AWS Price List API has no endpoint in {!r}."
    )
    bulk_url = (request.bulk_url or OFFER_FILES) if request.bulk else None
    return choose_sources(regions, services, bulk_url=bulk_url, endpoints=endpoints or ENDPOINTS)


def _match_names(words: Iterable[str], known: Sequence[str], otherwise: str) -> tuple[str, ...]:
    """Match ``words`` to ``known`` names, ignoring case. ``otherwise`` is the error template."""
    by_lower_case = {name.lower(): name for name in known}
    for word in words:
        if word.lower() not in by_lower_case:
            hint = did_you_mean(word, by_lower_case, otherwise=f"Valid values: {', '.join(known)}.")
            raise NotFoundError(otherwise.format(word), hint=hint)
    return tuple(dict.fromkeys(by_lower_case[word.lower()] for word in words))


def _validate_regions(words: tuple[str, ...], store: DesignStore) -> tuple[str, ...]:
    known = bundled().region_names()
    if _ALL_REGIONS in words:
        return tuple(
            name for name in load_price_catalog(store.root).region_names() if not is_govcloud(name)
        )
    for word in words:
        if word not in known and not is_refreshable(word):
            raise UnknownRegion(word, known)
    return tuple(dict.fromkeys(words))


def _regions_in_use(store: DesignStore) -> tuple[str, ...]:
    """Return the regions of the settings and the saved designs, or the default region."""

    used = [entry.design.placement.region for entry in store.entries() if entry.design]
    preferred = load_settings(store.root / SETTINGS_FILE).settings.region
    wanted = [name for name in (preferred, *used) if name and is_refreshable(name)]
    commercial = [name for name in wanted if not is_govcloud(name)]
    return tuple(dict.fromkeys(commercial or wanted)) or (Placement().region,)
