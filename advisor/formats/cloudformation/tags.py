"""Resource tags and names that the exporter shares with the reader and the planner."""

from __future__ import annotations

from typing import Final

MEMBER_TAG: Final = "k8s-advisor/member"
"""The tag that links a member's instance, volume and ENI."""
ALARM_TOPIC: Final = "AlarmTopic"
"""The logical ID of a self-managed stack's SNS topic, and the name of its output."""
METRIC_NAMESPACE: Final = "k8s-advisor"
"""The CloudWatch namespace of the metrics that the nodes publish."""
BOOTSTRAP_FOLDER: Final = "/etc/k8s-machine"
"""The directory in which an instance stores its bootstrap files."""
