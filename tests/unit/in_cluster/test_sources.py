"""Objects come from every source, belong to a cluster only on evidence, and fill its design."""

import json
from pathlib import Path
from textwrap import dedent

import pytest

from advisor import api
from advisor.actions.loading.load import add_manifests
from advisor.actions.loading.manifests import read_manifests
from advisor.formats.terraform.reading.kubernetes_objects import read_terraform_objects
from advisor.formats.terraform.references import TerraformResourceInstance

EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: NAME, region: eu-west-1, version: "1.35"}
managedNodeGroups: [{name: general, instanceType: m6i.large}]
"""
TERRAFORM = """\
provider "aws" { region = "eu-west-1" }
module "vpc" {
  source              = "terraform-aws-modules/vpc/aws"
  version             = "~> 5.0"
  azs                 = ["eu-west-1a", "eu-west-1b"]
  private_subnets     = ["10.0.0.0/20", "10.0.16.0/20"]
  private_subnet_tags = { "karpenter.sh/discovery" = "shop" }
}
module "eks" {
  source                   = "terraform-aws-modules/eks/aws"
  version                  = "~> 20.31"
  cluster_name             = "shop"
  cluster_version          = "1.35"
  subnet_ids               = module.vpc.private_subnets
  node_security_group_tags = { "karpenter.sh/discovery" = "shop" }
  eks_managed_node_groups  = { main = { instance_types = ["m6i.large"] } }
}
"""
NGINX = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: ingress}
spec:
  source: {chart: ingress-nginx, targetRevision: 4.11.0, helm: {values: "password: hunter2"}}
"""
NODE_POOL = """\
apiVersion: karpenter.sh/v1
kind: NodePool
metadata: {name: batch}
spec:
  limits: {cpu: 100}
  template:
    spec:
      nodeClassRef: {group: karpenter.k8s.aws, kind: EC2NodeClass, name: default}
      requirements: [{key: karpenter.k8s.aws/instance-family, operator: In, values: [m6i]}]
"""
NODE_CLASS = """\
resource "kubectl_manifest" "nodes" {
  yaml_body = <<-YAML
    apiVersion: karpenter.k8s.aws/v1
    kind: EC2NodeClass
    metadata: {name: default}
    spec:
      role: ${var.role}
      amiSelectorTerms: [{alias: al2023@latest}]
      subnetSelectorTerms: [{tags: {karpenter.sh/discovery: SUBNETS}}]
      securityGroupSelectorTerms: [{tags: {karpenter.sh/discovery: GROUPS}}]
  YAML
}
variable "role" {}
"""
CLUSTER_API = """\
apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: shop}
spec:
  controlPlaneRef: {kind: KubeadmControlPlane, name: shop}
  infrastructureRef: {kind: AWSCluster, name: shop}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSCluster
metadata: {name: shop}
spec: {region: eu-west-1}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlane
metadata: {name: shop}
spec:
  version: v1.35.4
  kubeadmConfigSpec:
    initConfiguration: {nodeRegistration: {kubeletExtraArgs: {cloud-provider: external}}}
"""
BAD_CLASS = """\
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: fast}
provisioner: ebs.csi.aws.com
parameters: {type: io2}
"""


@pytest.fixture(scope="module")
def context():
    return api.Context.create()


@pytest.fixture
def load(tmp_path, monkeypatch, context):
    monkeypatch.chdir(tmp_path)

    def load_files(files):
        for name, text in files.items():
            Path(name).parent.mkdir(parents=True, exist_ok=True)
            Path(name).write_text(dedent(text))
        return api.load_all(".", context)

    return load_files


def locate(cluster, rule):
    result = api.check(cluster)
    return [tuple(result.locate(each)[:2]) for each in result.findings if each.rule == rule]


def describe_gaps(cluster):
    return " ".join(gap.describe() for gap in cluster.gaps)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("apps/ingress.yaml", NGINX),
        (
            "apps/flux.yaml",
            (
                "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\n"
                "spec: {chart: {spec: {chart: ingress-nginx}}}"
            ),
        ),
        ("apps/edge/Chart.yaml", "apiVersion: v2\ndependencies: [{name: ingress-nginx}]"),
        ("apps/kustomization.yaml", "helmCharts: [{name: ingress-nginx}]"),
        (
            "apps/controller.yaml",
            (
                "apiVersion: apps/v1\nkind: Deployment\nspec: {template: {spec: {containers: "
                '[{image: "registry.k8s.io/ingress-nginx/controller:v1.11.0@sha256:0"}]}}}'
            ),
        ),
        ("cluster/helm.tf", 'resource "helm_release" "a" { chart = "ingress-nginx" }'),
        ("addons/main.tf", 'resource "helm_release" "a" { chart = "ingress-nginx" }'),
        (
            "addons/main.tf",
            (
                'module "a" {\n source = "aws-ia/eks-blueprints-addons/aws"\n'
                " enable_ingress_nginx = true\n}"
            ),
        ),
    ],
)
def test_retired_controller_is_reported_at_its_source(load, name, text):
    (cluster,) = load({"cluster/main.tf": TERRAFORM, name: text})
    assert locate(cluster, "LB-005") == [(name, 1)]
    assert name in [file["path"] for file in cluster.files]


def test_objects_are_attached_only_on_evidence(load):
    clusters = load(
        {
            "clusters/prod.yaml": EKSCTL.replace("NAME", "shop"),
            "clusters/dev.yaml": EKSCTL.replace("NAME", "lab"),
            "apps/production/kustomization.yaml": "resources: [../base]",
            "apps/base/kustomization.yaml": "resources: [pool.yaml]",
            "apps/base/pool.yaml": NODE_POOL,
            "apps/ingress.yaml": NGINX + "  destination: {name: lab}\n",
            "apps/class.yaml": BAD_CLASS,
            "examples/prod/class.yaml": BAD_CLASS,
        }
    )
    lab, shop = sorted(clusters, key=lambda cluster: cluster.name)
    assert [each.kind for each in shop.inventory.objects] == ["NodePool"]
    assert "batch" in [pool.name for pool in shop.design.nodes.pools]
    assert not shop.inventory.releases
    assert "apps/ingress.yaml (they name the cluster)" in lab.objects.describe_sources()
    assert not lab.inventory.objects
    assert "apps/class.yaml, because nothing ties them" in describe_gaps(lab)


def test_node_pool_follows_the_node_class_that_names_a_cluster(load):
    node_class = (
        "apiVersion: karpenter.k8s.aws/v1\nkind: EC2NodeClass\nmetadata: {name: default}\n"
        "spec: {securityGroupSelectorTerms: [{tags: {karpenter.sh/discovery: shop}}]}"
    )
    files = {f"clusters/{name}.yaml": EKSCTL.replace("NAME", name) for name in ("lab", "shop")}
    lab, shop = load(files | {"apps/class.yaml": node_class, "apps/pool.yaml": NODE_POOL})
    assert [len(each.inventory.objects) for each in (lab, shop)] == [0, 2]


def test_controller_role_is_not_a_node_role(load):
    module = 'module "karpenter" { source = "terraform-aws-modules/eks/aws//modules/karpenter" }\n'
    text = NODE_CLASS.replace("var.role", "module.karpenter.iam_role_name")
    (cluster,) = load({"main.tf": TERRAFORM + module, "nodes.tf": text})
    assert locate(cluster, "K8S-049") == [("nodes.tf", 7)]


def test_overlay_of_another_environment_is_not_for_the_only_cluster(load):
    files = {"prod/cluster.yaml": EKSCTL.replace("NAME", "shop"), "apps/dev/class.yaml": BAD_CLASS}
    (cluster,) = load(files)
    assert locate(cluster, "K8S-005") == []
    assert "apps/dev/class.yaml" in describe_gaps(cluster)


@pytest.mark.parametrize(
    ("files", "gap"),
    [
        (
            {
                "a/kustomization.yaml": "resources: [class.yaml]\npatches: [{path: patch.yaml}]",
                "a/class.yaml": BAD_CLASS,
                "a/patch.yaml": BAD_CLASS.replace("type: io2", 'iops: "100"'),
            },
            "Kustomize patches are not applied",
        ),
        ({"a/Chart.yaml": "apiVersion: v2", "a/templates/class.yaml": BAD_CLASS}, "Helm charts"),
        ({"a/class.yaml": BAD_CLASS + "{{- include }}\n"}, "templates are not rendered"),
    ],
)
def test_files_that_are_not_applied_as_written_are_gaps(load, files, gap):
    (cluster,) = load({"cluster.yaml": EKSCTL.replace("NAME", "shop"), **files})
    assert locate(cluster, "K8S-005") == []
    assert gap in describe_gaps(cluster)


def test_secrets_are_not_kept_and_unchecked_kinds_are_named(load):
    secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData: {a: hunter2}\n"
    pod = (
        "apiVersion: v1\nkind: Pod\nmetadata: {name: a, annotations: {note: hunter2}}\n"
        "spec: {containers: [{env: [{name: A, value: hunter2}], args: [--token=hunter2]}]}\n"
    )
    node_class = "apiVersion: karpenter.k8s.aws/v1\nkind: EC2NodeClass\nspec: {userData: hunter2}\n"
    resources = 'resource "kubernetes_secret_v1" "a" { data = { a = "hunter2" } }\n'
    text = "---\n".join((secret, pod, node_class, NGINX))
    (cluster,) = load({"main.tf": TERRAFORM + resources, "apps/all.yaml": text})
    for each in (cluster, add_manifests(cluster, read_manifests(["apps"]))):
        inventory = each.inventory
        kept = [one.body for one in inventory.objects], [e.values for e in inventory.releases]
        assert len(inventory.objects) == 2
        assert "hunter2" not in repr(kept) + each.design.model_dump_json()
        assert "objects of kind Secret, because no check covers them" in describe_gaps(each)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("subnets", "groups", "lines"),
    [("shop", "shop", []), ("old", "shop", [9]), ("shop", "old", [10])],
)
def test_node_class_in_a_heredoc_is_joined_with_the_tags(load, subnets, groups, lines):
    text = NODE_CLASS.replace("SUBNETS", subnets).replace("GROUPS", groups)
    (cluster,) = load({"main.tf": TERRAFORM, "nodes.tf": text})
    assert locate(cluster, "K8S-048") == [("nodes.tf", line) for line in lines]


def test_typed_resources_are_located_at_their_arguments(load):
    resources = """\
    resource "kubernetes_service_v1" "web" {
      metadata { name = "web" }
      spec {
        port { port = 80 }
      }
    }
    resource "kubernetes_ingress_v1" "web" {
      metadata {
        name = "web"
        annotations = {
          "alb.ingress.kubernetes.io/target-type"   = "instance"
          "alb.ingress.kubernetes.io/scheme"        = "internet-facing"
          "alb.ingress.kubernetes.io/success-codes" = 200
        }
      }
      spec {
        ingress_class_name = "alb"
        default_backend {
          service {
            name = "web"
            port { number = 80 }
          }
        }
      }
    }
    resource "helm_release" "dns" {
      chart = "external-dns"
      set = [
        { name = "serviceAccount.annotations.eks.amazonaws.com/role-arn", value = "a" },
        { name = "podAnnotations.prometheus\\\\.io/scrape", value = "a" },
      ]
    }
    """
    (cluster,) = load({"main.tf": TERRAFORM, "web.tf": resources})
    assert locate(cluster, "K8S-020") == [("web.tf", 11)]
    assert locate(cluster, "K8S-028") == [("web.tf", 12)]
    assert locate(cluster, "K8S-087") == [("web.tf", 29)]
    assert locate(cluster, "K8S-085") == locate(cluster, "K8S-026") == []
    assert (cluster.design.load_balancing.kind, cluster.design.load_balancing.ingress) == (
        "alb",
        "alb",
    )


ROLE_MODULE = """\
module "role" {
  source         = "terraform-aws-modules/iam/aws//modules/iam-role-for-service-accounts-eks"
  oidc_providers = { main = { namespace_service_accounts = ["SUBJECT"] } }
}
locals { arn = module.role.iam_role_arn }
"""
ROLE_DOCUMENT = """\
data "aws_iam_policy_document" "trust" {
  statement {
    actions = ["sts:AssumeRoleWithWebIdentity"]
    condition {
      test     = "StringEquals"
      variable = "${module.eks.oidc_provider}:sub"
      values   = ["system:serviceaccount:SUBJECT"]
    }
  }
}
resource "aws_iam_role" "web" { assume_role_policy = data.aws_iam_policy_document.trust.json }
locals { arn = aws_iam_role.web.arn }
"""
ROLE_JSON = """\
resource "aws_iam_role" "web" {
  assume_role_policy = jsonencode({ Statement = [{
    Action    = "sts:AssumeRoleWithWebIdentity"
    Principal = { Federated = module.eks.oidc_provider_arn }
    Condition = { StringEquals = {
      "${module.eks.oidc_provider}:sub" = "system:serviceaccount:SUBJECT"
    } }
  }] })
}
locals { arn = aws_iam_role.web.arn }
"""
ACCOUNT = """\
resource "kubernetes_service_account" "web" {
  metadata {
    name        = "web"
    namespace   = "shop"
    annotations = { "eks.amazonaws.com/role-arn" = local.arn }
  }
}
"""


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    "role", [ROLE_MODULE, ROLE_DOCUMENT, ROLE_JSON], ids=["module", "data", "json"]
)
@pytest.mark.parametrize(
    ("subject", "checks"), [("shop:web", []), ("default:web", ["K8S-060"]), ("shop:*", ["K8S-061"])]
)
def test_service_account_is_joined_with_the_trust_policy(load, role, subject, checks):
    (cluster,) = load({"main.tf": TERRAFORM + role.replace("SUBJECT", subject) + ACCOUNT})
    assert [each.check for each in cluster.objects.problems] == checks


def test_cilium_in_another_root_replaces_the_cni(load):
    cilium = """\
    resource "helm_release" "cni" {
      chart  = "cilium"
      values = [yamlencode({ eni = { enabled = true, awsEnablePrefixDelegation = true } })]
    }
    """
    (cluster,) = load({"cluster/main.tf": TERRAFORM, "cni/main.tf": cilium})
    network = cluster.design.network
    assert (network.cni, network.prefix_delegation) == ("cilium-eni", True)


@pytest.mark.slow
def test_upgrade_lists_the_charts_and_node_pools_of_the_repository(load):
    (cluster,) = load({"cluster/main.tf": TERRAFORM, "apps/a.yaml": f"{NGINX}---\n{NODE_POOL}"})
    components = {each.name: each for each in api.plan_upgrade(cluster, to="1.36").plan.inventory}
    assert (components["ingress-nginx"].version, components["batch"].kind) == ("4.11.0", "NodePool")
    assert "apps/a.yaml" in components["ingress-nginx"].how


def test_cdk_manifests_are_read(load):
    manifest = [
        '[{"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "',
        {"Ref": "Name"},
        '"}, "provisioner": "ebs.csi.aws.com", "parameters": {"type": "io2"}}]',
    ]
    resources = {
        "Cluster": {"Type": "AWS::EKS::Cluster", "Properties": {"Version": "1.35"}},
        "Class": {
            "Type": "Custom::AWSCDK-EKS-KubernetesResource",
            "Properties": {"Manifest": {"Fn::Join": ["", manifest]}},
        },
    }
    (cluster,) = load({"stack.json": json.dumps({"Resources": resources}, indent=1)})
    assert locate(cluster, "K8S-005") == [("stack.json", 9)]


@pytest.mark.slow
@pytest.mark.parametrize("has_controller", [False, True])
def test_cluster_api_needs_a_cloud_controller_manager(load, has_controller):
    chart = (
        "\n---\napiVersion: addons.cluster.x-k8s.io/v1alpha1\nkind: HelmChartProxy\n"
        "metadata: {name: a}\nspec: {chartName: aws-cloud-controller-manager}\n"
    )
    (cluster,) = load({"cluster.yaml": CLUSTER_API + chart * has_controller})
    assert len(locate(cluster, "K8S-080")) == (not has_controller)


def test_findings_of_a_design_point_to_the_object_and_can_be_waived(tmp_path, context):
    (tmp_path / "class.yaml").write_text(BAD_CLASS)
    manifests = read_manifests([str(tmp_path / "class.yaml")])
    preset = api.load("eks-standard", context)
    assert locate(add_manifests(preset, manifests), "K8S-005") == [
        (str(tmp_path / "class.yaml"), 5)
    ]
    waiver = {"rule": "K8S-005", "reason": "unused", "who": "platform", "until": "2099-01-01"}
    design = type(preset.design).model_validate(preset.design.model_dump() | {"waivers": [waiver]})
    result = api.check(add_manifests(api.load(design, context), manifests))
    assert [each.rule for each in result.waived] == ["K8S-005"]


MANIFEST = {"apiVersion": "karpenter.sh/v1", "kind": "NodePool", "spec": {"weight": 7}}


@pytest.mark.parametrize(
    ("kind", "values", "unknown", "sensitive", "specs"),
    [
        (
            "kubectl",
            {"yaml_body_parsed": json.dumps(MANIFEST)},
            {},
            {"yaml_body": True},
            [{"weight": 7}],
        ),
        ("kubectl", {"yaml_body": json.dumps(MANIFEST)}, {}, {"yaml_body": True}, []),
        ("kubectl", {}, {"yaml_body": True}, {}, []),
        (
            "kubernetes",
            {"manifest": MANIFEST},
            {"manifest": {"spec": {"limits": True}}},
            {"manifest": {"spec": {"weight": True}}},
            [{"weight": "$(unknown)", "limits": "$(unknown)"}],
        ),
    ],
)
def test_a_plan_is_read_as_far_as_it_is_known_and_not_sensitive(
    kind, values, unknown, sensitive, specs
):
    instance = TerraformResourceInstance(
        "a.b", f"{kind}_manifest", True, values, unknown, sensitive
    )
    inventory = read_terraform_objects([instance], "plan.json", {}, ())
    assert [each.spec for each in inventory.objects] == specs
    assert bool(inventory.unread) == (not specs)


NGINX_RELEASE = 'resource "helm_release" "a" { chart = "ingress-nginx" }\n'
GKE = 'resource "google_container_cluster" "this" { name = "analytics" }\n'


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("files", "is_attached"),
    [
        ({"analytics/main.tf": GKE + NGINX_RELEASE}, False),
        ({"analytics/main.tf": GKE, "analytics/apps/ingress.yaml": NGINX}, False),
        ({"analytics/main.tf": GKE, "apps/ingress.yaml": NGINX}, False),
        ({"apps/gke/ingress.yaml": NGINX}, False),
        ({"analytics/main.tf": GKE, "apps/eks/ingress.yaml": NGINX}, True),
        ({"analytics/main.tf": GKE, "cluster/apps/ingress.yaml": NGINX}, True),
    ],
)
def test_a_cluster_of_another_provider_keeps_its_objects(load, files, is_attached):
    (cluster,) = load({"cluster/main.tf": TERRAFORM} | files)
    assert bool(locate(cluster, "LB-005")) == is_attached


def test_the_only_cluster_has_the_environment_of_its_path(load):
    files = {"apps/prod/ingress.yaml": NGINX, "apps/dev/ingress.yaml": NGINX}
    (cluster,) = load({"live/prod/eks/main.tf": TERRAFORM} | files)
    assert locate(cluster, "LB-005") == [("apps/prod/ingress.yaml", 1)]


@pytest.mark.slow
def test_a_root_module_is_not_attached_to_several_clusters_by_its_environment(load):
    files = {f"{name}/main.tf": TERRAFORM for name in ("shop/prod", "data/prod", "data/dev")}
    clusters = load(files | {"tools/prod/main.tf": NGINX_RELEASE})
    assert [locate(cluster, "LB-005") for cluster in clusters] == [[], [], []]
    assert "tools/prod/" in describe_gaps(clusters[0])


def test_unchecked_api_group_of_a_checked_kind_is_named(load):
    old = "apiVersion: extensions/v1beta1\nkind: Deployment\nmetadata: {name: web}\n"
    (cluster,) = load({"main.tf": TERRAFORM, "apps/web.yaml": old})
    assert "objects of kind Deployment.extensions," in describe_gaps(cluster)
