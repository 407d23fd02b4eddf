"""A slow CI host runs half of the cases, but every test function."""

from types import SimpleNamespace
from unittest.mock import Mock

from tests.support.selection import _deselect_every_second_case


def test_every_function_keeps_its_first_case_and_the_rest_is_reported():
    ids = ["a::f[0]", "a::f[1]", "a::f[2]", "a::g", "a::h", "b::f[0]", "b::f[1]"]
    items, config = [SimpleNamespace(nodeid=each) for each in ids], Mock()
    _deselect_every_second_case(config, items)
    left_out = config.hook.pytest_deselected.call_args.kwargs["items"]
    assert [item.nodeid for item in items] == ["a::f[0]", "a::f[2]", "a::g", "a::h", "b::f[0]"]
    assert [item.nodeid for item in left_out] == ["a::f[1]", "b::f[1]"]
