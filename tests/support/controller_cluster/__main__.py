"""Install a kops or eksctl design, apply manifests, and print what the controller builds."""

from __future__ import annotations

import argparse
import sys
from pathlib import Path
from pprint import pformat
from tempfile import TemporaryDirectory

from advisor import api
from tests.support.controller_cluster.cluster import fill_in_placeholders, run_controller_cluster


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("design", help="a preset or a design file")
    parser.add_argument("manifests", nargs="*", type=Path)
    parser.add_argument("--role", help="apply as this listed IAM role (default: as an admin)")
    parser.add_argument("--wait-for", nargs="+", default=[], metavar="NAMESPACE/SERVICE")
    options = parser.parse_args()
    design = fill_in_placeholders(api.load(options.design).design)
    with TemporaryDirectory() as root, run_controller_cluster(Path(root), design) as cluster:
        try:
            cluster.install()
            for manifest in map(Path.absolute, options.manifests):
                if options.role:
                    cluster.apply_as(options.role, manifest)
                else:
                    cluster.run_tool("kubectl", ["apply", "-f", str(manifest)])
            cluster.wait_for_targets(*options.wait_for)
        finally:
            built = pformat(cluster.describe_load_balancers())
            sys.stdout.write(f"{built}\n{cluster.read_controller_errors()}\n")


if __name__ == "__main__":
    main()
