"""Find the block device mapping of the volume that holds container images and pod data."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.resource_types import NODEGROUP
from advisor.formats.aws.resources import AwsResource, AwsResources
from advisor.formats.importing.node_groups import POD_DATA_DEVICES, ROOT_DEVICES
from advisor.model.vocabulary import ImageFamily

AMI_TYPES: Final = (
    ("AL2023", ImageFamily.AL2023), ("AL2_", ImageFamily.AL2),
    ("BOTTLEROCKET", ImageFamily.BOTTLEROCKET), ("WINDOWS", ImageFamily.WINDOWS),
)  # fmt: skip
"""AMI family for each EKS AMI type prefix, with longer prefixes first."""
FAMILY_BY_SSM_PATH: Final = (
    ("amazon-linux-2023", ImageFamily.AL2023), ("bottlerocket", ImageFamily.BOTTLEROCKET),
    ("windows", ImageFamily.WINDOWS), ("ubuntu", ImageFamily.UBUNTU),
    ("amazon-linux-2", ImageFamily.AL2),
)  # fmt: skip
"""AMI family for each substring of an SSM parameter path."""


def get_ami_ssm_path(resources: AwsResources, data: PropertyValue) -> str:
    """Return the default SSM path of the parameter that supplies the AMI ID."""
    return resources.get_parameter_default(data.get("ImageId"))


def find_pod_data_device(
    resources: AwsResources, group: AwsResource, data: PropertyValue
) -> str | None:
    """Return the device on which a group's AMI stores pod data, or None if the AMI is custom."""
    kind, image = group.get("AmiType"), data.get("ImageId")
    family: ImageFamily | None = None
    if image:
        path = f"{image.placeholder_text()} {get_ami_ssm_path(resources, data)}".lower()
        public = path.partition("/aws/service/")[2]
        family = next((match for part, match in FAMILY_BY_SSM_PATH if part in public), None)
    elif kind:
        ami_type = kind.nonempty_text() or ""
        family = next((match for start, match in AMI_TYPES if ami_type.startswith(start)), None)
    elif group.kind == NODEGROUP:
        family = ImageFamily.AL2023
    return POD_DATA_DEVICES.get(family) if family else None


def find_volume_mapping(
    mappings: Sequence[PropertyValue], device: str | None, family: ImageFamily
) -> PropertyValue | None:
    """Return the mapping of ``device``, or the likeliest one for ``family`` if it is not known."""
    likeliest = (POD_DATA_DEVICES.get(family, ROOT_DEVICES[0]), *ROOT_DEVICES)
    device_names = (device,) if device else likeliest
    for name in device_names:
        for mapping in mappings:
            if mapping.get("DeviceName").nonempty_text() == name:
                return mapping
    return next(
        (mapping for mapping in mappings if not mapping.get("DeviceName").nonempty_text()), None
    )
