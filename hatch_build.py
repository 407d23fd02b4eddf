"""Hatch build hook that adds the precompiled rules and file checks to the wheel."""

import os
import subprocess
import sys
from tempfile import TemporaryDirectory
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class PrecompileHook(BuildHookInterface):
    """Runs ``tools.precompile`` into a temporary directory, leaving the source tree unchanged."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        self._output = TemporaryDirectory()
        if version == "editable":  # a checkout compiles its rules when they change
            return
        command = [sys.executable, "-B", "-m", "tools.precompile", self._output.name]
        # pipx sets this variable, which would keep the source tree off the module search path.
        environment = {**os.environ, "PYTHONSAFEPATH": ""}
        subprocess.run(command, cwd=self.root, env=environment, check=True)
        build_data["force_include"][self._output.name] = "advisor/bundled/precompiled"

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
        self._output.cleanup()
