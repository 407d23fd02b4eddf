"""The shell functions of the CloudFormation planner."""

from typing import Final

from advisor.formats.aws.steps.access import ACCESS
from advisor.formats.aws.writing.stacks.steps import STACKS
from advisor.formats.exporting.cluster_steps.capacity import CAPACITY
from advisor.formats.exporting.cluster_steps.common import COMMON
from advisor.formats.steps.library import Library

_PACKAGE: Final = "advisor.formats.cloudformation.planner"
UPDATES: Final = Library(_PACKAGE, "updates.sh", (STACKS, CAPACITY))
STACK_ACCESS: Final = Library(_PACKAGE, "access.sh", (ACCESS,))
KUBECONFIG: Final = Library(_PACKAGE, "kubeconfig.sh", (COMMON,))
