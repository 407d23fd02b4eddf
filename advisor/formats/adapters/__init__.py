"""The ``Format`` of each bundled tool.

These classes live outside the tools' packages so that detecting a format imports no reader or
exporter.

Start with ``FORMATS``.
"""

from typing import Final

from advisor.formats.adapters.capa import CapaFormat
from advisor.formats.adapters.cloudformation import CloudFormationFormat
from advisor.formats.adapters.eksctl import EksctlFormat
from advisor.formats.adapters.kops import KopsFormat
from advisor.formats.adapters.kube_aws import KubeAwsFormat
from advisor.formats.adapters.kubeadm import KubeadmFormat
from advisor.formats.adapters.terraform import TerraformFormat

FORMATS: Final = (
    KopsFormat(),
    EksctlFormat(),
    CloudFormationFormat(),
    TerraformFormat(),
    KubeadmFormat(),
    CapaFormat(),
    KubeAwsFormat(),
)
