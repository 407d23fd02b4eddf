"""The names by which writers and readers find the network stack of an export."""

from typing import Final

NETWORK_STACK_FILE: Final = "aws/network.yaml"
ENDPOINTS_FILE: Final = "aws/endpoints.yaml"
VPC_CIDR_OUTPUT: Final = "VpcCidr"
VPC_CIDR_PLACEHOLDER: Final = f"${{{VPC_CIDR_OUTPUT}}}"
"""The ``vpc.cidr`` of an eksctl config that must pass through ``RENDER_SCRIPT``."""
RENDER_SCRIPT: Final = "render-config.sh"
