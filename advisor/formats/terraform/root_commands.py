"""How to run Terraform on a root module with the variable values that k8s-advisor used."""

from __future__ import annotations

import os
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import dropwhile
from pathlib import PurePath

from advisor.formats.input_files import InputFile, Role
from advisor.formats.steps.calls import Call, Expansion, Word, call_program
from advisor.model.shell import quote_shell_word


@dataclass(frozen=True, slots=True)
class TerraformRoot:
    """A root module and its ``-var-file`` files, as paths from the working directory."""

    folder: str = "."
    var_files: tuple[str, ...] = ()
    """The variable files that Terraform does not load automatically."""
    workspace: str = ""
    is_terragrunt_unit: bool = False
    """If set, Terragrunt supplies the variables files."""
    program: str = "terraform"

    @classmethod
    def from_input(cls, name: str, files: Sequence[InputFile], *, is_folder: bool) -> TerraformRoot:
        """Describe the root module that the user named by its folder or by one of its files."""
        folder = os.path.normpath(name if is_folder else PurePath(name).parent)

        def is_automatic(file: str) -> bool:
            path = PurePath(os.path.relpath(file, folder).removesuffix(".json"))
            named = path.name == "terraform.tfvars" or path.name.endswith(".auto.tfvars")
            return named and len(path.parts) == 1

        variables = (file.name for file in files if file.role is Role.VARIABLES)
        workspace = next((file.text for file in files if file.role is Role.WORKSPACE), "")
        if files and files[0].role is Role.TERRAGRUNT:
            return cls(folder, (), workspace, is_terragrunt_unit=True)
        return cls(folder, tuple(dropwhile(is_automatic, variables)), workspace)

    def save_plan(self, plan_file: str) -> Call:
        """Return the call that writes ``plan_file``, a path inside the root module."""
        # Terraform resolves -var-file after -chdir.
        paths = (os.path.relpath(each, self.folder) for each in self.var_files)
        options = (_assign("-var-file", each) for each in paths)
        return self.call("plan", *options, f"-out={plan_file}")

    def call(self, *arguments: Word, into: str = "") -> Call:
        """Return the call that runs Terraform in the root module."""
        words: list[Word] = [_assign("TF_WORKSPACE", self.workspace)] if self.workspace else []
        if self.is_terragrunt_unit:
            unit = () if self.folder == "." else ("--working-dir", self.folder)
            words += ["terragrunt", "run", *unit, "--"]
        elif self.folder == ".":
            words.append(self.program)
        else:
            words += [self.program, _assign("-chdir", self.folder)]
        return call_program(*words, *arguments, into=into)


def _assign(name: str, value: str) -> Expansion:
    """With the name in quotes too, the shell would take a variable for a command."""
    return Expansion(f"{name}={quote_shell_word(value)}")
