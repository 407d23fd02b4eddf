"""A bucket can be given as its name or as its S3 URI."""

import pytest

from advisor import decisions, presets
from advisor.recommend.answers.applying import get_question


@pytest.mark.parametrize(
    ("question", "text", "stored"),
    [
        ("state-store", "acme-state", "s3://acme-state"),
        ("state-store", "acme-state/prod/", "s3://acme-state/prod"),
        ("state-store", "s3://acme-state", "s3://acme-state"),
        ("state-store", "gs://acme-state", "gs://acme-state"),
        ("state-store", "", ""),
        ("discovery-store", "acme-oidc", "s3://acme-oidc"),
        ("backup-bucket", "s3://acme-backups/", "acme-backups"),
        ("backup-bucket", "acme-backups", "acme-backups"),
        ("application-domain", "acme.test", "acme.test"),
    ],
)
def test_the_field_gets_the_form_that_it_stores(question, text, stored):
    decision = get_question(question)
    patch = decisions.build_answer_patch(decision, text, presets.load("ha-kops"))
    assert patch[decision.path] == stored
