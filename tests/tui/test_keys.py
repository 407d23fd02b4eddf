"""Every key has a name: it is found in the search, and may be another one."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from advisor.tui.application.app import AdvisorApp
from advisor.tui.application.keys import build_keymap, list_key_commands
from tools.wizard_screen import wait_for_screen, wait_until_idle

SIZE = (120, 40)


def test_there_are_at_most_43_default_keys() -> None:
    assert len({key for command in list_key_commands() for key in command.keys}) <= 43


MEANINGS = {
    "a": ("all scenarios", "scenarios"),
    "b": ("browse for a value that is not on screen", "read_vpc types"),
    "c": ("compare", "compare other"),
    "d": ("duplicate", "duplicate"),
    "e": ("extend the cluster with add-ons", "addons"),
    "f": ("fit the budget again", "fit_budget"),
    "i": ("irreversible answers", "irreversible"),
    "j": ("down", "down"),
    "k": ("up", "up"),
    "m": ("show more", "more"),
    "n": ("give another name", "rename"),
    "o": ("open another design", "file home open"),
    "p": ("print the main file", "print"),
    "q": ("quit, or close a dialog", "quit close leave"),
    "r": ("redo", "redo"),
    "s": ("save", "save"),
    "t": ("report", "report"),
    "u": ("undo", "undo"),
    "v": ("view the files", "files"),
    "w": ("write files", "write"),
    "x": ("take the row off its list", "discard remove waive"),
    "y": ("take the recommendation", "recommended"),
    "z": ("fail an AZ", "fail_zone"),
    "1": ("Design", "decide"),
    "2": ("Problems", "problems"),
    "3": ("Cost", "bill"),
    "4": ("Export", "export"),
}
"""What each letter and digit means, and how the IDs of its actions end."""


def test_a_letter_or_digit_means_the_same_on_every_screen() -> None:
    keys = [(key, each.id) for each in list_key_commands() for key in each.keys if len(key) == 1]
    assert {key for key, _ in keys} == set(MEANINGS)
    for key, name in keys:
        meaning, endings = MEANINGS[key]
        assert name.partition(".")[2] in endings.split(), f"{key} means {meaning}, not {name}"


@pytest.mark.long
async def test_a_key_of_a_removed_view_opens_its_successor(wizard) -> None:
    app = wizard(keys={"view": {"findings": "ctrl+f"}, "view.bill": "F5"})
    async with app.run_test(size=SIZE) as pilot:
        assert "^f Problems" in await wait_until_idle(pilot)
        await pilot.press("3")
        assert app.screen.look.view == "decide"
        await pilot.press("ctrl+f")
        text = await wait_until_idle(pilot)
        assert "Problems, worst first" in text
        assert "f5 Cost" in text


def test_a_key_of_a_removed_action_without_a_successor_gets_a_note() -> None:
    keymap, (note,) = build_keymap({"variants.hold": "H"})
    assert not keymap
    assert "this action was removed. Problems lists the savings" in note


def test_a_stored_key_wins_over_a_new_default() -> None:
    keymap, (note,) = build_keymap({"design.undo": "1"})
    assert keymap["design.undo"] == "1"
    assert note == "keys.design.undo takes 1 from view.decide (Design)."


@pytest.mark.parametrize(
    "wanted",
    [
        {"propose.back": "o"},
        {"propose.back": "b"},
        {"dialog.cancel": "r"},
        {"dialog.cancel": "right"},
        {"design.undo": "b"},
        {"start.compare": "x"},
        {"form.confirm": "right"},
        {"rail.down": "space"},
    ],
)
def test_a_stored_key_wins_over_a_new_action(wanted: dict[str, str]) -> None:
    assert wanted.items() <= build_keymap(wanted)[0].items()


@pytest.mark.parametrize(
    "wanted",
    [
        {"start.file": "o,f", "design.home": "o"},
        {"question.read_vpc": "o", "group.types": "o", "propose.read_vpc": "o"},
        {"question.save_defaults": "d"},
        {"start.questions": "a", "start.rename": "r", "compare.pictures": "a", "vpc.role": "r"},
        {"start.discard": "delete", "group.remove": "x,delete", "role.remove": "x,delete"},
    ],
)
def test_a_setting_can_repeat_a_present_or_former_default(wanted: dict[str, str]) -> None:
    assert build_keymap(wanted) == (wanted, ())


async def test_two_keys_change_places() -> None:
    wanted = {"design.undo": "s", "design.save": "u"}
    assert build_keymap(wanted) == (wanted, ())


@pytest.mark.parametrize(
    ("name", "key", "said"),
    [
        ("design.undoo", "x", "unknown action; did you mean design.undo?"),
        ("design.undo", "crtl+u", "unknown key 'crtl+u'; did you mean ctrl?"),
        ("design.undo", "pagedwn", "unknown key 'pagedwn'; did you mean pagedown?"),
        ("design.undo", "", "unknown key ''."),
        ("design.undo", "s", "s is already bound to design.save (Save). Rebind that action first."),
        (
            "design.find",
            "j",
            "j is already bound to rail.down (Next answer). Rebind that action first.",
        ),
    ],
)
async def test_a_wrong_entry_is_named_in_a_sentence(
    wizard: Callable[..., AdvisorApp], name: str, key: object, said: str
) -> None:
    chosen, problems = build_keymap({name: key, "view.bill": "F6"})
    assert chosen == {"view.bill": "f6"}
    assert problems == (f"Ignoring keys.{name}: {said}",)


@pytest.mark.slow
async def test_the_wizard_tells_what_it_left_out(wizard: Callable[..., AdvisorApp]) -> None:
    app = wizard(keys={"design.undoo": "x"})
    async with app.run_test(size=SIZE, notifications=True) as pilot:
        assert "Ignoring keys.design.undoo" in await wait_for_screen(
            pilot, lambda text: "Ignoring keys" in text
        )


NEED_A_CONTEXT = {
    *("Back", "Design", "Increase value", "Decrease value", "Leave the input"),
    *("Take ★", "Search the list", "Resize nodes", "Read an existing VPC"),
    *("Fit the budget again", "Stop typing", "Next field"),
}


@pytest.mark.long
async def test_the_search_knows_every_key_of_the_design(
    wizard: Callable[..., AdvisorApp],
) -> None:
    app = wizard()
    async with app.run_test(size=SIZE) as pilot:
        await wait_until_idle(pilot)
        offered = {each.title: each for each in app.get_system_commands(app.screen)}
        groups = ("view", "design", "step", "question", "export", "finding", "problem")
        named = {each.what for each in list_key_commands() if each.id.split(".")[0] in groups}
        # Those that have nothing to do at the first question.
        assert named - NEED_A_CONTEXT <= set(offered)
        offered["All scenarios"].callback()
        assert "Failure scenarios of" in await wait_for_screen(
            pilot, lambda text: "scenarios of" in text
        )


@pytest.mark.slow
@pytest.mark.parametrize("action", ["page_up", "page_down"])
async def test_paging_a_list_that_has_no_layout_yet_does_nothing(wizard, action) -> None:
    app = wizard()
    async with app.run_test(size=(80, 24)) as pilot:
        await wait_until_idle(pilot)
        answers = app.screen.query_one("#answers")  # hidden until it gets the focus
        await answers.run_action(action)
        assert (answers.highlighted, app.crash) == (None, None)


def test_a_configured_key_wins_over_one_for_the_details_of_export() -> None:
    keymap, notes = build_keymap({"design.undo": "i", "export.fill": "g"})
    assert (keymap["design.undo"], keymap["export.fill"]) == ("i", "g")
    assert [note.partition(" (")[0] for note in notes] == [
        "keys.design.undo takes i from export.irreversible"
    ]
