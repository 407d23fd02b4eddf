"""The S3 buckets that a cluster needs before it is created, and that outlive it."""

from __future__ import annotations

import hashlib
from dataclasses import dataclass
from typing import Final

from advisor.formats.exporting.draft import uses_irsa
from advisor.model.design import Design

_LONGEST_NAME: Final = 63


@dataclass(frozen=True, slots=True)
class Bucket:
    """A bucket and the settings that ``prepare.sh`` gives it."""

    field: str
    """The design field that names the bucket."""
    name: str
    versioned: bool = False
    holds_backups: bool = False
    """Whether its objects are copied to the backup Regions."""
    holds_oidc_keys: bool = False
    """Whether the OIDC discovery documents in it must be publicly readable."""
    expiration_days: int = 0
    """The age at which objects are deleted, or 0 if their owner deletes them."""
    holds_kops_assets: bool = False
    """Whether it has the files that kops and its nodes download without credentials."""

    @property
    def is_public(self) -> bool:
        """Whether it gets a public bucket policy, which an account can forbid."""
        return self.holds_oidc_keys or self.holds_kops_assets


def get_bucket_name(location: str) -> str:
    """Return the bucket of an S3 location such as ``s3://bucket/prefix``."""
    return location.removeprefix("s3://").partition("/")[0]


def list_oidc_buckets(design: Design) -> tuple[Bucket, ...]:
    """Return the bucket for the OIDC documents of a self-managed cluster, if it uses IRSA."""
    if not uses_irsa(design):
        return ()
    name = get_bucket_name(str(design.identity.discovery_store))
    return (Bucket("identity.discovery_store", name, holds_oidc_keys=True),)


def add_bucket_suffix(location: str, suffix: str) -> str:
    """Append ``suffix`` to the bucket name in ``location``, within the length limit."""
    name = get_bucket_name(location)
    longer = f"{name}-{suffix}"
    if len(longer) > _LONGEST_NAME:
        ending = f"-{hashlib.sha256(name.encode()).hexdigest()[:6]}-{suffix}"
        longer = name[: _LONGEST_NAME - len(ending)].rstrip(".-") + ending
    scheme = "s3://" if location.startswith("s3://") else ""
    return scheme + longer + location[len(scheme) + len(name) :]


def get_replica_name(bucket: str, region: str) -> str:
    """Return the name of the bucket's copy in a backup Region."""
    return add_bucket_suffix(bucket, f"copy-{region}")
