"""First letters, labels and paragraphs."""

from advisor.text import (
    capitalize_first,
    join_sentences,
    label_with_colon,
    lower_first_word,
    lowercase_first,
)
from tests.support.tables import named_cases


@named_cases(
    "text, lowered",
    {
        "a word": ("An AZ is down", "an AZ is down"),
        "an abbreviation": ("STS is down", "STS is down"),
        "Spot": ("Spot is reclaimed", "Spot is reclaimed"),
        "a name of two words": ("Session Manager works.", "Session Manager works."),
        "its first word alone": ("Cluster upgrade", "cluster upgrade"),
        "only a name": ("Karpenter", "Karpenter"),
        "Kubernetes": ("Kubernetes version", "Kubernetes version"),
        "an add-on": ("Cluster Autoscaler adds nodes", "Cluster Autoscaler adds nodes"),
        "capitals inside": ("NodePool limits", "NodePool limits"),
    },
)
def test_lower_first_word(text, lowered):
    assert lower_first_word(text) == lowered


def test_only_the_first_letter_changes():
    assert list(map(capitalize_first, ("an AZ", "a", ""))) == ["An AZ", "A", ""]
    assert list(map(lowercase_first, ("An AZ", "AZ down", ""))) == ["an AZ", "AZ down", ""]


def test_a_question_gets_no_colon():
    assert list(map(label_with_colon, ("CNI", "CNI:", "CNI?"))) == ["CNI:", "CNI:", "CNI?"]


def test_empty_sentences_leave_no_space():
    assert join_sentences("", "One.", "", "Two.") == "One. Two."
