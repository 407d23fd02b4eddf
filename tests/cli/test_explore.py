"""``explore`` and ``propose``: from a design, or a load, to better designs."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from advisor.explore import Exploration, PlatformFront
from tests.cli.conftest import Run

POOL = "nodes.pools[workers]"
MANIFESTS = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 60
  template:
    spec:
      containers:
        - name: web
          resources: {requests: {cpu: 500m, memory: 512Mi}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {resources: {requests: {storage: 100Gi}}}
"""

QUICK = ("--hold", "machines", "--hold", "pool-spot")
"""Without the two widest knobs."""


def answer(run: Run, *words: str, code: int = 0) -> dict[str, Any]:
    done = run(*words, "--format", "json")
    assert done.code == code, done.err
    document: dict[str, Any] = json.loads(done.out)
    return document


@pytest.mark.long
def test_a_design_that_gives_money_away_is_changed_by_number(run: Run) -> None:
    assert run("new", "shop", "--preset", "eks-standard").code == 0
    found = answer(run, "explore", "shop", "--take", "1")
    first = found["savings"][0]
    assert float(first["monthly_usd"]) < float(found["now"]["monthly_usd"])
    assert first["own_minutes_per_year"] <= found["now"]["own_minutes_per_year"]
    assert [front["platform"] for front in found["fronts"]] == ["EKS", "EKS Auto Mode", "kops"]
    assert all(front["exact"] for front in found["fronts"])
    assert answer(run, "cost", "shop")["total"] == first["monthly_usd"]


@pytest.mark.long
def test_a_preset_is_not_changed_in_place(run: Run) -> None:
    refused = run("explore", "eks-standard", *QUICK, "--take", "1")
    assert (refused.code, "--name NAME" in refused.err) == (2, True)
    done = run("explore", "eks-standard", *QUICK, "--take", "1", "-o", "mine")
    assert (done.code, "One NAT gateway" in done.out) == (0, False), "it breaks the AZ goal"
    assert run("check", "mine").code in (0, 1)


@pytest.mark.slow
def test_what_was_found_before_ctrl_c_is_shown(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    search = Exploration.trade_offs

    def interrupted(*words: Any) -> Iterator[PlatformFront]:
        yield next(search(*words))
        raise KeyboardInterrupt

    monkeypatch.setattr(Exploration, "trade_offs", interrupted)
    done = run("explore", "-v", "eks-standard", *QUICK)
    assert done.code == 130
    assert "EKS in eu-central-1: best trade-offs among" in done.out
    assert "Search interrupted. The results are partial" in done.out


@pytest.mark.long
def test_regions(run: Run) -> None:
    found = answer(run, "explore", "eks-auto", *QUICK, "--region", "eu-west-1")
    assert {front["region"] for front in found["fronts"]} == {"eu-west-1"}


@pytest.mark.parametrize(
    ("words", "said"),
    [
        (("explore", "eks-standard", "--free", "colour"), 'Unknown setting "colour"'),
        (("explore", "eks-standard", "--region", "eu-centrl-1"), "eu-central-1"),
        (("explore", "eks-standard", "-o", "x"), "--take"),
        (("propose", "--largest-pod", "4"), "CPU,MEMORY such as 4,24Gi"),
        (("propose", "--pods", "0"), "--pods"),
        (("explore", "dev", "--free", "nat", "--hold", "nat"), "--free nat and --hold nat"),
    ],
)
def test_bad_input(run: Run, words: tuple[str, ...], said: str) -> None:
    done = run(*words)
    assert done.code == 2
    assert said in done.err
    assert done.out == ""


@pytest.mark.long
def test_an_unschedulable_workload_exits_with_1(run: Run) -> None:
    done = run("propose", "--pods", "1", "--vcpus", "5000")
    assert (done.code, done.out) == (1, "")
    assert "Cannot schedule the pods of average size" in done.err


@pytest.mark.long
def test_three_answers_that_can_be_saved_and_compared(run: Run) -> None:
    found = answer(run, "propose", "--pods", "200", "--budget", "4500", "--save", "shop")
    assert found["wishes"]["pods_guessed"] == {"vcpus": 200, "memory": 200}
    titles = {title for each in found["proposals"] for title in each["best_in"]}
    assert titles >= {"cheapest", "safest", "least work"}
    for each in found["proposals"]:
        assert each["findings"]["error"] == 0
        assert float(each["monthly_usd"]) <= 4500
        assert "pods: 200" in each["design"]
    names = [f"shop-{each['best_in'][0].replace(' ', '-')}" for each in found["proposals"]]
    assert len(answer(run, "compare", *names)["designs"]) == len(names)


@pytest.mark.long
def test_a_load_is_read_from_manifests(run: Run, tmp_path: Path) -> None:
    (tmp_path / "web.yaml").write_text(MANIFESTS, encoding="utf-8")
    found = answer(run, "propose", "--load", str(tmp_path), "--tool", "kops")
    wishes = found["wishes"]
    assert (wishes["pods"], wishes["vcpus"], wishes["volumes_gib"]) == (60, 30.0, 100)
    refused = run("propose", "--load", str(tmp_path), "--pods", "5")
    assert (refused.code, "Cannot combine --load with --pods" in refused.err) == (2, True)


@pytest.mark.long
def test_what_is_known_of_applications_is_kept_or_named(run: Run, tmp_path: Path) -> None:
    others = """---
kind: HorizontalPodAutoscaler
spec: {scaleTargetRef: {kind: Deployment, name: web}, maxReplicas: 120}
---
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 3
  template:
    spec:
      nodeSelector: {disk: fast}
      containers: [{name: db}]
"""
    (tmp_path / "web.yaml").write_text(MANIFESTS + others, encoding="utf-8")
    done = run("new", "shop", "--preset", "eks-standard", "--load", str(tmp_path / "web.yaml"))
    assert "With autoscalers at their maximum, the workload is 2 times" in done.err
    assert 'Added node group "fast"' in done.err
    assert "Undersized" not in run("cost", "shop").out
    found = answer(run, "propose", "--load", str(tmp_path / "web.yaml"), "--tool", "eksctl")
    assert found["load"]["peak_factor"] == 2
    assert [each["name"] for each in found["load"]["applications"]] == ["web", "db"]
    for each in found["proposals"]:
        assert "peak_replicas: 120\n" in each["design"]
        web = yaml.safe_load(each["design"])["workload"]["applications"][0]
        assert (web["name"], web["replicas"], web["autoscaled"]) == ("web", 60, True)


@pytest.mark.long
def test_explore_keeps_a_node_for_the_largest_pod(run: Run) -> None:
    manifests = Path(__file__).parents[1] / "conformance" / "workloads" / "half-node-pods.yaml"
    found = answer(run, "explore", "eks-standard", "--load", str(manifests))
    assert found["scheduling"].startswith("Scheduling (simulated)")
    points = [*found["savings"], *(p for front in found["fronts"] for p in front["points"])]
    types = {name for p in points for name in p["changes"].get(f"{POOL}.instance_types", ())}
    assert types
    assert not any(name.endswith(".large") for name in types)


@pytest.mark.long
def test_a_budget_that_nothing_meets(run: Run) -> None:
    wishes = ("--pods", "50", "--budget", "20", "--tool", "kops", "--no-survive-zone")
    done = run("propose", "-v", *wishes, "--availability", "90")
    assert done.code == 1
    assert "No design fits the budget of $20/month. As specified, the" in done.out
    assert "Without a budget, the recommendation is" in " ".join(done.out.split())


@pytest.mark.slow
def test_a_new_design_has_the_machines_that_its_load_takes(run: Run) -> None:
    assert run("new", "shop", "--preset", "eks-standard", "--workload", "large").code == 0
    assert "Undersized" not in run("cost", "shop", "--workload", "large").out
    small = run("cost", "eks-standard", "--workload", "large").out
    assert "Undersized for an AZ failure: the workload needs" in small
    fitted = run("cost", "eks-standard", "--workload", "large", "--fit").out
    assert "Undersized" not in fitted


@pytest.mark.slow
def test_a_fleet_that_is_too_small_is_never_priced_without_a_word(run: Run) -> None:
    shown = run("designs", "show", "eks-standard").out
    asked = "workload:\n  pods: 900\n  cpu_requests_vcpus: 200\n  memory_requests_gib: 400\n"
    Path("grown.yaml").write_text(shown.replace("workload:\n", asked), encoding="utf-8")
    fitted = answer(run, "cost", "grown.yaml", "--fit")["total"]
    assert answer(run, "cost", "grown.yaml")["fitting_monthly_usd"] == fitted
    assert (
        "grown.yaml: Undersized for an AZ failure: the workload needs"
        in run("compare", "eks-standard", "grown.yaml").out
    )
    compared = answer(run, "compare", "eks-standard", "grown.yaml")
    assert compared["fitting_monthly_usd"] == [None, fitted]


def test_an_unknown_scenario_lists_the_names(run):
    done = run("propose", "--survive", "earthquake")
    assert done.code == 2
    assert "no-launches" in done.err


@pytest.mark.long
def test_proposals_lead_with_a_recommendation_and_agree_with_whatif(run, tmp_path):
    pods = {
        "containers": [{"name": "web", "resources": {"requests": {"cpu": "1", "memory": "1Gi"}}}]
    }
    web = {"replicas": 6, "selector": {"matchLabels": {"app": "web"}}}
    web["template"] = {"metadata": {"labels": {"app": "web"}}, "spec": pods}
    objects = [
        {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": web},
        {"apiVersion": "karpenter.sh/v1", "kind": "NodePool", "metadata": {"name": "arm"}},
    ]
    file = tmp_path / "pods.json"
    file.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
    options = ("--load", str(file), "--tool", "capa", "--survive", "no-launches", "-o", "shop")
    out = " ".join(run("propose", *options).out.split())
    assert out.startswith("Recommended: EKS with node groups, ")
    assert 'Required: survives "EC2 launch outage".' in out
    assert "It survives an AZ outage." in out
    details = " ".join(run("propose", "-v", *options[:-2]).out.split())
    assert "EC2 launch outage (required): 1 Unaffected" in details
    assert "Confirmed in 300 random arrival orders." in details
    assert "Not modeled: the NodePools in the manifests" in out
    assert "min/yr" not in out
    assert "99.9" not in out
    for scenario in ("zone", "no-launches"):
        assert run("whatif", "shop-cheapest", "--scenario", scenario).code == 0
