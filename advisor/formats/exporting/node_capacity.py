"""The commands that succeed only once other nodes can take the pods of a worker group.

They ask Kubernetes and not the tool, because a tool can report success for a group that has no
nodes. Put ``define_capacity_functions`` first, in the same block as the waits. Delete each group
straight after its wait, because an autoscaler removes new nodes that stay idle.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Final, NamedTuple

from advisor.catalog import Catalog
from advisor.formats.exporting.shell import format_command
from advisor.formats.exporting.steps import as_setup, name_command
from advisor.formats.steps.lines import Command

NEEDED_NODES: Final = '"$needed"'
"""The shell word for the number of nodes that a successor needs. It can be 0."""

_COUNT_NEEDED_NODES: Final = r"""count_needed_nodes() {
  sizes=$(KUBECTL get nodes --selector "$1" --no-headers \
    --output custom-columns=CPU:.status.capacity.cpu,MEMORY:.status.capacity.memory) || return
  shift
  echo "$sizes" | awk '
    NF { old++; cpus += $1; memory += $2 / ($2 ~ /Ki/ ? 1048576 : $2 ~ /Mi/ ? 1024 : 1) }
    END {
      nodes = vcpus ? (cpus / vcpus > memory / gib ? cpus / vcpus : memory / gib) : old
      nodes = int(nodes * max / (total ? total : max) + 0.999)
      if (nodes > max + 0 && shrink != "yes") {
        print "The old nodes need " nodes " new ones, but the maximum is " max "." > "/dev/stderr"
        print "Raise it, or set ALLOW_LESS_CAPACITY=yes, and run this again." > "/dev/stderr"
        exit 1
      }
      print (nodes < max + 0 ? nodes : max)
    }' shrink="${ALLOW_LESS_CAPACITY-}" "$@" -
}"""
"""Takes the old nodes' selector, then awk assignments that describe the new group.

``total`` is the sum of ``max`` over the groups that share the pods.
"""

_WAIT_FOR_NODES: Final = r"""wait_for_nodes() {
  [ "$2" = 0 ] && return
  for attempt in $(seq 60); do
    listing=$(KUBECTL get nodes --selector "$1" --no-headers) || return
    ready=$(echo "$listing" | awk '$2 == "Ready" { count++ } END { print count + 0 }') || return
    echo "$ready of $2 nodes are Ready for $1 (check $attempt of 60)"
    [ "$ready" -ge "$2" ] && return
    sleep 15
  done
  echo "Too few nodes are Ready, so the old node group is kept. Check the size and the Auto" \
    "Scaling activity of the remaining groups, then run these commands again." >&2
  return 1
}"""
"""kubectl prints a cordoned node as ``Ready,SchedulingDisabled``, which does not count."""

_GET_NODES: Final = """get_nodes() {
  names=$(list_node_names "$1") || return
  shift
  set -- $(echo "$names") "$@"
  case $1 in --*) return 0 ;; esac
  KUBECTL get nodes "$@" --ignore-not-found
}"""
"""Without any name, kubectl would list all nodes."""

_DRAIN_NODES: Final = """drain_nodes() {
  nodes=$(get_nodes "$1" --output name) || return
  [ -z "$nodes" ] && return
  KUBECTL drain $(echo "$nodes") --ignore-daemonsets --delete-emptydir-data
}"""


class Successor(NamedTuple):
    """A worker group that takes the pods of a removed one."""

    selector: str
    """Selects its nodes, and none of the removed ones."""
    max_size: int
    """If that is too little for the old nodes, the commands stop until the user accepts it."""
    instance_types: Sequence[str] = ()
    """If they are unknown, each old node needs one new node."""
    scale_up: str = ""
    """The command that gives it at least ``NEEDED_NODES`` nodes. It must never remove any."""


def select_nodes(label: str, groups: Iterable[str]) -> str:
    """Return the selector for the nodes whose ``label`` names one of ``groups``."""
    names = list(groups)
    return f"{label}={names[0]}" if len(names) == 1 else f"{label} in ({','.join(names)})"


def select_other_workers(label: str, groups: Iterable[str]) -> str:
    """Return the selector for the worker nodes that are in none of ``groups``."""
    return f"{label} notin ({','.join(groups)}),!node-role.kubernetes.io/control-plane"


def define_capacity_functions(kubectl: str) -> list[Command]:
    """Return the definitions of the shell functions that the waits call.

    ``kubectl`` must name the cluster's context or kubeconfig. In another cluster, every group
    looks empty and would be deleted without a wait.
    """
    if "--context" not in kubectl and "--kubeconfig" not in kubectl:
        raise ValueError(f"{kubectl!r} would use the current context")
    definitions = (_COUNT_NEEDED_NODES, _WAIT_FOR_NODES)
    return [as_setup(text.replace("KUBECTL", kubectl)) for text in definitions]


def define_capacity_functions_by_name(kubectl: str, list_names: str) -> list[Command]:
    """Like ``define_capacity_functions``, for groups whose nodes have no label with their name.

    A selector is then a list of groups with commas. ``list_names`` is the body of a shell function
    that prints the names of their nodes. ``drain_nodes SELECTOR`` is defined too.
    """
    lookups = (
        f"list_node_names() {{\n  {list_names}\n}}",
        _GET_NODES.replace("KUBECTL", kubectl),
        _DRAIN_NODES.replace("KUBECTL", kubectl),
    )
    by_label = f"{kubectl} get nodes --selector"
    waits = (each.replace(by_label, "get_nodes") for each in define_capacity_functions(kubectl))
    return list(map(as_setup, (*lookups, *waits)))


def wait_for_capacity(
    old: str, successors: Sequence[Successor], catalog: Catalog, *, others: str
) -> Iterator[Command]:
    """Yield the commands that give ``successors`` the CPU and memory that the ``old`` nodes have.

    Several successors share that in proportion to their maximum sizes. Without any, the user has
    given up the capacity, and one of the ``others`` must be Ready. Both are label selectors.
    """
    groups = [group for group in successors if group.max_size]
    options = [f"total={sum(group.max_size for group in groups)}"] if len(groups) > 1 else []
    if not groups:
        groups, options = [Successor(others, 1)], ["shrink=yes"]
    for group in groups:
        size = _describe_smallest_node(group.instance_types, catalog)
        count = format_command("count_needed_nodes", old, *size, f"max={group.max_size}", *options)
        wait = f"{format_command('wait_for_nodes', group.selector)} {NEEDED_NODES}"
        for command in filter(None, (f"needed=$({count})", group.scale_up, wait)):
            yield name_command("Wait for Ready nodes that can take the pods", "", command)


def _describe_smallest_node(instance_types: Sequence[str], catalog: Catalog) -> list[str]:
    """A larger GPU instance often has no more GPUs, so those are replaced node for node."""
    known = [found for name in instance_types if (found := catalog.instance_type(name))]
    if not known or len(known) < len(instance_types) or any(t.accelerator_count for t in known):
        return []
    memory_gib = min(each.memory_gib for each in known)
    return [f"vcpus={min(each.vcpus for each in known)}", f"gib={float(memory_gib):g}"]
