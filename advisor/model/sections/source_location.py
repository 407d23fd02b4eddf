"""Where the files of an imported cluster are."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from advisor.model.base import Section

_PathText = Annotated[str, Field(min_length=1, max_length=4096, pattern=r"^[^\x00]*$")]


class SourceLocation(Section):
    """The files that a design was imported from, to which its changes can be written back."""

    format: str = Field(max_length=100)
    """Format of the files, such as terraform or eksctl."""
    path: _PathText
    """The file or directory. A relative path starts at the design's directory."""
    cluster: str = Field(default="", max_length=1024)
    """Name or Terraform address of the cluster, if the files define several."""
    var_files: tuple[_PathText, ...] = Field(default=(), max_length=100)
    """The Terraform variable files that were passed to the import."""
    workspace: str = Field(default="", max_length=1024)
    """The Terraform workspace that was passed to the import."""
