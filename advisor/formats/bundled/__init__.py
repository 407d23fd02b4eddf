"""The ``Format`` of each bundled tool.

These classes live outside the tools' packages so that detecting a format imports no reader or
exporter.

Start with ``FORMATS``.
"""

from typing import Final

from advisor.formats.bundled.capa import CapaFormat
from advisor.formats.bundled.cloudformation import CloudFormationFormat
from advisor.formats.bundled.eksctl import EksctlFormat
from advisor.formats.bundled.kops import KopsFormat
from advisor.formats.bundled.kube_aws import KubeAwsFormat
from advisor.formats.bundled.kubeadm import KubeadmFormat
from advisor.formats.bundled.terraform import TerraformFormat

FORMATS: Final = (
    KopsFormat(),
    EksctlFormat(),
    CloudFormationFormat(),
    TerraformFormat(),
    KubeadmFormat(),
    CapaFormat(),
    KubeAwsFormat(),
)
