"""Update a stack in two steps: show a change set, and then execute exactly that one.

``aws cloudformation deploy`` keeps the value of each parameter that is not overridden. It prints
the change set's ARN, unless that is empty (AWS CLI: customizations/cloudformation/deploy.py).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Final, NamedTuple

from advisor.formats.aws.resource_types import EKS_CLUSTER
from advisor.formats.aws.writing.stack_template import (
    BUCKET_OPTION,
    DEPLOY_COMMAND,
    MAX_INLINE_BYTES,
)
from advisor.formats.exporting.shell import quote_shell_word
from advisor.formats.exporting.steps import as_setup, name_command
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.lines import Command

CLUSTER_STACK: Final = '"${STACK:?set STACK to the stack of the cluster}"'
REVIEW_CHANGE_SET: Final = (
    "Review the change set. CloudFormation creates a replacement before it deletes a resource."
)
EXECUTE_CHANGE_SET: Final = (
    "Then execute the change set in the same shell. An update continues even if the wait times "
    "out after an hour:"
)
_IAM_NAME_PROPERTIES: Final = frozenset(
    {"RoleName", "UserName", "GroupName", "ManagedPolicyName", "InstanceProfileName"}
)
_PREVIEW: Final = "Create and show the change set"
_COLUMNS: Final = "{Action:Action,Resource:LogicalResourceId,Replaced:Replacement}"


class Stack(NamedTuple):
    """A deployed stack. Its name and the values of parameters are shell words."""

    name: str
    options: str
    """Appended to each AWS CLI call, such as `` --region eu-west-1``."""

    def run(self, command: str, arguments: str = "") -> Command:
        """Return an ``aws cloudformation`` command for this stack."""
        target = f"--stack-name {self.name}{self.options}"
        return Command(f"aws cloudformation {command} {target} {arguments}".rstrip())

    def begin_update(self) -> Iterator[Command]:
        """Forget any earlier change set, and fail if deploying would create another stack."""
        yield as_setup("unset CHANGE_SET")
        yield as_setup(self.run("describe-stacks", "--query 'Stacks[0].StackStatus' --output text"))

    def preview_file(
        self, file: str, flags: str, overrides: Mapping[str, str]
    ) -> Iterator[Command]:
        """Create and show the change set for a template. See ``format_template_flags``."""
        pairs = " ".join(f"{quote_shell_word(name)}={word}" for name, word in overrides.items())
        parameters = f" --parameter-overrides {pairs}" if pairs else ""
        preview = Command(
            f"preview=$({DEPLOY_COMMAND}--template-file {file} --stack-name {self.name}"
            f"{self.options}{flags}{parameters} --no-execute-changeset "
            "--no-fail-on-empty-changeset)"
        )
        find = Command("""created=$(echo "$preview" | sed -n 's/.*--change-set-name //p')""")
        main = f"{DEPLOY_COMMAND}--template-file {file} --no-execute-changeset"
        yield from (name_command(_PREVIEW, main, each) for each in (preview, find, *self._show()))

    def preview_parameters(
        self, template: Mapping[str, Any], overrides: Mapping[str, str]
    ) -> Iterator[Command]:
        """Create and show the change set for new parameters of the deployed template."""
        parameters = " ".join(
            quote_shell_word(f"ParameterKey={name},")
            + (
                f"ParameterValue={overrides[name]}"
                if name in overrides
                else "UsePreviousValue=true"
            )
            for name in template.get("Parameters") or ()
        )
        create = self.run(
            "create-change-set",
            '--change-set-name "update-$$-$RANDOM" --change-set-type UPDATE --use-previous-template'
            f"{_format_capabilities(template)} --parameters {parameters} --query Id --output text",
        )
        name = '--change-set-name "$created"'
        reason = self.run("describe-change-set", f"{name} --query StatusReason --output text")
        wait = (
            f"if {self.run('wait change-set-create-complete', name)}; then true; "
            f'else preview=$({reason}) && echo "$preview" && '
            "[[ $preview == *'contain changes'* || $preview == *'No updates'* ]] && created=; fi"
        )
        for command in (f"created=$({create})", wait, *self._show()):
            yield name_command(_PREVIEW, "aws cloudformation create-change-set", command)

    def _show(self) -> Iterator[Command]:
        query = f"--query 'Changes[].ResourceChange.{_COLUMNS}' --output table"
        show = self.run("describe-change-set", f'--change-set-name "$created" {query}')
        yield Command(f'if [ -n "$created" ]; then {show}; else echo "$preview"; fi')
        yield Command("CHANGE_SET=$created")

    def execute(self) -> Command:
        """Return the command that executes the change set that was shown, unless it is empty."""
        execute = self.run("execute-change-set", '--change-set-name "$CHANGE_SET"')
        return name_command(
            "Execute the change set",
            "aws cloudformation execute-change-set",
            'if [ -n "${CHANGE_SET?create the change set first}" ]; '
            f"then {execute} && {self.run('wait stack-update-complete')} && CHANGE_SET=; fi",
        )


def look_up_stack(cluster: str, options: str) -> Command:
    """Return the command that sets ``STACK`` to the stack of an EKS cluster."""
    # A role or a bucket in another stack can have the same physical ID as the cluster.
    return as_setup(
        "STACK=$(aws cloudformation describe-stack-resources --physical-resource-id "
        f"{quote_shell_word(cluster)}{options} --query "
        f"\"StackResources[?ResourceType=='{EKS_CLUSTER}'].StackName\" --output text)"
    )


def select_resources(template: Mapping[str, Any], *kinds: str) -> dict[str, Mapping[str, Any]]:
    """Return the resources of some types by logical ID."""
    resources = template.get("Resources") or {}
    return {name: each for name, each in resources.items() if get_nested(each, "Type") in kinds}


def find_changed_defaults(before: Mapping[str, Any], after: Mapping[str, Any]) -> dict[str, str]:
    """Return the new defaults of parameters, which a deployed stack would ignore."""
    return {
        name: str(value).lower() if isinstance(value, bool) else str(value)
        for name in before.get("Parameters") or ()
        if (value := get_nested(after, "Parameters", name, "Default"))
        not in (None, get_nested(before, "Parameters", name, "Default"))
    }


def list_required_parameters(template: Mapping[str, Any]) -> list[str]:
    """Return the parameters that have no default."""
    parameters = template.get("Parameters") or {}
    return [name for name, each in parameters.items() if get_nested(each, "Default") is None]


def require_values(names: Iterable[str]) -> dict[str, str]:
    """Return the overrides that take new parameters from shell variables of the same names."""
    return {
        name: f'"${{{name}:?set {name} to the value of this parameter}}"'
        for name in names
        if name.isidentifier()
    }


def format_template_flags(text: str, template: Mapping[str, Any]) -> str:
    """Return the capabilities and the S3 bucket that deploying a template needs."""
    is_large = len(text.encode("utf-8", "surrogateescape")) > MAX_INLINE_BYTES
    return _format_capabilities(template) + f" {BUCKET_OPTION}" * is_large


def _format_capabilities(template: Mapping[str, Any]) -> str:
    resources = [each for each in template["Resources"].values() if isinstance(each, Mapping)]
    iam = [each for each in resources if str(each.get("Type")).startswith("AWS::IAM::")]
    # Nested stacks and macros can add IAM resources that this template does not show.
    hidden = "Transform" in template or any(
        each.get("Type") == "AWS::CloudFormation::Stack" for each in resources
    )
    if hidden or any(_IAM_NAME_PROPERTIES & set(each.get("Properties") or ()) for each in iam):
        return " --capabilities CAPABILITY_NAMED_IAM" + " CAPABILITY_AUTO_EXPAND" * hidden
    return " --capabilities CAPABILITY_IAM" if iam else ""
