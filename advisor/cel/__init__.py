"""The Common Expression Language (CEL), in which rules and checks state their conditions.

An expression is parsed (``syntax``), type-checked and translated into Python once (``compiler``),
and run many times (``runtime``). Compiled programs are kept on disk, so most commands import the
runtime alone. ``tests/rules/test_cel_judge.py`` compares all of it with cel-cpp.
"""
