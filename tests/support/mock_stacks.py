"""The AWS mock, with stacks that record their template and parameters but create no resources.

moto lacks most resource types of an EKS stack, and does not keep the parameters of a change set.
"""

from __future__ import annotations

from functools import cache
from types import SimpleNamespace

import yaml

from tests.support.mock_aws import serve_mock_aws
from tests.support.mock_eks import MockEks


def record_stacks_only() -> None:
    from moto.cloudformation.models import ChangeSet, Stack
    from moto.cloudformation.parsing import ResourceMap
    from moto.cloudformation.responses import CloudFormationResponse

    def execute(change_set):
        stack, template = change_set.stack, change_set.template_dict
        declared = template.get("Parameters", {})
        assert change_set.parameters.keys() <= declared.keys(), "unknown parameters"
        missing = declared.keys() - change_set.parameters.keys()
        defaults = {name: str(declared[name]["Default"]) for name in missing}
        stack.template_dict, stack.parameters = template, defaults | change_set.parameters
        stack.resource_map.resolved_parameters = stack.parameters

    def list_resources(stack):
        return [
            SimpleNamespace(
                logical_resource_id=name,
                physical_resource_id=f"{stack.name}/{name}",
                cf_resource_type=resource["Type"],
            )
            for name, resource in stack.template_dict.get("Resources", {}).items()
        ]

    def list_outputs(stack):
        names = stack.template_dict.get("Outputs", ())
        return [{"OutputKey": name, "OutputValue": "looked-up"} for name in names]

    yaml.Loader = yaml.CLoader  # moto parses a template several times for each change set
    ChangeSet.apply = execute
    Stack.stack_resources, Stack.outputs = property(list_resources), property(list_outputs)
    ResourceMap.delete = lambda _: None
    # AWS creates an empty change set and marks it FAILED, as moto's backend does.
    CloudFormationResponse._validate_different_update = lambda *_: None


if __name__ == "__main__":
    record_stacks_only()
    serve_mock_aws(cache(MockEks))
