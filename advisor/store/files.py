"""File locations, design names and safe file I/O.

After a crash, a full disk, an oversized file or a concurrent write, each file has either its old or
its new content.
"""

from __future__ import annotations

import contextlib
import errno
import hashlib
import os
import re
import stat
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import chain, islice
from pathlib import Path
from typing import Final

from advisor.errors import AdvisorError, DocumentError, NotFoundError, StorageError
from advisor.model.text import MAX_BYTES, MAX_PLAN_BYTES, printable, raise_file_too_large

_NEAREST_FOLDERS: Final = 200
_REASONS: Final = {
    errno.ENOSPC: ("the disk is full", "Free some space and try again."),
    errno.EDQUOT: ("your disk quota is exceeded", "Free some space and try again."),
    errno.EROFS: ("the disk is read-only", "Choose another folder."),
    errno.EACCES: (
        "permission denied",
        "Check the owner and permissions of the file and its folder.",
    ),
    errno.EPERM: (
        "permission denied",
        "Check the owner and permissions of the file and its folder.",
    ),
    errno.ENOENT: ("the folder does not exist", "Create the folder, or choose another one."),
    errno.ENOTDIR: ("part of the path is not a folder", "Check the path."),
    errno.EISDIR: ("it is a folder", "Specify a file."),
    errno.ENAMETOOLONG: ("the name is too long", "Choose a shorter name."),
    errno.EIO: ("disk I/O error", "Check the disk, or choose another one."),
}
_NOT_WRITABLE: Final = (errno.EROFS, errno.EACCES, errno.EPERM)


def read_file(path: Path, max_bytes: int = MAX_BYTES) -> bytes:
    """Read a document from a file or a pipe.

    Raises:
        NotFoundError: the file does not exist.
        DocumentError: the path is a folder, or the file is too large.
        StorageError: the read failed.
    """
    try:
        info = path.stat()
        if stat.S_ISDIR(info.st_mode):
            raise DocumentError(
                f"Cannot read {format_path(path)}: it is a folder, not a file.",
                hint="Specify a file in that folder.",
            )
        if info.st_size > max_bytes:
            raise_file_too_large(str(path), info.st_size, max_bytes)
        with path.open("rb") as file:
            # A pipe has no size, and a file may grow meanwhile: never read more than allowed.
            return file.read(max_bytes + 1)
    except (FileNotFoundError, NotADirectoryError):
        raise NotFoundError(
            f"There is no file {format_path(path)}.", hint="Check the file name and its path."
        ) from None
    except (OSError, ValueError) as error:
        raise create_storage_error(error, path, "read") from None


def write_file(
    path: Path,
    data: bytes | str,
    *,
    durable: bool = True,
    copy_of: Path | None = None,
    temporary_name: str = "",
) -> None:
    """Replace ``path`` with ``data`` atomically.

    The data is written to a temporary file in the same folder first, so a failure leaves the old
    content intact. Symbolic links are followed, and owner and mode are kept. ``durable`` syncs to
    disk, so that the write also survives a power failure.

    If the data comes from the file ``copy_of``, which may hold secrets, group and others get no
    permission that they lack on that file. A caller that cleans up after a crash chooses the
    ``temporary_name``.

    Raises:
        StorageError: the write failed. Nothing has changed.
    """
    data = data.encode() if isinstance(data, str) else data
    try:
        mode = _get_file_mode(path)
        if mode is not None and not stat.S_ISREG(mode):
            path.write_bytes(data)  # a pipe or /dev/stdout: there is nothing to replace
            return
        target = path.resolve()
        temporary = target.with_name(temporary_name or create_temporary_name())
        _replace_atomically(
            target, temporary, data, mode, get_allowed_permissions(copy_of), durable=durable
        )
    except (OSError, ValueError, RuntimeError) as error:
        raise create_storage_error(error, path, "write") from None


def is_stream(path: Path) -> bool:
    """Return whether ``path`` is a device, a pipe or an open descriptor, such as /dev/stdout."""
    if str(path).startswith(("/dev/std", "/dev/fd/", "/proc/self/fd/")):
        return True
    try:
        return stat.S_IFMT(path.stat().st_mode) not in (stat.S_IFREG, stat.S_IFDIR)
    except (OSError, ValueError):
        return False


def read_destination(path: Path) -> bytes:
    """Return the content that writing to ``path`` would replace; none for a new file or a stream.

    Raises:
        StorageError: The file is unreadable, or too large to keep a copy of.
    """
    try:
        if is_stream(path) or not path.is_file():
            return b""
        if path.stat().st_size <= MAX_PLAN_BYTES:
            return path.read_bytes()
    except (OSError, ValueError) as error:
        raise create_storage_error(error, path, "read") from None
    raise StorageError(
        f"Cannot replace {format_path(path)}: it is larger than {MAX_PLAN_BYTES // 2**20} MiB.",
        hint="Nothing was written. Choose another path, or delete the file first.",
    )


def compute_digest(data: bytes) -> str:
    """Return the SHA-256 digest of a file's content."""
    return hashlib.sha256(data).hexdigest()


def create_temporary_name() -> str:
    """Return a random name for a hidden temporary file."""
    return f".{os.urandom(6).hex()}.tmp"


def create_storage_error(error: Exception, path: Path, doing: str) -> StorageError:
    """Convert an OS error to a user-facing error. ``doing`` is the verb of the failed action."""
    number = error.errno if isinstance(error, OSError) else None
    reason, hint = _REASONS.get(number or 0, ("", "Check the path."))
    if not reason:
        reason = (error.strerror if isinstance(error, OSError) else None) or str(error)
    if path.is_relative_to(_NO_DATA_FOLDER):
        return StorageError(
            "Cannot use the data directory: the current user has no home directory.",
            hint=f"Set {HOME_VARIABLE} to a writable folder.",
        )
    if doing != "read" and path.is_relative_to(get_data_folder()) and number in _NOT_WRITABLE:
        hint = f"Make the data directory writable, or set {HOME_VARIABLE} to another folder."
    if doing != "read":
        hint += " Existing content was not changed."
    return StorageError(f"Cannot {doing} {format_path(path)}: {printable(reason, 200)}.", hint=hint)


def format_path(path: Path) -> str:
    """Return ``path`` as text that is safe to print on a terminal."""
    return printable(str(path), 300)


def sync_folder(folder: Path) -> None:
    """Sync ``folder`` to disk where supported, so that a rename or removal is durable."""
    # The change itself has happened; not every file system can sync a folder.
    with contextlib.suppress(OSError):
        handle = os.open(folder, os.O_RDONLY)
        try:
            os.fsync(handle)
        finally:
            os.close(handle)


def _get_file_mode(path: Path) -> int | None:
    try:
        return path.stat().st_mode
    except FileNotFoundError:
        return None


def get_allowed_permissions(source: Path | None) -> int:
    """Return the permissions that a copy of ``source`` may have."""
    mode = None if source is None else _get_file_mode(source)
    # The owner can always write, so that a copy of a read-only file can be regenerated.
    return 0o7777 if mode is None else stat.S_IMODE(mode) | stat.S_IRWXU


def _replace_atomically(
    target: Path, temporary: Path, data: bytes, mode: int | None, allowed: int, *, durable: bool
) -> None:
    if mode is not None and not os.access(target, os.W_OK):
        # A rename would get around the write protection of the file.
        raise PermissionError(errno.EACCES, "the file is write-protected")
    permissions = (0o666 if mode is None else stat.S_IMODE(mode)) & allowed
    handle = os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_EXCL, permissions)
    try:
        with os.fdopen(handle, "wb") as file:
            file.write(data)
            file.flush()
            has_owner = mode is None or copy_owner(target, temporary)
            if mode is not None:
                temporary.chmod(permissions)  # the umask may have removed some
            if durable:
                os.fsync(file.fileno())
        if has_owner:
            os.replace(temporary, target)  # noqa: PTH105 - os.replace is the well-known atomic call
        else:
            temporary.unlink()  # it has shown that the disk has space
            _overwrite_in_place(target, data)
    except BaseException:
        with contextlib.suppress(OSError):
            temporary.unlink()
        raise
    if durable:
        sync_folder(target.parent)


def copy_owner(source: Path, target: Path) -> bool:
    """Give ``target`` the owner and group of ``source``. Return whether the owner is the same."""
    wanted, actual = source.stat(), target.stat()
    if (wanted.st_uid, wanted.st_gid) == (actual.st_uid, actual.st_gid):
        return True
    try:
        os.chown(target, wanted.st_uid, wanted.st_gid)
    except OSError:  # only root can give a file away
        return wanted.st_uid == actual.st_uid
    return True


def _overwrite_in_place(target: Path, data: bytes) -> None:
    """Write to another user's file, which a rename would take over. This is not atomic."""
    with target.open("r+b") as file:
        file.write(data)
        file.truncate()
        file.flush()
        os.fsync(file.fileno())


@contextmanager
def lock_folder(folder: Path, *, timeout_seconds: float = 5.0) -> Iterator[None]:
    """Lock ``folder``, creating it if necessary.

    The OS releases the lock when the process exits, even after a crash.

    Raises:
        StorageError: the folder is not writable, or the lock timed out.
    """
    from filelock import FileLock, Timeout  # imported lazily: takes 50 ms

    make_folder(folder)
    lock = FileLock(folder / ".lock", timeout=timeout_seconds)
    try:
        lock.acquire()
    except Timeout:
        raise StorageError(
            f"{format_path(folder)} is locked by another k8s-advisor process.",
            hint="Nothing was changed. Try again when the other process has finished.",
        ) from None
    except OSError as error:
        raise create_storage_error(error, folder, "write") from None
    try:
        yield
    finally:
        lock.release()


def make_folder(folder: Path) -> None:
    """Create ``folder`` with owner-only access if necessary, and verify that it is writable.

    Raises:
        StorageError: the folder cannot be created or written.
    """
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    except OSError as error:
        raise create_storage_error(error, folder, "create") from None
    if not os.access(folder, os.W_OK):
        raise create_storage_error(_probe_write_error(folder), folder, "write")


def _probe_write_error(folder: Path) -> OSError:
    """Find out why ``folder`` is not writable by attempting a write."""
    from tempfile import TemporaryFile  # slow to import, and needed only for this error

    try:
        with TemporaryFile(dir=folder):
            return PermissionError(errno.EACCES, "permission denied")
    except OSError as error:
        return error


HOME_VARIABLE: Final = "K8S_ADVISOR_HOME"

_NO_DATA_FOLDER: Final = Path(os.devnull, "k8s-advisor")

SETTINGS_FILE: Final = "settings.toml"


def get_data_folder() -> Path:
    """Return the data folder: ``$K8S_ADVISOR_HOME``, or the platform's user data folder.

    The folder may not exist yet. The first write creates it. For a user without a home directory,
    it is a path at which nothing can be read or written.
    """
    chosen = os.environ.get(HOME_VARIABLE)
    try:
        if chosen:
            return Path(chosen).expanduser().absolute()
        import platformdirs  # imported lazily: takes 17 ms

        folder = Path(platformdirs.user_data_dir("k8s-advisor", appauthor=False))
    except RuntimeError:
        return _NO_DATA_FOLDER
    return folder if folder.is_absolute() else _NO_DATA_FOLDER  # older platformdirs keeps the "~"


def is_writable_folder(folder: Path) -> bool:
    """Return whether ``folder`` can be written, creating it if necessary."""
    try:
        make_folder(folder)
    except StorageError:
        return False
    return True


MAX_DESIGN_NAME_LENGTH: Final = 63

# The same form as a design's ``name``, which is valid in AWS, in Kubernetes and as a file name.
# Uppercase letters would cause collisions on case-insensitive file systems.
_NAME: Final = re.compile(r"[a-z0-9]([a-z0-9-]*[a-z0-9])?")

# Files that Windows opens as devices, whatever their extension.
_DEVICES: Final = re.compile(r"con|prn|aux|nul|(com|lpt)[0-9]")


class InvalidDesignName(AdvisorError):
    """The text is not a valid name for a saved design."""


def is_path(reference: str) -> bool:
    """Return whether ``reference`` is a file path instead of a saved design or preset name.

    It is a path if it has a slash or a YAML extension, or if a file with that name exists.
    """
    return is_spelled_as_path(reference) or _is_file(reference)


def is_spelled_as_path(reference: str) -> bool:
    """Return whether ``reference`` has a slash or a YAML extension, so it cannot be a name."""
    return "/" in reference or os.sep in reference or reference.lower().endswith((".yaml", ".yml"))


def is_valid_design_name(text: str) -> bool:
    """Return whether ``text`` is a valid name for a saved design."""
    return (
        len(text) <= MAX_DESIGN_NAME_LENGTH
        and _NAME.fullmatch(text) is not None
        and _DEVICES.fullmatch(text) is None
    )


def validate_design_name(text: str) -> str:
    """Return ``text`` if it is a valid name for a saved design.

    Raises:
        InvalidDesignName: the name is invalid. The hint suggests a valid one.
    """
    if is_valid_design_name(text):
        return text
    raise InvalidDesignName(
        f'Invalid design name "{printable(text)}": expected at most {MAX_DESIGN_NAME_LENGTH} '
        f"lowercase "
        f"letters, digits and hyphens, starting and ending with a letter or digit.",
        hint=f"Try {slugify_design_name(text)}.",
    )


def slugify_design_name(text: str) -> str:
    """Convert ``text``, such as a title or file name, to a valid design name."""
    words = re.sub(r"[^a-z0-9]+", "-", text.lower())[:MAX_DESIGN_NAME_LENGTH].strip("-")
    if _DEVICES.fullmatch(words):
        return f"{words}-design"
    return words or "my-design"


def append_name_suffix(name: str, suffix: str) -> str:
    """Append ``-suffix``, truncating ``name`` to stay within the length limit."""
    return f"{name[: MAX_DESIGN_NAME_LENGTH - len(suffix) - 1].rstrip('-')}-{suffix}"


def _is_file(reference: str) -> bool:
    try:
        return Path(reference).is_file()
    except (OSError, ValueError):  # too long, or contains a NUL byte
        return False


def iter_nearby_files(folder: Path, name: str) -> Iterator[Path]:
    """Yield the files called ``name`` in ``folder`` and in its nearest folders, two levels deep."""
    folders = chain([folder], folder.glob("[!.]*/"), folder.glob("[!.]*/[!.]*/"))
    for each in islice(folders, _NEAREST_FOLDERS):
        if os.path.isfile(each / name):  # noqa: PTH113 - it does not raise for a closed folder
            yield each / name
