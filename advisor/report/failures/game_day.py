"""Render a game day runbook: commands, their scope, expected results and rollback.

k8s-advisor does not run the commands. Every step is reversible, and the disruptive step ends
automatically even if the operator is interrupted.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import dataclass
from shlex import quote
from typing import Final

from advisor.availability.scenario import Scenario
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.formats.steps.command_blocks import format_block
from advisor.model.markdown import escape_markdown
from advisor.model.vocabulary import ApplicationVolume
from advisor.report.wording.gaps import describe_design_gaps
from advisor.scenarios import Outcome
from advisor.scenarios.outcomes import CAPACITY
from advisor.topology import ClusterComponent
from advisor.whatif import FailureSimulation

ISOLATION_MINUTES: Final = 15
"""Duration of the AZ isolation: long enough to see pods reschedule, but shorter than the 20 minutes
after which Cluster Autoscaler irreversibly terminates unresponsive nodes.
"""


_LIST_ACLS: Final = (
    'aws ec2 describe-network-acls --filters "Name=vpc-id,Values=$VPC" --output text \\\n  '
    "--query 'sort_by(NetworkAcls[].Associations[], &SubnetId)[].[SubnetId,NetworkAclId]'"
)


_TARGETS: Final = (
    r"{\"zone\":{\"resourceType\":\"aws:ec2:subnet\",\"selectionMode\":\"ALL\","
    r"\"resourceArns\":$SUBNETS}}"
)


@dataclass(frozen=True, slots=True)
class RunbookStep:
    """One runbook step. ``undo`` holds the rollback commands; empty if the step is read-only."""

    title: str
    touches: str
    run: tuple[str, ...]
    see: tuple[str, ...]
    stop: str
    undo: tuple[str, ...] = ()
    note: str = ""


def runbook_text(found: FailureSimulation, evaluation: Evaluation, scenario: Scenario) -> str:
    """Render the runbook as Markdown.

    Raises:
        AdvisorError: the failure is not that of exactly one AZ or node.
    """
    if len(found.lost) != 1 or found.lost[0].kind not in ("zone", "node"):
        raise AdvisorError(
            "--drill supports the failure of exactly one AZ or one node.",
            hint="Other failures cannot be rolled back step by step. Try: --fail zone:"
            f"{evaluation.design.placement.zones[0]} --drill",
        )
    part = found.lost[0]
    failing = (state for state in found.states if not state.works)
    broken = [escape_markdown(f"{state.label}: {state.said}") for state in failing]
    steps = list(_build_steps(part, found, evaluation, scenario, survives=not broken))
    lines = [
        f"# Game day runbook for {evaluation.design.name}: failure of {part.title}",
        "",
        "No command has been run. Read the whole runbook first. Assign an operator and observer.",
        (
            "Choose a low-traffic period, notify the on-call engineer, and keep a second terminal "
            "open."
        ),
        "Confirm that kubectl points to this cluster: `kubectl config current-context`.",
        "",
    ]
    for paragraph in describe_design_gaps(evaluation.design):
        lines += [escape_markdown(paragraph), ""]
    if broken:
        is_unknown = found.impact.outcome is Outcome.UNKNOWN
        verdict = "may not survive" if is_unknown else "would not survive"
        lines += [
            f"**This cluster {verdict} the failure,** so the runbook does not inject it:",
            *(f"- {said}" for said in broken),
            "",
        ]
    lines += [
        "Abort the test at any step if:",
        *(f"- {sign}" for sign in _list_abort_conditions()),
        "",
    ]
    for number, step in enumerate(steps, start=1):
        lines += [*_format_step(number, step), ""]
    return "\n".join(lines).rstrip() + "\n"


def _list_abort_conditions() -> tuple[str, ...]:
    return (
        "users see errors for more than two minutes,",
        "`kubectl get --raw=/readyz` does not return `ok` within 30 seconds, or",
        "a node outside the test scope is no longer Ready.",
    )


def _format_step(number: int, step: RunbookStep) -> Iterator[str]:
    yield f"## {number}. {step.title}"
    yield ""
    yield f"Affects: {step.touches}"
    if step.note:
        yield from ("", step.note)
    yield from ("", *_format_commands(step.run), "")
    yield "Expected result:"
    yield from (f"- {sight}" for sight in step.see)
    yield ""
    yield f"Stop if {step.stop}"
    if step.undo:
        yield from ("", "To roll back:", "", *_format_commands(step.undo))


def _format_commands(commands: tuple[str, ...]) -> list[str]:
    return ["```sh", *format_block(commands), "```"]


def _build_steps(
    part: ClusterComponent,
    found: FailureSimulation,
    evaluation: Evaluation,
    scenario: Scenario,
    *,
    survives: bool,
) -> Iterator[RunbookStep]:
    zone = quote(part.zone)
    yield _build_health_check_step(found, evaluation, zone)
    workers = f"-l 'topology.kubernetes.io/zone={part.zone},!node-role.kubernetes.io/control-plane'"
    if part.kind == "node":
        choose = (
            f"NODE=$(kubectl get nodes {workers} \\\n  -o 'jsonpath={{.items[0].metadata.name}}')",
            'echo "$NODE"',
        )
        yield from _build_drain_steps('"$NODE"', choose, found, evaluation)
        return
    yield from _build_drain_steps(workers, (), found, evaluation)
    if survives:
        yield from _build_zone_isolation_steps(part, found, evaluation, scenario)


def _build_health_check_step(
    found: FailureSimulation, evaluation: Evaluation, zone: str
) -> RunbookStep:
    run = [
        "kubectl get nodes -L topology.kubernetes.io/zone",
        "kubectl get --raw=/readyz",
        "kubectl get pods -A --field-selector=status.phase!=Running,status.phase!=Succeeded",
        "kubectl get pdb -A",
    ]
    see = [
        (
            f"All nodes are Ready, including those in {zone}. `/readyz` returns `ok`. No pods are "
            f"Pending."
        ),
        "Each critical application has a PodDisruptionBudget with ALLOWED DISRUPTIONS above 0.",
    ]
    if not evaluation.design.control_plane.managed:
        run.append("kubectl -n kube-system get pods -o wide | grep etcd")
        members = len(found.cluster.control_plane.members)
        see.append(f"All etcd members ({members}) are Running, each on a separate instance.")
    return RunbookStep(
        "Check cluster health",
        "nothing. These commands are read-only.",
        tuple(run),
        tuple(see),
        "anything is already unhealthy. Testing a degraded cluster can cause an outage.",
    )


def _build_drain_steps(
    nodes: str, choose: tuple[str, ...], found: FailureSimulation, evaluation: Evaluation
) -> Iterator[RunbookStep]:
    """Cordon and drain, to test the remaining capacity before any failure is injected."""
    yield RunbookStep(
        "Cordon the nodes",
        "scheduling on these nodes. Running pods are not moved.",
        (*choose, f"kubectl cordon {nodes}"),
        ("The nodes show `SchedulingDisabled`. Nothing else changes.",),
        "any other node is cordoned.",
        (f"kubectl uncordon {nodes}",),
    )
    room = next(escape_markdown(state.said) for state in found.states if state.name == CAPACITY)
    see = [
        "Pods start on other nodes and become Ready within a minute. Users see no errors.",
        f"Predicted capacity: {room}",
    ]
    if any(a.volume == ApplicationVolume.EBS for a in evaluation.design.workload.applications):
        see.append(
            "Pods with an EBS volume in this AZ stay Pending until the AZ is back. This is "
            "expected."
        )
    yield RunbookStep(
        "Drain the nodes",
        "every pod on these nodes. Each is evicted once, subject to its PodDisruptionBudget.",
        (
            f"kubectl drain {nodes} \\\n  --ignore-daemonsets --timeout=10m --dry-run=server",
            f"kubectl drain {nodes} \\\n  --ignore-daemonsets --timeout=10m",
            "kubectl get pods -A --field-selector=status.phase=Pending",
        ),
        tuple(see),
        "pods without a volume stay Pending for five minutes. Do not add --force or "
        "--delete-emptydir-data: the pods and data that they delete cannot be recovered.",
        (f"kubectl uncordon {nodes}",),
        "After a rollback, pods move back only when they restart. To rebalance an application, "
        "run `kubectl -n NAMESPACE rollout restart deployment/NAME`.",
    )


def _build_zone_isolation_steps(
    part: ClusterComponent, found: FailureSimulation, evaluation: Evaluation, scenario: Scenario
) -> Iterator[RunbookStep]:
    region, zone = quote(evaluation.design.placement.region), quote(part.zone)
    yield RunbookStep(
        "Prepare the AZ isolation experiment",
        "the nodes cordoned in step 2, which are uncordoned. This step also records the network "
        "ACL associations and creates an AWS Fault Injection Service (FIS) template.",
        (
            f"kubectl uncordon -l topology.kubernetes.io/zone={zone}",
            f"export AWS_REGION={region}",
            "ROLE=arn:aws:iam::ACCOUNT:role/NAME",
            f"ALARM=arn:aws:cloudwatch:{region}:ACCOUNT:alarm:NAME",
            (
                f"NODE=$(kubectl get nodes -l topology.kubernetes.io/zone={zone} \\\n  "
                "-o jsonpath='{.items[0].spec.providerID}')"
            ),
            (
                'VPC=$(aws ec2 describe-instances --instance-ids "${NODE##*/}" \\\n  '
                "--query 'Reservations[0].Instances[0].VpcId' --output text)"
            ),
            (
                'SUBNETS=$(aws ec2 describe-subnets --filters "Name=vpc-id,Values=$VPC" \\\n  '
                f"Name=availability-zone,Values={zone} --query 'Subnets[].SubnetArn' --output json)"
            ),
            f"{_LIST_ACLS} \\\n  > network-before.txt",
            (
                "TEMPLATE=$(aws fis create-experiment-template \\\n  "
                f"--description 'Rehearsal: {part.zone} is lost' --role-arn \"$ROLE\" \\\n  "
                '--stop-conditions "source=aws:cloudwatch:alarm,value=$ALARM" \\\n  '
                f'--targets "{_TARGETS}" --actions \\\n  '
                f"{quote(json.dumps(build_fis_isolation_action(), separators=(',', ':')))} \\\n  "
                "--query experimentTemplate.id --output text)"
            ),
            'echo "$VPC" "$SUBNETS" "$TEMPLATE"',
            "cat network-before.txt",
        ),
        (
            (
                f"The output shows this cluster's VPC, only its subnets in {part.zone}, and a "
                f"template ID (EXT...)."
            ),
            "No other system uses these subnets. Every resource in them will be isolated.",
        ),
        "another system uses a listed subnet, or the alarm is not in the OK state.",
        ('aws fis delete-experiment-template --id "$TEMPLATE"',),
        "Set ROLE to an FIS role with AWSFaultInjectionSimulatorNetworkAccess. Set ALARM to an "
        "alarm on user-facing errors, which stops the experiment automatically. The test needs "
        "pods in this AZ, so restart one or two applications after this step.",
    )
    yield RunbookStep(
        "Isolate the AZ",
        f"all traffic to and from the subnets in {part.zone} for {ISOLATION_MINUTES} minutes. FIS "
        f"then "
        f"restores the network automatically. A rollback restores it within two minutes.",
        (
            (
                'RUN=$(aws fis start-experiment --experiment-template-id "$TEMPLATE" \\\n  '
                "--query experiment.id --output text)"
            ),
            "kubectl get nodes -L topology.kubernetes.io/zone --watch",
        ),
        tuple(
            _list_expected_events(found, scenario, managed=evaluation.design.control_plane.managed)
        ),
        "an abort condition occurs, or any recovery is more than a minute late.",
        (
            'aws fis stop-experiment --id "$RUN"',
            "aws fis get-experiment --id \"$RUN\" --query 'experiment.state'",
        ),
    )
    yield RunbookStep(
        "Verify recovery and clean up",
        "only the FIS template, which is deleted.",
        (
            f"{_LIST_ACLS} \\\n  > network-after.txt",
            "diff network-before.txt network-after.txt",
            "echo 'the network is as it was'",
            "kubectl get nodes -L topology.kubernetes.io/zone",
            "kubectl get pods -A --field-selector=status.phase!=Running,status.phase!=Succeeded",
            'aws fis delete-experiment-template --id "$TEMPLATE"',
        ),
        (
            (
                "The output includes `the network is as it was`. All nodes are Ready. No pods are "
                "Pending."
            ),
            "Timings match the predictions above. Record each one that differs.",
        ),
        "the network ACL associations differ. Restore each subnet's original ACL with the "
        "commands below, using SUBNET and ACL from network-before.txt.",
        (
            (
                "OLD=$(aws ec2 describe-network-acls --filters \\\n  "
                "Name=association.subnet-id,Values=SUBNET --output text --query \\\n  "
                "\"NetworkAcls[0].Associations[?SubnetId=='SUBNET'].NetworkAclAssociationId\")"
            ),
            'aws ec2 replace-network-acl-association --association-id "$OLD" --network-acl-id ACL',
        ),
    )


def build_fis_isolation_action() -> dict[str, object]:
    """Return the AWS Fault Injection Service action that temporarily isolates subnets."""
    return {
        "cut": {
            "actionId": "aws:network:disrupt-connectivity",
            "parameters": {"duration": f"PT{ISOLATION_MINUTES}M", "scope": "all"},
            "targets": {"Subnets": "zone"},
        }
    }


def _list_expected_events(
    found: FailureSimulation, scenario: Scenario, *, managed: bool
) -> Iterator[str]:
    """Yield the expected events of the AZ isolation, each with its time."""
    states = {state.name: escape_markdown(state.said) for state in found.states}
    silent = scenario.node_detect_seconds
    evicted = silent + scenario.node_evict_seconds
    if managed:
        yield "0:00  The API stays available. The experiment does not affect the EKS control plane."
    else:
        yield f"0:02  The API responds again: {states['API']}"
    yield (
        f"{_format_minutes_seconds(scenario.load_balancer_switch_seconds)}  The load balancer "
        f"stops routing to the "
        f"AZ, and errors stop."
    )
    yield f"{_format_minutes_seconds(silent)}  The nodes in the AZ become NotReady."
    rescheduling = found.graph.parts["heal:pods"].title
    pods = next(healer for healer in found.healers if healer.title == rescheduling)
    if pods.missing:
        yield f"       Pods are not rescheduled, because that requires {pods.missing}"
    else:
        yield (
            f"{_format_minutes_seconds(evicted)}  Their pods are evicted, and replacements start "
            f"in other AZs."
        )
        yield (
            f"{_format_minutes_seconds(evicted + scenario.pod_start_seconds)}  The replacement "
            f"pods are Ready: "
            f"{states['Room']}"
        )
    yield f"{ISOLATION_MINUTES}:00  Network access returns. Nodes become Ready within a minute."


def _format_minutes_seconds(seconds: float) -> str:
    minutes, rest = divmod(round(seconds), 60)
    return f"{minutes}:{rest:02}"
