"""Read a design from AWS API responses, with the reader that all EKS sources share."""

from __future__ import annotations

from typing import TYPE_CHECKING

from advisor.formats.aws.cluster_import import read_resources
from advisor.formats.live.context import RunningCluster
from advisor.formats.live.fetch import AwsResponses
from advisor.formats.live.observations import read_observations
from advisor.formats.live.positions import add_source_to_reason
from advisor.formats.live.running_resources import list_import_ids, list_running_resources
from advisor.formats.live.to_resources import convert_responses
from advisor.formats.live.unknowns import mark_unknown_fields
from advisor.formats.live.unmapped import report_unmapped_settings
from advisor.formats.reader_context import DesignRecorder, DocumentView

if TYPE_CHECKING:
    from advisor.catalog import Catalog


def read_aws_responses(
    responses: AwsResponses, name: str, region: str, catalog: Catalog
) -> DesignRecorder:
    """Build the design from the responses, recording the source of each field."""
    unread = {failure.part.key for failure in responses.unread}
    running = RunningCluster(DocumentView(responses.tree, (0,), set()), unread, name, region)
    record = read_resources(convert_responses(running), catalog)
    shared, record.readings = record.readings, []
    read_observations(running, record)
    observed = {reading.path for reading in record.readings}
    record.readings[:0] = [reading for reading in shared if reading.path not in observed]
    report_unmapped_settings(running, record)
    mark_unknown_fields(running, responses.unread, record)
    record.tree["origin"] |= {
        "running": dict(list_import_ids(responses.tree, name, region)),
        "resources": list(list_running_resources(running)),
    }
    record.readings = list(map(add_source_to_reason, record.readings))
    return record
