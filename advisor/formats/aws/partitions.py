"""The AWS partition of a Region."""

from advisor.model.values.arns import get_aws_partition

__all__ = ["get_aws_partition"]
