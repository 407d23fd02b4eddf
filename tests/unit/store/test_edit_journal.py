"""An edit of several files is all or nothing, wherever the process is killed."""

from itertools import count

import pytest

from advisor.__main__ import main
from advisor.errors import AdvisorError, StorageError
from advisor.store import designs
from advisor.store.designs import DesignStore
from tests.support.interruptions import at_operation, run_killed

pytestmark = pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning")

OLD = {"main.tf": "old main\n", "nodes.tf": "", "prod.tfvars": "old secret\n"}
NEW = {name: f"new {name}\n" for name in OLD}


class Project:
    def __init__(self, root):
        self.folder = root / "infra"
        self.folder.mkdir(parents=True)
        self.store = DesignStore(root / "home")
        for name, text in OLD.items():
            (self.folder / name).write_text(text)

    def edit(self):
        edits = {str(self.folder / name): (OLD[name], NEW[name]) for name in OLD}
        return self.store.save_together(edits)

    def read(self):
        return {path.name: path.read_text() for path in self.folder.iterdir()}

    def interrupt_edit(self):
        """Kill the edit when two of the three files have changed."""
        second = self.folder / "nodes.tf"
        assert run_killed(self.edit, lambda: second.stat().st_size)
        return self


@pytest.fixture
def project(tmp_path):
    return Project(tmp_path)


@pytest.mark.long
def test_kill_at_every_point_of_the_edit(project, tmp_path):
    project.edit()  # loads the lazy imports, whose files would count as operations
    changed_when_killed = set()
    for number in count():
        project = Project(tmp_path / str(number))
        if not run_killed(project.edit, at_operation(number)):
            break
        changed = sum(project.read()[name] == NEW[name] for name in NEW)
        changed_when_killed.add(changed)
        project.store.undo_interrupted_edit()
        assert project.read() == (NEW if changed == len(NEW) else OLD), number
    assert changed_when_killed == {0, 1, 2, 3}
    assert project.read() == NEW


@pytest.mark.long
def test_kill_at_every_point_of_the_rollback(project, tmp_path):
    project.edit()
    for number in count():
        project = Project(tmp_path / str(number)).interrupt_edit()
        killed = run_killed(project.store.undo_interrupted_edit, at_operation(number))
        project.store.undo_interrupted_edit()
        assert project.read() == OLD, number
        if not killed:
            break
    assert number > 10


@pytest.mark.slow
def test_repeating_an_interrupted_edit_completes_it(project):
    project.interrupt_edit().edit()
    assert project.read() == NEW


@pytest.mark.slow
def test_later_changes_by_the_user_are_kept(project):
    project.interrupt_edit()
    (project.folder / "prod.tfvars").write_text("mine\n")
    outcome = project.store.undo_interrupted_edit()
    assert project.read() == NEW | {"prod.tfvars": "mine\n"}
    assert [path.name for path in outcome.kept] == ["main.tf", "nodes.tf"]
    project.store.restore(str(outcome.kept[0]))
    assert project.read()["main.tf"] == OLD["main.tf"]


def test_failed_write_restores_the_earlier_files(project, monkeypatch):
    write_file = designs.write_file

    def fail_on_last_file(path, *arguments, **options):
        if path.name == "prod.tfvars":
            raise StorageError("The disk is full.")
        write_file(path, *arguments, **options)

    monkeypatch.setattr(designs, "write_file", fail_on_last_file)
    with pytest.raises(StorageError, match="full"):
        project.edit()
    assert project.read() == OLD


def test_file_changed_after_reading_stops_the_whole_edit(project):
    (project.folder / "prod.tfvars").write_text("mine\n")
    with pytest.raises(AdvisorError, match="changed after it was read"):
        project.edit()
    assert project.read() == OLD | {"prod.tfvars": "mine\n"}


@pytest.mark.slow
def test_next_command_rolls_back_and_says_so(project, monkeypatch, capsys):
    project.interrupt_edit()
    monkeypatch.setenv("K8S_ADVISOR_HOME", str(project.store.root))
    main(["check", str(project.folder)])
    assert project.read() == OLD
    assert f"Restored {project.folder / 'main.tf'}," in capsys.readouterr().err
