"""A cluster that only another tool can evaluate gets the command that helps, or a refusal."""

from __future__ import annotations

import pytest

from tests.support.terragrunt_cases import write_files

EKSCTL = "apiVersion: eksctl.io/v1alpha5\nkind: ClusterConfig\nmetadata:\n  name: %s\n"
KOPS = "apiVersion: kops.k8s.io/v1alpha2\nkind: Cluster\nmetadata:\n  name: {{ .name }}\n"
CROSSPLANE = "apiVersion: eks.aws.upbound.io/v1beta1\nkind: Cluster\nmetadata:\n  name: a\n"
PROJECTS = {
    "cd app && cdk synth": {
        "app/cdk.json": "{}",
        "app/lib/a.ts": "import * as eks from 'aws-cdk-lib/aws-eks'",
    },
    "cdktf synth": {
        "app/cdktf.json": "{}",
        "app/main.py": "from aws.eks_cluster import EksCluster",
    },
    "Pulumi programs are not supported": {
        "app/Pulumi.yaml": "name: a\n",
        "app/index.ts": 'import * as eks from "@pulumi/eks"',
    },
    "clusters that Crossplane manages are not supported": {"app/a.yaml": CROSSPLANE},
    "jsonnet app/a.jsonnet | k8s-advisor check -": {
        "app/a.jsonnet": "{ apiVersion: 'eksctl.io/v1alpha5' }"
    },
    "terragrunt stack generate --working-dir app": {"app/terragrunt.stack.hcl": 'unit "a" {}'},
    "cd app && terragrunt plan": {"app/terragrunt.hcl.json": "{}"},
}
TEMPLATES = {
    "kops toolbox template --name NAME --template app/a.yaml": {
        "app/a.yaml": KOPS + "{{ if .a }}\n{{ end }}\n"
    },
    "helm template app": {"app/templates/a.yaml": EKSCTL % "{{ .Values.name }}"},
    "jinja2 app/a.yaml.j2": {"app/a.yaml.j2": EKSCTL % "{{ name }}" + "{% if a %}\n{% endif %}\n"},
}


@pytest.mark.parametrize(("expected", "files"), (PROJECTS | TEMPLATES).items())
def test_folder_names_the_next_step(expected, files, run, tmp_path):
    write_files(tmp_path, files)
    done = run("check", ".")
    assert done.code == 2
    assert expected in " ".join(done.err.split())


@pytest.mark.parametrize(("expected", "files"), PROJECTS.items())
def test_file_names_the_next_step(expected, files, run, tmp_path):
    write_files(tmp_path, files)
    done = run("check", next(iter(files)))
    assert done.code == 2
    assert expected in " ".join(done.err.split())


@pytest.mark.slow
@pytest.mark.parametrize(
    "names",
    [
        ["a.yaml"],
        ["a.yaml.j2"],
        ["a.yaml-template"],
        ["a.yml.in"],
        ["a.yaml.envsubst"],
        ["a.yaml", "a.yaml.tpl"],
        ["a.yaml", "a.yaml-template"],
        ["a.yaml", "a.yaml.template"],
        ["a.yaml.template"],
    ],
)
def test_template_of_only_values_is_one_cluster(names, run, tmp_path):
    write_files(tmp_path, {f"app/{name}": EKSCTL % "{{ name }}" for name in names})
    done = run("check", ".")
    assert done.out.startswith(f"app/{names[0]}: ")
    assert "Not read: {{ name }}" in done.out


def test_program_without_a_cluster_is_not_mentioned(run, tmp_path):
    write_files(tmp_path, {"app/cdk.json": "{}", "app/a.ts": "import 'aws-cdk-lib/aws-s3'"})
    assert "cdk" not in run("check", ".").err


def test_jsonnet_programs_are_named_instead_of_their_library(run, tmp_path):
    files = dict.fromkeys(("a.jsonnet", "b.jsonnet"), "(import 'lib/cluster.libsonnet') {}")
    write_files(tmp_path, files | {"lib/cluster.libsonnet": "{ apiVersion: 'eksctl.io/v1alpha5' }"})
    message = " ".join(run("check", ".").err.split())
    assert "a.jsonnet and 1 more" in message
    assert "Run: jsonnet a.jsonnet |" in message
