"""Run the Action's comment step against a stand-in for the GitHub CLI."""

import json
import os
import subprocess
from pathlib import Path

import pytest
import yaml

GH = r"""
gh() {
  local last=${*: -1} change='. + [{id: length, user: {type: "Bot"}, body: $body}]'
  if [ "$2" = --paginate ]; then jq -r "$last" comments.json; return; fi
  if [ "$4" = PATCH ]; then change=".[${5##*/}].body = \$body"; fi
  jq --rawfile body "${last#body=@}" "$change" comments.json >next && mv next comments.json
}
"""


@pytest.mark.slow
@pytest.mark.needs("jq")
def test_each_use_of_the_action_updates_its_comment(tmp_path):
    action = yaml.safe_load((Path(__file__).parents[2] / "action.yml").read_text())
    script = GH + action["runs"]["steps"][-1]["run"]
    (tmp_path / "comments.json").write_text("[]")
    for paths, verdict in (("prod", "old"), ("staging", "other"), ("prod", "new")):
        (tmp_path / "verdict.md").write_text(verdict)
        env = {"PATH": os.environ["PATH"], "PATHS": paths, "REPORT": "verdict.md"}
        subprocess.run(["bash", "-eo", "pipefail", "-c", script], cwd=tmp_path, env=env, check=True)
    comments = json.loads((tmp_path / "comments.json").read_text())
    assert [comment["body"].splitlines()[-1] for comment in comments] == ["new", "other"]
