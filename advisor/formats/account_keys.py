"""The keys with which an export records its account and cluster, and an import finds them."""

from typing import Final

ACCOUNT_ID_KEY: Final = "k8s-advisor/account-id"
"""The annotation or metadata key that records the ID, for which the tools have no setting."""
ACCOUNT_ID_COMMENT: Final = "Only k8s-advisor reads this. The scripts stop in any other account."
CLUSTER_TAG: Final = "Cluster"
"""The tag with the cluster's name, which every Terraform export adds."""
