"""The promises of docs/api.md."""

import doctest
import inspect
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from advisor import api

PAGE = (Path(__file__).parents[2] / "docs" / "api.md").read_text(encoding="utf-8")


@pytest.mark.slow
@pytest.mark.parametrize("last_heading", ["## Propose a design", "## Result types"])
def test_documented_examples(last_heading, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    files = re.findall(r"`([\w./]+)`[^`\n]*:\n\n```(?:yaml|hcl)\n(.*?)```", PAGE, re.DOTALL)
    for name, text in files:
        Path(name).parent.mkdir(exist_ok=True)
        Path(name).write_text(text, encoding="utf-8")
    text = PAGE[: PAGE.index(last_heading)]
    examples = doctest.DocTestParser().get_doctest(text, {}, "api.md", "docs/api.md", 0)
    outcome = doctest.DocTestRunner(verbose=False).run(examples)
    assert (outcome.failed, outcome.attempted) == (0, text.count(">>> "))


def test_public_names_match_the_documentation():
    for name in api.__all__:
        assert getattr(api, name).__doc__
        assert f"`{name}`" in PAGE
    rows = re.findall(r"(?m)^\| `([A-Z]\w+)` \|.*\|(.*)\|$", PAGE)
    assert rows
    for name, attributes in rows:
        cls = getattr(api, name)
        assert set(re.findall(r" `(\w+)", attributes)) <= {*dir(cls), *inspect.get_annotations(cls)}


_ISOLATED = """
import os, sys
from advisor import api
assert "pydantic" not in sys.modules
accessed = []
sys.addaudithook(lambda event, args: event.startswith(("open", "os.")) and accessed.append(args))
cluster = api.load("eks-standard")
api.check(cluster), api.cost(cluster), api.export(cluster, "eksctl"), api.plan_upgrade(cluster)
assert accessed
assert not [args for args in accessed if os.environ["HOME"] in str(args)]
assert not {"click", "textual", "boto3", "platformdirs"} & set(sys.modules)
"""


@pytest.mark.slow
def test_no_home_directory_no_click_and_no_output(private_home):
    environment = {**os.environ, "K8S_ADVISOR_HOME": str(private_home)}
    done = subprocess.run(
        [sys.executable, "-c", _ISOLATED], env=environment, capture_output=True, check=False
    )
    assert (done.stderr, done.stdout, done.returncode) == (b"", b"", 0)


def test_settings_apply_only_to_the_context_that_names_their_directory(tmp_path, monkeypatch):
    (tmp_path / "settings.toml").write_text("[discounts]\nec2 = 0.5\n", encoding="utf-8")
    list_price = api.cost(api.load("dev")).monthly_usd
    monkeypatch.setenv("K8S_ADVISOR_HOME", str(tmp_path))
    assert api.cost(api.load("dev", api.Context.create(home=tmp_path))).monthly_usd < list_price
    assert api.cost(api.load("dev")).monthly_usd == list_price


@pytest.mark.parametrize(
    ("call", "message"),
    [
        (lambda: api.load(Path("dev")), "dev"),
        (lambda: api.load("-"), "standard input"),
        (lambda: api.load("dev", cluster="prod"), 'no cluster named "prod"'),
        (lambda: api.Context.create(at="tomorrow"), "Invalid date"),
        (lambda: api.Context.create(profile="strict"), "strict"),
        (lambda: api.check(api.load("dev")).fails("fatal"), "Invalid severity"),
        (lambda: api.cost(api.load("dev"), workload="huge"), "huge"),
        (lambda: api.cost(api.load("dev"), assumptions={"bogus": 1}), "bogus"),
        (lambda: api.compare([api.load("dev")]), "at least two"),
        (lambda: api.export(api.load("dev"), "pulumi"), "pulumi"),
        (lambda: api.advise(api.load("dev")), "k8s-advisor fix dev"),
        (lambda: api.plan_upgrade(api.load("dev"), to="latest"), "latest"),
        (lambda: api.propose(pods=0), "Invalid pods"),
        (lambda: api.propose(tool="pulumi"), "Invalid tool"),
    ],
)
def test_invalid_arguments_raise_advisor_error(call, message):
    with pytest.raises(api.AdvisorError, match=message):
        call()
