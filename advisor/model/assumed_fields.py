"""The former path of ``knowledge``, which plug-ins import."""

from advisor.model.imported.assumed_fields import Certainty, Knowledge, knowledge

__all__ = ["Certainty", "Knowledge", "knowledge"]
