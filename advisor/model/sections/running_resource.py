"""An AWS resource that a live import found."""

from typing import Any

from pydantic import Field

from advisor.model.base import Section


class RunningResource(Section):
    """An AWS resource of a running cluster, as it was at the time of the import."""

    type: str = Field(pattern=r"^aws_[a-z_]{1,60}$")
    """Terraform resource type, such as aws_eks_node_group."""
    id: str = Field(max_length=4096)
    """Terraform import ID."""
    arguments: dict[str, Any] = Field(default_factory=dict, max_length=100)
    """The resource's settings under their Terraform argument names, without secrets."""
