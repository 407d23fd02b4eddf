"""Questions about GitOps, service mesh, serverless and progressive delivery."""

from __future__ import annotations

from typing import Final

from advisor.decisions.conditions import uses_cilium
from advisor.decisions.decision import Decision, Input, Option, Step
from advisor.decisions.questions.team_option import TEAM_OPTION
from advisor.model.vocabulary import GitOps, MeshKind, MeshMode

_STEP: Final = Step.PLATFORM
_NO_ISTIO: Final = {"mesh.version": None, "mesh.install": False}

DECISIONS: Final = (
    Decision(
        id="gitops",
        path="platform.gitops",
        step=_STEP,
        in_dialogue=True,
        title="GitOps tool",
        why=(
            "With Git as the source of truth, you can redeploy everything to a new cluster if "
            "you lose one. Git also records who changed what."
        ),
        input=Input.CHOICE,
        source="k8s.af Spotify; k8s-advisor recommendation",
        options=(
            Option(
                "none",
                "None (CI pipelines deploy)",
                "Nothing to operate, but drift goes undetected.",
            ),
            Option(
                "argo-cd",
                "Argo CD",
                "Has a web UI and manages many clusters, but is heavier than Flux.",
            ),
            Option(
                "flux",
                "Flux",
                "Lightweight and configured through Kubernetes resources.",
                detail="Has no web UI.",
            ),
            TEAM_OPTION,
        ),
    ),
    Decision(
        id="git-url",
        path="platform.git_url",
        step=_STEP,
        in_dialogue=True,
        title="GitOps repository URL",
        why=(
            "The repository that Argo CD or Flux deploys from, such as "
            "https://github.com/acme/apps. Do not include a password or token."
        ),
        input=Input.TEXT,
        optional=True,
        compared=False,
        applies=lambda d: d.platform.gitops in (GitOps.ARGO_CD, GitOps.FLUX),
        source="Argo CD declarative setup; Flux GitRepository",
    ),
    Decision(
        id="mesh",
        path="mesh.kind",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="Service mesh",
        why=(
            "A service mesh adds encryption, retries and metrics between services without "
            "application changes. Mesh releases are supported for only 6 to 8 months, and the "
            "mesh is in the path of every request."
        ),
        input=Input.CHOICE,
        source="2018 talk; endoflife.date istio; k8s.af Exponea, Monzo",
        options=(
            Option(
                "none",
                "None",
                "Adds nothing to the request path.",
                detail="Applications handle encryption and retries.",
                also={"mesh.mode": "none", **_NO_ISTIO},
            ),
            Option(
                "istio",
                "Istio",
                "Full-featured but complex.",
                detail="Needs at least two upgrades per year.",
                also=lambda d: (
                    {}
                    if d.mesh.kind == MeshKind.ISTIO
                    else {"mesh.mode": "ambient", "mesh.install": True}
                ),
            ),
            Option(
                "linkerd",
                "Linkerd",
                "Small and fast.",
                detail="Supports only sidecars, and stable builds come from a vendor.",
                also={"mesh.mode": "sidecar", **_NO_ISTIO},
            ),
            Option(
                "cilium",
                "Cilium",
                "Needs no sidecars if you already run Cilium, but has fewer features.",
                also={"mesh.mode": "none", **_NO_ISTIO},
                applies=uses_cilium,
            ),
            Option(
                "vpc-lattice",
                "VPC Lattice",
                "Managed by AWS, and spans clusters and accounts.",
                detail="Charged per hour, GB and request.",
                also={"mesh.mode": "none", **_NO_ISTIO},
            ),
            Option("app-mesh", "App Mesh", "Discontinued on 30 September 2026.", history=True),
        ),
    ),
    Decision(
        id="mesh-mode",
        path="mesh.mode",
        step=_STEP,
        in_dialogue=True,
        title="Istio data plane mode",
        why=(
            "Sidecar mode runs a proxy in every pod, using about 0.20 vCPU and 60 MB at 1,000 "
            "requests per second. Ambient mode runs one much smaller proxy per node. HTTP "
            "inspection in ambient mode needs extra proxies."
        ),
        input=Input.CHOICE,
        applies=lambda d: d.mesh.kind == MeshKind.ISTIO,
        source="Istio 1.24 performance page; MESH-002",
        options=(
            Option(
                "ambient",
                "Ambient",
                "Cheaper than sidecars, but less mature.",
                detail="Pods keep running during mesh upgrades.",
            ),
            Option("sidecar", "Sidecars", "Mature, but every pod restarts during an upgrade."),
            Option(
                "none",
                "None",
                "No traffic goes through the mesh.",
                applies=lambda d: d.mesh.kind != MeshKind.ISTIO,
            ),
        ),
    ),
    Decision(
        id="mesh-install",
        path="mesh.install",
        step=_STEP,
        title="Istio installation",
        why=(
            "An ambient mesh needs istiod, and istio-cni and ztunnel on every node. These two "
            "request 0.3 vCPU and 612 MiB per node, so the cluster may need more nodes."
        ),
        input=Input.SWITCH,
        applies=lambda d: d.mesh.kind == MeshKind.ISTIO and d.mesh.mode == MeshMode.AMBIENT,
        source="Istio 1.31 Helm charts",
        options=(
            Option(True, "With the add-ons", "The nodes are sized for its pods."),
            Option(False, "Separately", "You choose the release and its settings."),
        ),
    ),
    Decision(
        id="serverless",
        path="platform.serverless",
        step=_STEP,
        in_dialogue=True,
        title="Serverless platform",
        why=(
            "Knative scales idle applications to zero and starts pods when a request arrives. "
            "The first request waits for a cold start."
        ),
        input=Input.CHOICE,
        source="2018 talk",
        options=(
            Option(
                "none",
                "None",
                "Pods run continuously.",
                detail="To scale on queue length or a schedule, use KEDA.",
            ),
            Option(
                "knative",
                "Knative",
                "Idle applications use no resources.",
                detail="Requires its own networking layer.",
            ),
        ),
    ),
    Decision(
        id="delivery",
        path="platform.delivery",
        step=_STEP,
        in_dialogue=True,
        title="Progressive delivery",
        why=(
            "A rolling update exposes a bad release to all users within minutes. Progressive "
            "delivery shifts traffic gradually, so few users are affected, and rolls back "
            "automatically."
        ),
        input=Input.CHOICE,
        source="2018 talk; k8s-advisor recommendation",
        options=(
            Option(
                "none",
                "None (rolling update)",
                "Built in.",
                detail="A new version gets all traffic within minutes.",
            ),
            Option(
                "argo-rollouts",
                "Argo Rollouts",
                "Provides canary releases and automated analysis through its own Rollout resource.",
            ),
            Option(
                "flagger",
                "Flagger",
                "Provides canary releases for standard Deployments.",
                detail="Requires a service mesh or Gateway.",
            ),
            Option(
                "stackset-controller",
                "stackset-controller",
                "Zalando's controller, which runs versions side by side.",
                detail="Has a small community.",
            ),
        ),
    ),
)
