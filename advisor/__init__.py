"""k8s-advisor: an architecture advisor for Kubernetes clusters on AWS.

Start with ``__main__`` for the command line, or ``api`` for Python. docs/architecture.md lists the
packages.
"""

from __future__ import annotations

__version__ = "0.2.0"
