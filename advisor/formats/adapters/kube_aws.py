"""The kube-aws format."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, Final

from advisor.formats.base import (
    ManifestFormat,
    ReadResult,
    is_design,
)

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.formats.import_result import Diagnostic
    from advisor.formats.yaml.documents import ParsedDocuments, Tree

_TYPICAL_KEYS: Final = frozenset(
    {
        "controller",
        "worker",
        "etcd",
        "keyName",
        "apiEndpoints",
        "availabilityZone",
        "kmsKeyArn",
        "externalDNSName",
        "vpcCIDR",
        "hostedZoneId",
        "s3URI",
        "subnets",
    }
)


class KubeAwsFormat(ManifestFormat):
    """``cluster.yaml`` files. The tool is end of life, so they are only read."""

    name = "kube-aws"
    rule_prefix = "KUBEAWS"
    keywords = ("clusterName",)
    marker_pattern = (
        rb"(?ms)\A(?=.*^clusterName:).*^(?:s3URI|externalDNSName|apiEndpoints|kmsKeyArn|keyName):"
    )
    cluster_pattern = rb"clusterName"

    def owns(self, document: Tree) -> bool:
        if isinstance(document.get("apiVersion"), str) or is_design(document):
            return False
        return "clusterName" in document and not _TYPICAL_KEYS.isdisjoint(document)

    def read(self, parsed: ParsedDocuments, catalog: Catalog, release: str) -> ReadResult:
        from advisor.formats.kube_aws import read

        return read(parsed.documents, catalog)

    def validate(
        self, parsed: ParsedDocuments, catalog: Catalog, release: str
    ) -> Iterable[Diagnostic]:
        from advisor.formats.kube_aws import diagnostics

        return diagnostics(parsed.documents, catalog)
