"""The steps for EKS add-ons and Fargate profiles."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, Final

from advisor.formats.aws.steps.cluster import EKS
from advisor.formats.eksctl.planner.running_cluster import CLUSTER_PARTS, ConfigFile, RunningCluster
from advisor.formats.eksctl.planner.state import ClusterState
from advisor.formats.exporting.history import History
from advisor.formats.reader_context import list_nested_mappings
from advisor.formats.steps.calls import call_function
from advisor.formats.steps.step import Once, Resource, Step
from advisor.model.queries.node_platforms import uses_auto_mode

ADDON: Final = "add-on"
FARGATE_PROFILE: Final = "Fargate profile"
DEFAULT_ADDONS: Final = ("vpc-cni", "coredns", "kube-proxy")


def update_addons(state: ClusterState, file: ConfigFile, history: History) -> Iterator[Step]:
    """Yield the steps for the new and the changed add-ons of one config."""
    missing, cleared, changed = list[str](), list[str](), dict[str, Any]()
    for addon in list_nested_mappings(file.config, "addons"):
        name, has_values = str(addon.get("name")), bool(addon.get("configurationValues"))
        is_new = history.is_known and not history.was_exported(ADDON, name)
        may_be_missing = history.track("installed add-on", name)
        toggles_values = history.track("add-on values", name, has_values, is_initial=is_new)
        # eksctl may have installed an add-on by default, without the settings.
        is_bare = is_new and addon.keys() == {"name"}
        has_new_settings = history.track("add-on settings", name, addon, is_initial=is_bare)
        if not history.track(ADDON, name, addon):
            continue
        if may_be_missing:
            missing.append(name)
        if has_new_settings:
            changed[name] = addon
        if toggles_values and not has_values:
            cleared.append(name)
    if missing:
        create, once = file.call_eksctl("create addon"), Once("new addons", sorted(missing))
        yield Step("Install the new EKS add-ons", [create], "eksctl create addon", once=once)
    for name in cleared:
        clear, once = call_function(CLUSTER_PARTS, "clear_addon_values", name), Once("values", name)
        yield Step(f"Clear the values of {name}", [clear], "aws eks update-addon", once=once)
    if changed:
        # The config has only placeholders for the pod subnets.
        once = Once("addons", [changed, state.pod_network])
        update = file.call_eksctl("update addon")
        yield Step("Update the EKS add-ons", [update], "eksctl update addon", once=once)


def delete_addons(state: ClusterState, history: History) -> Iterator[Step]:
    """Yield a step for each add-on that only earlier states had."""
    for name in history.list_retired(ADDON):
        # Without its entry, such an add-on is still installed, and pods depend on it.
        if name not in DEFAULT_ADDONS or uses_auto_mode(state.design):
            yield Step(
                f"Delete the EKS add-on {name}",
                [state.cluster.call_eksctl("delete addon", "--name", name)],
                "eksctl delete addon",
                check=call_function(EKS, "has_eks_addon", name),
                deletes=Resource(ADDON, name),
            )


def select_profile_settings(profile: Mapping[str, Any]) -> list[Any]:
    """Return what is recorded of a Fargate profile, which EKS cannot update."""
    return ["fargateProfiles", {key: value for key, value in profile.items() if key != "name"}]


def add_fargate_profiles(file: ConfigFile, history: History) -> Iterator[Step]:
    """Yield the step for the new profiles of one config."""
    added = [
        each
        for each in list_nested_mappings(file.config, "fargateProfiles")
        if history.track(FARGATE_PROFILE, str(each.get("name")), select_profile_settings(each))
    ]
    if added:
        yield Step(
            "Create the Fargate profiles",
            [file.call_eksctl("create fargateprofile")],
            "eksctl create fargateprofile",
            once=Once("Fargate", added),
        )


def delete_fargate_profiles(cluster: RunningCluster, history: History) -> Iterator[Step]:
    """Yield a step for each profile that only earlier states had."""
    for name in history.list_retired(FARGATE_PROFILE):
        yield Step(
            f"Delete the Fargate profile {name}",
            [cluster.call_eksctl("delete fargateprofile", "--name", name, "--wait")],
            "eksctl delete fargateprofile",
            check=call_function(CLUSTER_PARTS, "has_fargate_profile", name),
            deletes=Resource(FARGATE_PROFILE, name),
        )
