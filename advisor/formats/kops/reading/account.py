"""Reads the account settings of kops manifests."""

from __future__ import annotations

from advisor.formats.account_keys import ACCOUNT_ID_KEY
from advisor.formats.importing.account import read_tag_mapping, record_account_id, record_boundary
from advisor.formats.kops.import_context import KopsImportContext


def read_account(case: KopsImportContext) -> None:
    """Import the section ``account``."""
    read_tag_mapping(case.record, case.spec.get("cloudLabels"))
    boundary = case.spec.get("iam", "permissionsBoundary")
    if boundary.word():
        record_boundary(case.record, boundary.word(), boundary.place)
    recorded = case.manifest.cluster.get("metadata", "annotations", ACCOUNT_ID_KEY)
    record_account_id(case.record, recorded.text(), recorded.place)
