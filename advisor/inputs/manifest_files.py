"""Find and open the Kubernetes manifests of a folder, for its clusters or for ``--load``."""

from __future__ import annotations

import hashlib
import posixpath
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, Final, NamedTuple

from advisor.errors import AdvisorError
from advisor.formats.objects.file_names import is_kustomization, is_manifest_name
from advisor.inputs.access import DiskAccess
from advisor.inputs.walk import walk_folder

if TYPE_CHECKING:
    from advisor.formats.deployments import Deployment, FolderTree
    from advisor.inputs.repository import Repository
    from advisor.model.gaps import Gap

MAX_MANIFEST_BYTES: Final = 128 * 1024**2
"""How many bytes of manifests are kept for one folder."""

_JSON_OBJECT: Final = rb'[^"]{0,200}"(?:apiVersion|kind|metadata|items|spec|data)"'
"""The first key tells an object from a Terraform plan or a schema that only mentions one."""
_OBJECT_WORDS: Final = (b"helm_release", b"kubernetes_", b"kubectl_", b"eks-blueprints-addon")
_FOREIGN_CLUSTER: Final = (
    rb'"(?:google_container|(?:azurerm|digitalocean)_kubernetes|linode_lke|oci_containerengine)'
    rb'_cluster"|terraform-google-modules/(?:terraform-google-)?kubernetes-engine|Azure/aks/'
    rb"|gke-gcloud-auth-plugin"
)


@dataclass(frozen=True, slots=True, eq=False)
class FolderManifests:
    """The files of a folder that can define objects, before they are attached to a cluster."""

    top: Path
    files: Mapping[str, bytes] = field(repr=False)
    """The content of each manifest, by its path with forward slashes."""
    roots: tuple[Deployment, ...]
    """The root modules without a cluster that may create objects."""
    deployments: tuple[Deployment, ...]
    """The deployments to which they can belong."""
    has_other_roots: bool
    skipped: tuple[str, ...]
    """The YAML files that are unreadable or past the limit."""
    digest: str
    foreign_clusters: tuple[Path, ...] = ()
    """The root modules that create or use a cluster of another cloud provider."""


class NamedManifests(NamedTuple):
    """The files of the folders that a user named."""

    files: dict[str, bytes]
    skipped: list[str]
    """The files that are unreadable or too large to keep in memory."""
    gaps: list[Gap]
    """The folders that were not searched."""


def list_manifest_paths(tree: FolderTree) -> list[Path]:
    """Return the files of a folder that can define objects."""
    folders = tree.folders.items()
    return [folder / name for folder, names in folders for name in names if is_manifest_name(name)]


def read_named_folders(folders: Sequence[Path], root: Path | None = None) -> NamedManifests:
    """Return every manifest below ``folders``, by its path from ``root`` if there is one.

    Unlike a search for clusters, this includes hidden folders and links, as the user asked for all.
    """
    access = DiskAccess(root)
    trees = [walk_folder(folder, access, is_exhaustive=True) for folder in folders]
    paths = dict.fromkeys(path for tree in trees for path in sorted(list_manifest_paths(tree)))
    files, skipped = _read_files(paths, access, lambda _path, _data: True)
    start = f"{posixpath.normpath(root.as_posix())}/" if root else ""
    return NamedManifests(
        {name.removeprefix(start): data for name, data in files.items()},
        [name.removeprefix(start) for name in skipped],
        [gap for tree in trees for gap in tree.gaps],
    )


def read_repository_manifests(repository: Repository, access: DiskAccess) -> FolderManifests | None:
    """Return the manifests below a searched folder, or None if it has nothing but its clusters."""
    paths = list_manifest_paths(repository.tree)
    return _read_manifests(repository.tree.top, paths, access, repository)


def read_manifests_beside(file: Path, access: DiskAccess) -> FolderManifests | None:
    """Return the manifests in and directly below the folder of a single Terraform file."""
    return _read_manifests(file.parent, _iter_nearby_files(file.parent, access), access, None)


def _iter_nearby_files(folder: Path, access: DiskAccess) -> Iterator[Path]:
    for directory in (folder, *access.list_folders(folder)):
        with suppress(AdvisorError):  # the user did not ask for this folder
            files = access.list_files(directory)
            # A subfolder with Terraform files is a module or another cluster.
            if directory == folder or not any(file.suffix == ".tf" for file in files):
                yield from (file for file in files if is_manifest_name(file.name))


def _read_manifests(
    top: Path, paths: Iterable[Path], access: DiskAccess, repository: Repository | None
) -> FolderManifests | None:
    deployments, others = (
        (repository.deployments, repository.other_roots) if repository else ((), ())
    )
    cluster_files = {
        file.name for each in deployments if not each.format for file in each.files.files
    }
    unclaimed = (each for each in paths if str(each) not in cluster_files)
    files, skipped = _read_files(unclaimed, access, _may_define_objects)
    skipped = [name for name in skipped if not name.endswith(".json")]  # such as data sets
    foreign = tuple(dict.fromkeys(root.path for root in others if _uses_foreign_cluster(root)))
    roots = tuple(
        root
        for root in others
        if root.path not in foreign
        and any(word in file.data for file in root.files.files for word in _OBJECT_WORDS)
    )
    if not (files or others or skipped):
        return None
    digest = hashlib.sha256(
        repr([skipped, foreign, [each.name for each in (*deployments, *others)]]).encode()
    )
    root_files = ((file.name, file.data) for root in roots for file in root.files.files)
    for name, content in (*files.items(), *root_files):
        digest.update(f"{name!r} {len(content)}".encode() + content)
    return FolderManifests(
        top, files, roots, deployments, bool(others), tuple(skipped), digest.hexdigest(), foreign
    )


def _read_files(
    paths: Iterable[Path], access: DiskAccess, keeps: Callable[[str, bytes], bool]
) -> tuple[dict[str, bytes], list[str]]:
    """Return the content of the files to keep, and the names of those that were not read."""
    files, skipped, size = {}, [], 0
    for path in paths:
        name = path.as_posix()
        # Without its kustomization, a file would seem to be applied as it is written.
        is_wanted = size < MAX_MANIFEST_BYTES or is_kustomization(name)
        try:
            data = access.read(path).data if is_wanted else None
        except AdvisorError:
            data = None
        if data is None:
            skipped.append(name)
        elif keeps(name, data):
            files[name] = data
            size += len(data)
    return files, skipped


def _may_define_objects(name: str, data: bytes) -> bool:
    if name.endswith(".json") and not re.match(_JSON_OBJECT, data):
        return False
    return b"apiVersion" in data or is_kustomization(name)


def _uses_foreign_cluster(root: Deployment) -> bool:
    texts = [file.data for file in root.files.files]
    return any(re.search(_FOREIGN_CLUSTER, text) for text in texts) and not any(
        b"aws_eks_cluster" in text for text in texts
    )
