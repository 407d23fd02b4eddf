"""What a newcomer types after using the wizard either works, or names the right command."""

import re
import shlex

import pytest

from advisor import presets
from advisor.errors import ExitCode
from advisor.inputs.resolver import describe_short_name
from advisor.model import paths
from advisor.store.designs import DesignStore

NOTE = 'Using the saved design "shop-recommended" for "shop".'


@pytest.fixture
def store(home):
    store = DesignStore(home)
    store.save("shop-recommended", paths.replace(presets.load("dev"), {"name": "shop-recommended"}))
    return store


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("answer", "path", "value"),
    [
        ("masters=1", "control_plane.count", 1),
        ("azs=2", "placement.zones", ("eu-central-1a", "eu-central-1b")),
        ("etcd=external", "etcd.topology", "dedicated"),
        ("etcd-topology=external", "etcd.topology", "dedicated"),
        ("tool=eksctl api-access=private", "control_plane.endpoint.public", False),
    ],
)
def test_an_answer_works(run, home, answer, path, value):
    options = [word for each in answer.split() for word in ("--answer", each)]
    done = run("ask", "ha-kops", "--name", "mine", "--no-input", *options)
    assert done.code == ExitCode.OK, done.err
    assert paths.get(DesignStore(home).load("mine").design, path) == value


@pytest.mark.parametrize(
    ("command", "advice"),
    [
        ("ask dev --answer zones=2", "Did you mean zone-count=2 "),
        ("ask dev --answer ingress=nlb", "Did you mean load-balancer=nlb "),
        ("ask dev --answer vpc=10.1.0.0/16", "Did you mean vpc-range=10.1.0.0/16 "),
        ("ask dev --answer cni=cillium", "Did you mean cilium?"),
        ("ask dev --answer mastres=3", "control-plane-count Control plane node count: 1, 3, 5"),
        ("ask dev --cni=cilium", "Use --answer cni=cilium."),
        ("ask dev --set cni=cilium", "Use --answer cni=cilium."),
        ("ask dev --masters --all", "Use --answer masters=VALUE."),
        ("propose --cni cilium", "ask NAME --answer cni=cilium --recommended --keep-answers"),
        ("propose --answer azs=2", "ask NAME --answer azs=2 "),
        ("propose --eks", "closest questions are: control-plane "),
        ("propose --cpu 8", "Did you mean '--vcpus'?"),
        ("propose --budgte 8", "Did you mean '--budget'?"),
        ("propose --qqq", "No such option '--qqq'."),
    ],
)
def test_a_mistake_names_the_right_command_and_saves_nothing(run, home, command, advice):
    done = run(*shlex.split(command))
    assert done.code == ExitCode.USAGE
    assert advice in " ".join(done.err.split())
    assert DesignStore(home).names() == []


@pytest.mark.long
def test_propose_announces_every_name_that_it_saves_and_ask_takes_the_short_one(run, home):
    done = run("propose", "--pods", "20", "--tool", "kops", "--name", "shop", "-v")
    summary, _, details = done.out.partition("\nDetails\n")
    names = DesignStore(home).names()
    assert set(re.findall(r"(?m)^Saved .*/(.+)\.yaml\.$", details)) == set(names)
    assert {word.strip(".") for word in summary.split() if word.startswith("shop-")} <= set(names)
    assert f"Saved {len(names)} designs. The name shop stands for shop-recommended." in summary
    assert run("ask", "shop", "--no-input").code == ExitCode.OK


def test_the_short_name_reads_the_recommended_proposal(run, store):
    done = run("designs", "show", "shop")
    assert done.out == store.text("shop-recommended")
    assert NOTE in done.err


@pytest.mark.parametrize("other", ["saved design", "file", "folder"])
def test_anything_else_with_the_name_wins(run, store, tmp_path, other):
    if other == "saved design":
        store.save("shop", presets.text("dev"))
    elif other == "file":
        (tmp_path / "shop").write_text(presets.text("dev"))
    else:
        (tmp_path / "shop").mkdir()
    done = run("designs", "show", "shop")
    assert "shop-recommended" not in done.out + done.err
    meaning = "another saved design" if other == "saved design" else "./shop"
    assert describe_short_name("shop", store) == (
        f"The name shop means {meaning}. For the proposal, use shop-recommended."
    )


def test_a_preset_wins(run, store):
    assert run("designs", "show", "dev").err == ""
    store.rename("shop-recommended", "dev-recommended")
    assert run("designs", "show", "dev").out == presets.text("dev")


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    "command",
    ["designs show dev", "cost dev", "check dev", "export kops dev", "ask dev --no-input"],
)
def test_a_command_says_that_a_preset_hides_the_proposal(run, store, command):
    store.rename("shop-recommended", "dev-recommended")
    warning = 'Using the preset "dev". For your proposal, use dev-recommended.'
    assert run(*command.split()).err.count(warning) == 1


@pytest.mark.slow
@pytest.mark.parametrize("command", ["ask shop --answer masters=3 --no-input", "fix shop"])
def test_an_edit_in_place_changes_the_proposal_and_keeps_its_history(run, store, command):
    unsafe = {"etcd.backup.enabled": False, "goals.environment": "production"}
    before = paths.replace(store.load("shop-recommended").design, unsafe)
    store.save("shop-recommended", before, overwrite=True)
    assert NOTE in run(*command.split()).err
    assert store.names() == ["shop-recommended"]
    assert store.load("shop-recommended").design != before
    assert len(run("designs", "history", "shop").out.splitlines()) == 2


@pytest.mark.slow
def test_saving_under_the_short_name_makes_a_copy(run, store):
    before = store.text("shop-recommended")
    run("ask", "shop", "--name", "shop", "--answer", "masters=3", "--no-input")
    assert store.load("shop").design.control_plane.count == 3
    assert store.text("shop-recommended") == before


@pytest.mark.parametrize("command", ["delete shop", "rename shop other", "restore shop"])
def test_deleting_renaming_and_restoring_need_the_full_name(run, store, command):
    done = run("designs", *command.split())
    assert done.code == ExitCode.USAGE
    assert "Use the full name of the proposal, such as shop-recommended." in done.err
    assert store.names() == ["shop-recommended"]
