"""A folder with missing values ends with the way to fill them in, and only an answer frees it."""

import subprocess

import pytest

VALUES = ("api-ranges=34.56.78.90", "application-domain=acme.test")
UNCREATED = "cluster-exists=false"
VPC = "vpc=vpc-0abc1234"


@pytest.fixture
def export(run, tmp_path):
    """Give answers, export to the folder, and return what that prints."""

    def answer_and_export(*answers):
        is_first = not (tmp_path / "out").exists()
        place = ("eks-standard", "--name", "shop") if is_first else ("out/", "--in-place")
        answers += ("gitops=none", "object-backup=false") if is_first else ()
        asked = run("ask", *place, "--no-input", *(f"--answer={each}" for each in answers))
        assert asked.code == 0, asked.err
        return run("export", "cloudformation", "shop" if is_first else "out/", "-o", "out").err

    return answer_and_export


def test_only_a_complete_folder_ends_with_its_creation(export):
    draft = export()
    assert "apply.sh" not in draft
    assert draft.endswith("  k8s-advisor out/\n")
    assert "API allowlist (api-ranges): " in draft
    assert export(VALUES[0]).endswith("  k8s-advisor out/\n")
    assert export(VALUES[1]).endswith("./out/apply.sh --create\n")
    assert export("log-retention=60").endswith("./out/apply.sh --plan\n")


@pytest.mark.parametrize(
    ("first", "later", "is_guarded"),
    [
        ((), ("name=store",), True),
        ((), ("name=store", UNCREATED), False),
        ((), ("vpc-range=10.8.0.0/16", UNCREATED), False),
        (VALUES, ("name=store", UNCREATED), False),
        (VALUES, ("vpc-range=10.8.0.0/16", UNCREATED), True),
        ((*VALUES, VPC), ("service-range=172.21.0.0/16", UNCREATED), True),
    ],
)
def test_only_the_answer_lifts_the_guard_of_a_change_that_needs_a_new_cluster(
    export, first, later, is_guarded
):
    export(*first)
    assert ("needs a new cluster" in export(*later)) == is_guarded


@pytest.mark.parametrize(("answers", "code"), [(VALUES, 0), ((), 1)])
def test_invented_subnets_are_missing_but_do_not_stop_the_script(export, answers, code):
    assert "Subnets (subnets): List the subnets of vpc-0abc1234" in export(VPC, *answers)
    script = "cd out && . ./common.sh && check_placeholders && stop_on_problems"
    done = subprocess.run(["bash", "-c", script], capture_output=True, text=True, check=False)
    assert "Subnets: List the subnets" in done.stdout + done.stderr
    assert done.returncode == code
