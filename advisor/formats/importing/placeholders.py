"""Find the placeholders in a cluster file: what a script or a person fills in before using it."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from typing import Any, Final, NamedTuple

from advisor.formats.import_result import Place
from advisor.formats.yaml.documents import Tree, resolve_plain_scalar

EXPRESSION: Final = re.compile(
    r"""
      # A colon marks a variable of an IAM policy, unless the Serverless Framework uses it.
      (?<!\$)\$\{(?:[A-Za-z_][^{}:]*(?::\?[^{}]*)?|(?:self|opt|env):[^{}]+)\}
    | (?<![$\w])\$[A-Z][A-Z0-9_]+\b | ^\$[a-z_][a-z0-9_]*$ | ^\$\([^()]+\)$
    # CloudFormation, cloud-init, aws-auth and Cluster API resolve some expressions themselves.
    | \$?\{\{(?!\s*(?:resolve:|ds\.|v1\.|\.builtin\.
                    |(?:EC2PrivateDNSName|SessionName|SessionNameRaw|AccountID|AccessKeyID)\}\}))
        [^{}]+\}\}
    | (?<![A-Za-z0-9<])<[A-Za-z][\w .-]*> | __[A-Z][A-Z0-9_]*__
    | \b[A-Z][A-Z0-9_]*_PLACEHOLDER\b
    | ^(?:(?:REPLACE|CHANGE)[_-]?ME|(?:vpc|subnet|sg|ami)-[xX]{3,})$
    """,
    re.VERBOSE,
)
_VARIABLE: Final = re.compile(r"(?<!\$)\$\{([A-Za-z_]\w*)(?::?[-=]([^{}]*))?\}")
"""A variable with an optional default, as clusterctl, Flux and a shell substitute it."""
_MAX_DEFAULT_DEPTH: Final = 4
_UPPERCASE_WORD: Final = re.compile(r"[A-Z][A-Z0-9_-]+")
_NEVER_UPPERCASE: Final = re.compile(
    r"(?:region|availabilityzones?|instancetypes?|machinetype|metadata\.version|kubernetesversion)$"
)
"""Keys for which a word such as ``AWS_REGION`` can only be a placeholder."""
_NETWORK_IDS: Final = re.compile(r"(?:networkid|vpc\.id|subnets\.(?:.*\.)?id)$")
_NOT_SETTINGS: Final = re.compile(
    r"fn::sub|userdata(?!\.type$)|aws::cloudformation::"
    r"|(?:commands?|script|content|manifest|zipfile|template|description|pattern|logformat)$"
    r"|(?:token|secret|password|certificatekey|cacerthashes)$"
)
"""Scripts and templates, whose variables are their own, and prose and secrets."""
LIST_KEYS: Final = re.compile(r"(?:types|zones|cidrs|blocks|access|ids|arns|groups|subnets)$")
EMBEDDED_DOCUMENT: Final = re.compile(r"configurationvalues$")


class Scalar(NamedTuple):
    """A string in a document."""

    place: Place
    text: str
    keys: str
    """The keys that lead to it in lowercase, without list indexes: ``spec.subnets.zone``."""
    is_key: bool = False


def iter_scalars(value: Any, place: Place = (), keys: str = "") -> Iterator[Scalar]:
    """Yield the strings and mapping keys of the documents that can be settings."""
    if isinstance(value, str):
        is_text_file = "\n" in value.strip() and not EMBEDDED_DOCUMENT.search(keys)
        if not is_text_file and not _NOT_SETTINGS.search(keys):
            yield Scalar(place, value, keys)
    elif isinstance(value, Mapping):
        for key, inner in value.items():
            yield Scalar((*place, key), key, keys, is_key=True)
            yield from iter_scalars(inner, (*place, key), f"{keys}.{key.lower()}".lstrip("."))
    elif isinstance(value, list) and len(value) == 1 and _is_spread(value[0], keys):
        yield Scalar(place, value[0], keys)
    elif isinstance(value, list | tuple):
        for index, inner in enumerate(value):
            yield from iter_scalars(inner, (*place, index), keys)


def _is_spread(element: Any, keys: str) -> bool:
    """Return whether a placeholder stands for all elements of its list, as in ``[${ZONES}]``."""
    is_whole = isinstance(element, str) and EXPRESSION.fullmatch(element)
    return bool(is_whole and LIST_KEYS.search(keys) and element.lower().rstrip("}> _")[-1:] == "s")


def find_placeholders(scalar: Scalar) -> list[str]:
    """Return the placeholders in a string as they are written."""
    is_word = not scalar.is_key and _UPPERCASE_WORD.fullmatch(scalar.text)
    if is_word and (_NEVER_UPPERCASE.search(scalar.keys) or _NETWORK_IDS.search(scalar.keys)):
        return [scalar.text]
    return EXPRESSION.findall(scalar.text)


def apply_defaults(
    documents: Sequence[Tree], all_scalars: Iterable[Scalar], quoted: Collection[str]
) -> Sequence[Tree]:
    """Substitute each ``${NAME:=default}``. Its default also applies to a plain ``${NAME}``.

    The tools substitute before they parse, so the ``quoted`` variables stay strings. Without a
    default, the result is ``documents`` itself.
    """
    scalars = [scalar for scalar in all_scalars if "${" in scalar.text]
    matches = (match for scalar in scalars for match in _VARIABLE.finditer(scalar.text))
    defaults = {match[1]: match[2] for match in matches if match[2] is not None}

    def substitute(scalar: Scalar) -> Any:
        text = scalar.text
        for _ in range(_MAX_DEFAULT_DEPTH):
            text = _VARIABLE.sub(lambda match: defaults.get(match[1], match[0]), text)
        if scalar.is_key or scalar.text in quoted or not _VARIABLE.fullmatch(scalar.text):
            return text
        is_quoted = len(text) > 1 and text[0] == text[-1] and text[0] in "\"'"
        return text[1:-1] if is_quoted else resolve_plain_scalar(text)

    return replace_scalars(documents, scalars, substitute) if defaults else documents


def replace_scalars(
    documents: Sequence[Tree], scalars: Sequence[Scalar], substitute: Callable[[Scalar], Any]
) -> tuple[Tree, ...]:
    """Return a copy of the documents in which ``substitute`` has replaced ``scalars``."""
    replaced = {(scalar.place, scalar.is_key): substitute(scalar) for scalar in scalars}
    parents = {scalar.place[:end] for scalar in scalars for end in range(len(scalar.place))}

    def copy(value: Any, place: Place) -> Any:
        if place not in parents:
            return replaced.get((place, False), value)
        if isinstance(value, Mapping):
            return {
                replaced.get(((*place, key), True), key): copy(inner, (*place, key))
                for key, inner in value.items()
            }
        return [copy(inner, (*place, index)) for index, inner in enumerate(value)]

    return tuple(copy(documents, ()))
