"""Finds a database whose data directory is a hostPath or emptyDir volume."""

from __future__ import annotations

from typing import Final

from advisor.formats.objects.fields import Object, as_text, get_mappings
from advisor.model.vocabulary import NodeVolume

_DATA_DIRECTORIES: Final = frozenset(
    {
        "/bitnami/kafka", "/bitnami/mariadb", "/bitnami/mongodb", "/bitnami/mysql",
        "/bitnami/postgresql", "/cockroach/cockroach-data", "/data/db", "/opt/couchdb/data",
        "/usr/share/elasticsearch/data", "/usr/share/opensearch/data", "/var/lib/cassandra",
        "/var/lib/clickhouse", "/var/lib/influxdb", "/var/lib/influxdb2", "/var/lib/kafka/data",
        "/var/lib/mysql", "/var/lib/pgsql/data", "/var/lib/postgresql", "/var/lib/postgresql/data",
        "/var/lib/rabbitmq", "/var/opt/mssql",
    }
)  # fmt: skip
"""The defaults of common container images (unverified). They also identify a renamed image."""
_IMAGES_WITH_PLAIN_DIRECTORY: Final = frozenset({"minio", "neo4j", "redis", "valkey"})
"""These use /data, which alone does not identify a database."""
_SETTINGS_VOLUMES: Final = frozenset({"configMap", "downwardAPI", "projected", "secret"})


def find_database_volume(pod: Object) -> NodeVolume | None:
    """Return the kind of node volume that holds a database of the pod, if one is recognized."""
    volumes = {as_text(each.get("name")): each for each in get_mappings(pod, "volumes")}
    if not any(map(_classify_volume, volumes.values())):
        return None
    for container in get_mappings(pod, "containers"):
        if kind := _find_data_volume(container, volumes):
            return kind
    return None


def _find_data_volume(container: Object, volumes: dict[str, Object]) -> NodeVolume | None:
    found = None
    for mount in get_mappings(container, "volumeMounts"):
        volume = volumes.get(as_text(mount.get("name")), {})
        if mount.get("readOnly") is True or _SETTINGS_VOLUMES.intersection(volume):
            continue
        kind = _classify_volume(volume)
        if kind is None:  # the database may be configured to use this volume instead
            return None
        if _is_data_directory(as_text(mount.get("mountPath")).rstrip("/"), container):
            found = kind
    return found


def _classify_volume(volume: Object) -> NodeVolume | None:
    return next((k for k in (NodeVolume.HOST_PATH, NodeVolume.EMPTY_DIR) if k in volume), None)


def _is_data_directory(path: str, container: Object) -> bool:
    for variable in get_mappings(container, "env"):
        if variable.get("name") == "PGDATA":
            return f"{as_text(variable.get('value'))}/".startswith(f"{path}/")
    if path != "/data":
        return path in _DATA_DIRECTORIES
    image = as_text(container.get("image")).rpartition("/")[2]
    return image.partition("@")[0].partition(":")[0] in _IMAGES_WITH_PLAIN_DIRECTORY
