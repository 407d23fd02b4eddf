"""How to run Terraform on a root module with the variable values that k8s-advisor used."""

from __future__ import annotations

import os
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import dropwhile
from pathlib import PurePath

from advisor.formats.input_files import InputFile, Role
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

    def plan_command(self, plan_file: str) -> str:
        """Return the command that writes ``plan_file``, a path inside the root module."""
        # Terraform resolves -var-file after -chdir.
        paths = (os.path.relpath(each, self.folder) for each in self.var_files)
        options = "".join(f" -var-file={quote_shell_word(each)}" for each in paths)
        return self.command(f"plan{options} -out={plan_file}")

    def command(self, arguments: str) -> str:
        """Return the command that runs Terraform in the root module with quoted ``arguments``."""
        chdir = "" if self.folder == "." else f" -chdir={quote_shell_word(self.folder)}"
        workspace = f"TF_WORKSPACE={quote_shell_word(self.workspace)} " if self.workspace else ""
        if self.is_terragrunt_unit:
            unit = "" if self.folder == "." else f" --working-dir {quote_shell_word(self.folder)}"
            return f"{workspace}terragrunt run{unit} -- {arguments}"
        return f"{workspace}{self.program}{chdir} {arguments}"
