"""What the teardown of each tool deletes and in which order, and what the scripts remove."""

import re
import shutil
import subprocess
from importlib.resources import files

import pytest

from advisor.catalog import bundled
from advisor.formats.steps.lines import Command
from advisor.formats.writing import export
from tests.support.eksctl_changes import AUTO_MODE, KARPENTER
from tests.support.exported_folders import list_text
from tests.support.tables import (
    CAPA,
    EKS,
    EKSCTL,
    KUBEADM_STACK,
    build_design,
    named_cases,
    workers,
)

DELETIONS = re.compile(
    r"\./teardown\.sh|--no-deletion-protection|--no-enable-termination-protection|tofu destroy"
    r"|delete-stack[^\n]* --stack-name \S+|delete-(?:vpc-endpoints|parameter|key-pair)"
    r"|(?:eksctl|kops|kubectl) delete \w+|helm uninstall|tofu apply -target=[\w.]+"
)
PROTECTED = {"control_plane.deletion_protection": True}
TERRAFORM = EKS | {"provisioner.tool": "terraform"}
NO_ENDPOINTS = {"network.endpoints": []}


@named_cases(
    "target, changes, deletions",
    {
        "eksctl": ("eksctl", EKSCTL | NO_ENDPOINTS, ["eksctl delete cluster"]),
        "eksctl, protected and with endpoints": (
            "eksctl",
            EKSCTL | PROTECTED | {"network.endpoints": ["s3", "sts"]},
            [
                "--no-deletion-protection",
                "delete-stack shop-endpoints",
                "delete-vpc-endpoints",
                "eksctl delete cluster",
            ],
        ),
        "eksctl with a network stack": (
            "eksctl",
            EKSCTL | {"network.subnet_layout": "compact"},
            ["eksctl delete cluster", "delete-stack shop-network"],
        ),
        "kops": ("kops", {}, ["kops delete cluster"]),
        "kops without egress": (
            "kops",
            {"network.nat.mode": "none", "network.endpoints": ["s3", "ec2"]},
            ["delete-stack shop-endpoints", "kops delete cluster"],
        ),
        "EKS in a stack": ("cloudformation", EKS, ["delete-stack shop"]),
        "EKS in a protected stack": (
            "cloudformation",
            EKS | PROTECTED,
            ["--no-deletion-protection", "--no-enable-termination-protection", "delete-stack shop"],
        ),
        "the keys of a self-managed stack go last": (
            "cloudformation",
            KUBEADM_STACK,
            ["delete-stack shop", "delete-parameter"],
        ),
        "Terraform": ("terraform", TERRAFORM, ["tofu destroy"]),
        "Terraform, protected": (
            "terraform",
            TERRAFORM | PROTECTED,
            ["tofu apply -target=aws_eks_cluster.this", "tofu destroy"],
        ),
        "Cluster API": (
            "capa",
            CAPA
            | {"network.endpoints": ["s3"], "security.secrets_encryption": True}
            | workers(ssh=True),
            [
                "delete-vpc-endpoints",
                "helm uninstall",
                "kubectl delete cluster",
                "delete-key-pair",
                "kubectl delete secret",
            ],
        ),
    },
)
def test_the_cluster_is_deleted_after_what_would_block_it(target, changes, deletions):
    steps = export(target, build_design(changes), bundled()).teardown
    commands = "\n".join(step for step in steps if isinstance(step, Command))
    found = [re.sub(r" .*--stack-name", "", each) for each in DELETIONS.findall(commands)]
    assert found == ["./teardown.sh", *deletions]


BARE = EKSCTL | {"observability.metrics": "team", "platform.gitops": "team"}
STACK = ["delete_stack shop-addons"]
EBS_POLICY = "arn:aws:iam::aws:policy/service-role/AmazonEBSCSIDriverPolicy"


@named_cases(
    "changes, first, then",
    {
        "a plain cluster": (BARE, [], STACK),
        "GitOps would restore them": (
            BARE | {"platform.gitops": "argo-cd"},
            ["stop_controllers argocd"],
            STACK,
        ),
        "Prometheus": (
            BARE | {"observability.metrics": "prometheus"},
            [],
            ["delete_namespace monitoring", *STACK],
        ),
        "a policy would keep eksctl from deleting the node role": (
            BARE | {"identity.irsa": False, "identity.pod_identity": False},
            [],
            [f'detach_policy "$WORKER_ROLES" {EBS_POLICY}', *STACK],
        ),
        "Karpenter": (BARE | KARPENTER, [], ["delete_karpenter_nodes", *STACK]),
        "Auto Mode with a NodeClass": (
            BARE | AUTO_MODE | {"network.pod_vpc_cidr": "100.64.0.0/16"},
            [],
            [
                "delete_karpenter_nodes",
                "delete_custom_resources nodeclasses.eks.amazonaws.com",
                *STACK,
            ],
        ),
    },
)
def test_the_script_confirms_and_then_deletes_the_load_balancers(changes, first, then):
    script = list_text(export("eksctl", build_design(changes), bundled()))["teardown.sh"]
    calls = re.findall(r"(?m)^(?:confirm|stop_\w+|delete_\w+|detach_policy)(?: .*)?$", script)
    assert calls == ['confirm "$@"', *first, "delete_load_balancers", *then]


STAND_INS = """
set -euo pipefail
CLUSTER=shop CONTEXT=shop TIMEOUT=1m
exec 3>&2
record() { echo "$*" | sed 's/ --timeout 1m//' >&3; }
kube() { if [[ " $* " == *" get "* ]]; then printf '%s' "${FOUND-}"; else record "$@"; fi; }
aws() { record "$@"; }
helm() { record "$@"; }
warn() { record warning; }
fail() { record failure; exit 1; }
reject_arguments() { :; }
"""


def run_function(script, line):
    """Return the calls that a function of a script makes. Each lookup prints ``$FOUND``."""
    functions = (files("advisor.formats.bundle") / "shell" / script).read_text()
    command = ["bash", "-c", f"{functions}\n{STAND_INS}\n{line}"]
    done = subprocess.run(command, capture_output=True, text=True, input="", check=False)
    return done.stderr.splitlines()


needs_bash = pytest.mark.skipif(not shutil.which("bash"), reason="needs Bash")
ALL = "--all --all-namespaces"


@needs_bash
@named_cases(
    "line, calls",
    {
        "another name cancels": ("confirm <<<shops; kube delete", ["failure"]),
        "the cluster's name confirms": ("confirm <<<shop; kube delete", ["delete"]),
        "no Gateway API and no Service": ("delete_load_balancers", [f"delete ingresses {ALL}"]),
        "all kinds of load balancers": (
            "FOUND='web front' delete_load_balancers",
            [
                f"delete gateways.gateway.networking.k8s.io {ALL}",
                f"delete ingresses {ALL}",
                "--namespace web delete service front --ignore-not-found",
            ],
        ),
        "PodDisruptionBudgets go before the nodes": (
            "FOUND=crd delete_karpenter_nodes",
            [
                f"delete poddisruptionbudgets {ALL}",
                f"delete nodepools.karpenter.sh {ALL}",
                f"delete nodeclaims.karpenter.sh {ALL}",
            ],
        ),
        "a namespace": ("delete_namespace a", ["delete namespace a --ignore-not-found"]),
        "a policy of two roles": (
            "detach_policy a,b arn",
            [f"iam detach-role-policy --role-name {role} --policy-arn arn" for role in "ab"],
        ),
        "a stack": (
            "delete_stack a",
            [
                "cloudformation delete-stack --stack-name a",
                "cloudformation wait stack-delete-complete --stack-name a",
            ],
        ),
    },
)
def test_functions_of_the_teardown_script(line, calls):
    assert run_function("teardown.sh", line) == calls


@needs_bash
@named_cases(
    "item, answer, calls",
    {
        "a release": ("release", "yes", ["uninstall app --kube-context shop --namespace web"]),
        "an object": ("secret/a", "yes", ["--namespace web delete secret/a --ignore-not-found"]),
        "only the pods": ("workloads", "yes", ["--namespace web delete deployments --all"]),
        "one that the cluster may need": ("manual", "yes", ["warning"]),
        "the user declines": ("release", "no", []),
        "the user does not answer": ("release", "", ["failure"]),
    },
)
def test_the_install_script_removes_a_retired_addon_only_with_consent(item, answer, calls):
    settings = f"save_inventory() {{ :; }}; RETIRED='app web {item}' REMOVE={answer}"
    assert run_function("install.sh", f"{settings}; confirm_removal; remove_retired") == calls
