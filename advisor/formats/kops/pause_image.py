"""Pull the pause image from ECR at boot, because no pod can start without it.

The kubelet's ECR credentials never reach this image: containerd pulls it by itself, anonymously
(containerd 2.2.4: internal/cri/server/podsandbox/sandbox_run.go; kubernetes/kops issue 16762). The
paths are those of kops 1.36.2: nodeup/pkg/model/containerd.go and kubelet.go.
"""

from __future__ import annotations

from typing import Any, Final

from advisor.formats.kops.capabilities import mirrors_assets
from advisor.formats.kops.draft import KopsExportContext
from advisor.model.design import Design

_SCRIPT_PATH: Final = "/etc/kubernetes/pause-image/pull.sh"
_SCRIPT: Final = r"""set -eu
image=$(sed -nE 's/^ *sandbox(_image)? = "(.*)"$/\2/p' /etc/containerd/config.toml)
case $image in *.dkr.ecr*) ;; *) exit 0 ;; esac
# containerd looks up an image that has a digest without its tag.
image=$(echo "$image" | sed -E 's/:[^:/@]+@/@/')
request='{"apiVersion":"credentialprovider.kubelet.k8s.io/v1","kind":"CredentialProviderRequest","image":"'$image'"}'
response=$(echo "$request" | PATH=$PATH:/opt/kubernetes/bin ecr-credential-provider get-credentials)
password=$(echo "$response" | sed -nE 's/.*"password": *"([^"]+)".*/\1/p')
# The label exempts the image from the kubelet's garbage collection.
ctr --namespace k8s.io images pull --user "AWS:${password:?}" \
  --label io.cri-containerd.pinned=pinned "$image"
"""


def needs_pause_image_hook(design: Design) -> bool:
    """Return whether the mirror is in ECR, or is not named yet and so may be."""
    registry = design.security.image_registry
    return mirrors_assets(design) and (not registry or ".dkr.ecr" in registry)


def build_pause_image_files(draft: KopsExportContext) -> list[dict[str, Any]]:
    """Build the entry of ``fileAssets`` with the hook's script, if there is a hook."""
    script = {"name": "pull-pause-image", "path": _SCRIPT_PATH, "content": _SCRIPT}
    return [script] if needs_pause_image_hook(draft.design) else []


def build_pause_image_hooks(draft: KopsExportContext) -> Any:
    """Build ``hooks``. The unit is retried until containerd runs, and the kubelet retries pods."""
    if not needs_pause_image_hook(draft.design):
        return None
    unit = (
        "Type=oneshot\nRemainAfterExit=yes\nRestart=on-failure\nRestartSec=10\n"
        f"Environment=AWS_REGION={draft.design.placement.region}\n"
        f"ExecStart=/bin/sh {_SCRIPT_PATH}\n"
    )
    return draft.with_comment(
        [{"name": "pull-pause-image.service", "manifest": unit}],
        "security.image_registry",
        "containerd has no ECR credentials for the pause image, so this pulls it at boot.",
    )
