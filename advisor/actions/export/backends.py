"""Find and keep the Terraform backend of a folder. Only Terraform files load the HCL parser."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path, PurePosixPath

from advisor.store.files import read_destination
from advisor.store.output_folder import OutputFile, read_content


def carry_backends_over(folder: Path, files: Sequence[OutputFile]) -> Iterator[OutputFile]:
    """Yield a backend file for each backend that is enabled in a file about to be replaced.

    Without its backend, Terraform would start from an empty state and create a second cluster.
    """
    replaced = [
        file.name
        for file in files
        if file.name.endswith(".tf") and not file.is_user_owned and (folder / file.name).is_file()
    ]
    for name in replaced:
        from advisor.formats.terraform.writing.backend import BACKEND_FILE, extract_backend

        if (backend := extract_backend(read_destination(folder / name))) is None:
            continue
        backend_file = PurePosixPath(name).with_name(BACKEND_FILE)
        path = folder / backend_file
        existing = read_destination(path)
        if extract_backend(existing) is None:
            data = existing + b"\n" + backend if existing else backend
            yield OutputFile(str(backend_file), data)


def list_unset_backends(folder: Path, files: Sequence[OutputFile]) -> tuple[str, ...]:
    """Return the backend file of each exported root module that declares no backend."""
    names = [file.name for file in files if file.name.endswith(".tf")]
    if not names:
        return ()
    from advisor.formats.terraform.writing.backend import BACKEND_FILE

    templates = [name for name in names if PurePosixPath(name).name == BACKEND_FILE]
    return tuple(name for name in templates if not _declares_backend((folder / name).parent))


def _declares_backend(module: Path) -> bool:
    """Return whether any file in the root module has a backend."""
    from advisor.formats.terraform.writing.backend import extract_backend, has_json_backend

    for path in (*module.glob("*.tf"), *module.glob("*.tofu")):
        if extract_backend(read_content(path) or b""):
            return True
    return any(has_json_backend(read_content(path) or b"") for path in module.glob("*.tf.json"))
