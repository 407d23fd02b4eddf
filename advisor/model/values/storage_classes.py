"""The names that StorageClasses and claims use on AWS."""

from typing import Final

EBS_PROVISIONER: Final = "ebs.csi.aws.com"
IN_TREE_PROVISIONER: Final = "kubernetes.io/aws-ebs"
AUTO_MODE_PROVISIONER: Final = "ebs.csi.eks.amazonaws.com"
EFS_PROVISIONER: Final = "efs.csi.aws.com"
EBS_PROVISIONERS: Final = (EBS_PROVISIONER, IN_TREE_PROVISIONER, AUTO_MODE_PROVISIONER)
EKS_CLASS: Final = "gp2"
"""The StorageClass that EKS creates, with the in-tree provisioner."""
DEFAULT_CLASS_ANNOTATIONS: Final = (
    "storageclass.kubernetes.io/is-default-class",
    "storageclass.beta.kubernetes.io/is-default-class",
)
CLASS_ANNOTATION: Final = "volume.beta.kubernetes.io/storage-class"
