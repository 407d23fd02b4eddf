"""Checks NodePools and EC2NodeClasses as the validation in Karpenter's v1 CRDs does."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Any, Final

from advisor.errors import did_you_mean
from advisor.formats.objects.fields import (
    Object,
    as_mapping,
    as_text,
    get_list,
    get_mapping,
    get_mappings,
    has_unknown,
    is_unknown,
)
from advisor.formats.objects.inventory import FieldPath, KubernetesObject
from advisor.in_cluster.checks.facts import load_object_facts
from advisor.in_cluster.problems import quote

Fault = tuple[FieldPath, str, str]
"""A field, what is wrong with it, and the remedy."""

POOL_SPEC: Final = ("spec", "template", "spec")
MAYBE_NEWER_FIELD: Final = "Remove it, unless a Karpenter release after 1.14 has added it."
_COMPARISONS: Final = ("Gt", "Lt", "Gte", "Lte")
_ALIAS: Final = re.compile(r"(?:al2|al2023|bottlerocket)@.+|windows20(?:19|22|25)@latest")
_RESTRICTED_TAG: Final = re.compile(
    r"kubernetes\.io/cluster.*|eks:eks-cluster-name|karpenter\.sh/node(?:pool|claim)"
    r"|karpenter\.k8s\.aws/ec2nodeclass"
)


def iter_schema_faults(one: KubernetesObject) -> Iterator[Fault]:
    """Yield the reasons for which the API server rejects a v1 NodePool or EC2NodeClass."""
    schema = load_object_facts()["karpenter"]["schemas"][one.kind]
    yield from _check_node(one.get("spec") or {}, ("spec",), "spec", schema)
    if one.spec:
        yield from _check_node_pool(one) if one.kind == "NodePool" else _check_node_class(one.spec)


def _check_node(value: Any, field: FieldPath, key: str, schema: Object) -> Iterator[Fault]:
    """Check a value against the entry ``key`` of a schema, in which ``[]`` is any list item."""
    rule = as_mapping(schema.get(key))
    if value is None or is_unknown(value):
        return
    if isinstance(value, list) and any(each.startswith(f"{key}[]") for each in schema):
        for i, item in enumerate(value):
            yield from _check_node(item, (*field, i), f"{key}[]", schema)
    elif isinstance(value, dict):
        for name in rule.get("required", ()):
            if value.get(name) is None:
                yield field, f"has no {key}.{name}", f"Set `{name}`."
        for name, inner in value.items():
            if "keys" in rule and name not in rule["keys"] and not is_unknown(name):
                hint = rule.get("moved", {}).get(name) or did_you_mean(
                    name, rule["keys"], otherwise=MAYBE_NEWER_FIELD
                )
                yield (*field, name), f"has the unknown field {quote(f'{key}.{name}')}", hint
            else:
                yield from _check_node(inner, (*field, name), f"{key}.{name}", schema)
    else:
        yield from _check_scalar(value, field, key, rule)


def _check_scalar(value: Any, field: FieldPath, key: str, rule: Object) -> Iterator[Fault]:
    if "values" in rule and value not in rule["values"]:
        yield field, f"sets {key} to {quote(value)}", f"Use {', '.join(rule['values'])}."
    elif "pattern" in rule and not (
        isinstance(value, str) and re.fullmatch(rule["pattern"], value)
    ):
        yield (
            field,
            f"sets {key} to {quote(value) if isinstance(value, str) else as_text(value)}",
            rule["hint"],
        )
    elif (
        "range" in rule and type(value) is int and not rule["range"][0] <= value <= rule["range"][1]
    ):
        yield field, f"sets {key} to {value}", "Use {} to {}.".format(*rule["range"])


def _check_node_pool(pool: KubernetesObject) -> Iterator[Fault]:
    is_auto_mode = pool.get(*POOL_SPEC, "nodeClassRef", "group") == "eks.amazonaws.com"
    for i, requirement in enumerate(get_mappings(as_mapping(pool.get(*POOL_SPEC)), "requirements")):
        field, key = (*POOL_SPEC, "requirements", i), as_text(requirement.get("key"))
        operator, values = requirement.get("operator"), get_list(requirement, "values")
        if not is_auto_mode and (remedy := _describe_restricted_label(key)):
            yield field, f"requires the restricted label {quote(key)}", remedy
        if has_unknown(requirement):
            continue
        if operator == "In" and not values:
            yield (
                field,
                f"requires {quote(key)} to be in an empty list",
                "Add a value, or use `Exists`.",
            )
        elif operator in _COMPARISONS and (len(values) != 1 or not as_text(values[0]).isdecimal()):
            yield (
                field,
                f"compares {quote(key)} with something other than one whole number",
                'Write `values: ["4"]`.',
            )
        elif (
            operator == "In"
            and type(least := requirement.get("minValues")) is int
            and least > len(values)
        ):
            yield (
                field,
                f"needs {least} values of {quote(key)}, but lists {len(values)}",
                "Lower `minValues`.",
            )
    yield from _check_pool_settings(pool, is_auto_mode=is_auto_mode)


def _check_pool_settings(pool: KubernetesObject, *, is_auto_mode: bool) -> Iterator[Fault]:
    labels = ("spec", "template", "metadata", "labels")
    for key in as_mapping(pool.get(*labels)):
        if not is_auto_mode and (remedy := _describe_restricted_label(key)):
            yield (*labels, key), f"sets the restricted label {quote(key)}", remedy
    for i, budget in enumerate(get_mappings(get_mapping(pool.spec, "disruption"), "budgets")):
        if bool(budget.get("schedule")) != bool(budget.get("duration")):
            yield (
                ("spec", "disruption", "budgets", i),
                "has a budget with only one of schedule and duration",
                "Set both or neither.",
            )
    if pool.spec.get("replicas") is not None and (
        pool.spec.get("weight") is not None or get_mapping(pool.spec, "limits").keys() - {"nodes"}
    ):
        yield (
            ("spec", "replicas"),
            "has fixed replicas, and a weight or a limit other than nodes",
            "Remove `replicas`, or the others.",
        )


def _describe_restricted_label(key: str) -> str:
    """Return the remedy if Karpenter does not let a NodePool use this label."""
    known = load_object_facts()["karpenter"]["labels"]
    is_restricted = key.partition("/")[0].endswith(("karpenter.sh", "karpenter.k8s.aws"))
    if is_unknown(key) or key in known or not (is_restricted or key == "kubernetes.io/hostname"):
        return ""
    if key.endswith("/instance-type"):
        return "Use `node.kubernetes.io/instance-type`."
    return did_you_mean(key, known, otherwise="Use a label in your own domain.")


def _check_node_class(spec: Object) -> Iterator[Fault]:
    stated = [key for key in ("role", "instanceProfile") if spec.get(key)]
    if not stated or (len(stated) == 2 and not any(is_unknown(spec[key]) for key in stated)):
        yield (
            ("spec", "role"),
            "must have exactly one of role and instanceProfile",
            "Set `role` to the name of the node IAM role.",
        )
    for name in ("amiSelectorTerms", "subnetSelectorTerms", "securityGroupSelectorTerms"):
        # The API server drops null fields, which Terraform writes for unset attributes.
        terms = [
            {key: value for key, value in term.items() if value is not None}
            for term in get_mappings(spec, name)
        ]
        if spec.get(name) == [] or any(not term.keys() - {"owner"} for term in terms):
            yield ("spec", name), f"selects nothing in {name}", "Add a term with `tags` or an `id`."
        yield from _check_combined_selectors(name, terms)
    yield from _check_alias(spec)
    for key in get_mapping(spec, "tags"):
        if _RESTRICTED_TAG.fullmatch(key):
            yield (
                ("spec", "tags", key),
                f"sets the restricted tag {quote(key)}",
                "Remove it. Karpenter sets it itself.",
            )
    yield from _check_volumes(get_mappings(spec, "blockDeviceMappings"))
    yield from _check_kubelet(get_mapping(spec, "kubelet"))


def _check_combined_selectors(name: str, terms: Sequence[Object]) -> Iterator[Fault]:
    combined = [_find_combined_selector(term) for term in terms]
    # The CRD rejects subnet and security group terms only if all of them have this fault.
    if name != "amiSelectorTerms" and not all(combined):
        return
    for i, alone in enumerate(combined):
        if alone:
            yield (
                ("spec", name, i),
                f"combines {alone} with other fields in {name}",
                f"Give `{alone}` its own term.",
            )


def _check_volumes(mappings: list[Object]) -> Iterator[Fault]:
    if sum(each.get("rootVolume") is True for each in mappings) > 1:
        yield (
            ("spec", "blockDeviceMappings"),
            "marks several volumes as rootVolume",
            "Mark only the kubelet's volume.",
        )
    for i, volume in enumerate(each.get("ebs") for each in mappings):
        if (
            isinstance(volume, dict)
            and not volume.get("volumeSize")
            and not volume.get("snapshotID")
        ):
            yield (
                ("spec", "blockDeviceMappings", i),
                "has a volume without a size",
                "Set `volumeSize` or `snapshotID`.",
            )


def _find_combined_selector(term: Object) -> str | None:
    """Return the field of a selector term that must stand alone, but does not."""
    keys = [key for key, value in term.items() if not is_unknown(value)]  # may be null
    return next((key for key in ("alias", "id") if key in keys and len(keys) > 1), None)


def _check_alias(spec: Object) -> Iterator[Fault]:
    field, terms = ("spec", "amiSelectorTerms"), get_mappings(spec, "amiSelectorTerms")
    alias = next((as_text(term["alias"]) for term in terms if term.get("alias")), "")
    family = as_text(spec.get("amiFamily"))
    if not alias:
        if terms and not family and len(terms) == len(spec["amiSelectorTerms"]):
            yield (
                field,
                "selects an AMI without an alias, but has no amiFamily",
                "Set `amiFamily`, such as AL2023.",
            )
    elif len(terms) > 1:
        yield (
            field,
            "combines an alias with other AMI terms",
            "Keep either the alias or the other terms.",
        )
    elif not is_unknown(alias) and not _ALIAS.fullmatch(alias):
        yield (
            field,
            f"has the invalid alias {quote(alias)}",
            "Write `al2023@VERSION`, `bottlerocket@VERSION` or `windows2022@latest`.",
        )
    elif (
        family
        and not has_unknown([family, alias.partition("@")[0]])
        and family != "Custom"
        and family.lower() != alias.partition("@")[0]
    ):
        yield (
            ("spec", "amiFamily"),
            f"has the amiFamily {quote(family)} with the alias {quote(alias)}",
            "Remove `amiFamily`.",
        )


def _check_kubelet(kubelet: Object) -> Iterator[Fault]:
    field = ("spec", "kubelet")
    high, low = (kubelet.get(f"imageGC{each}ThresholdPercent") for each in ("High", "Low"))
    if type(high) is int and type(low) is int and high <= low:
        yield (
            field,
            "has a high image GC threshold that is not above the low one",
            "Swap or change the thresholds.",
        )
    soft, periods = kubelet.get("evictionSoft"), kubelet.get("evictionSoftGracePeriod")
    if (
        not is_unknown(soft)
        and not is_unknown(periods)
        and as_mapping(soft).keys() != as_mapping(periods).keys()
    ):
        yield (
            field,
            "has different signals in evictionSoft and evictionSoftGracePeriod",
            "List the same signals in both.",
        )
