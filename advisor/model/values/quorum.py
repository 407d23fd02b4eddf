"""The majority that etcd and replicated databases need."""


def quorum(members: int) -> int:
    """Return the smallest majority: 2 of 3, 3 of 4, 3 of 5 (etcd FAQ, "failure tolerance")."""
    return members // 2 + 1
