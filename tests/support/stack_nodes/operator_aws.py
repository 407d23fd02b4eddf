"""The AWS CLI commands of restore-etcd.sh. Run Command executes on the test's nodes."""

import json
import os
import subprocess
import sys
from pathlib import Path

ACCOUNT = Path(os.environ["ACCOUNT"])
NODES = json.loads((ACCOUNT / "members.json").read_text())
"""The command prefix that enters each running instance, by instance ID."""


def option(name):
    return sys.argv[sys.argv.index(name) + 1]


def send_command():
    (command,) = json.loads(option("--parameters"))["commands"]
    for instance in (word for word in sys.argv if word in NODES):
        with (ACCOUNT / f"{instance}.output").open("w") as output:
            status = subprocess.call(
                [*NODES[instance], "bash", "-c", command], stdout=output, stderr=output
            )
        (ACCOUNT / f"{instance}.status").write_text("Failed" if status else "Success")
    print("command-id")


match sys.argv[2]:
    case "describe-stacks":
        print("backupbucket")
    case "ls":
        for path in (ACCOUNT / "s3/backupbucket").rglob("*.db"):
            print("2026-01-01 00:00:00 1", path.relative_to(ACCOUNT / "s3/backupbucket"))
    case "head-object":
        sys.exit(0 if (ACCOUNT / "s3" / option("--bucket") / option("--key")).is_file() else 254)
    case "describe-instances":
        print("\t".join(NODES))
    case "send-command":
        send_command()
    case "list-command-invocations":
        print((ACCOUNT / f"{option('--instance-id')}.status").read_text())
    case "get-command-invocation":
        print((ACCOUNT / f"{option('--instance-id')}.output").read_text())
    case command:
        sys.exit(f"aws: unknown command {command}")
