"""Evaluates the literals, variables and ``for_each`` keys of an exported Terraform module."""

import json
import re

import tree_sitter_hcl
from tree_sitter import Language, Parser

PARSER = Parser(Language(tree_sitter_hcl.language()))


def _children(node, *types):
    return [child for child in node.named_children if child.type in types]


class Block:
    """The attributes (unevaluated) and nested blocks of a block or file."""

    def __init__(self, node):
        labels = _children(node, "identifier", "string_lit")
        self.labels = tuple(label.text.decode().strip('"') for label in labels)
        self.attributes, self.blocks = {}, []
        for body in _children(node, "body"):
            for attribute in _children(body, "attribute"):
                name, value = _children(attribute, "identifier", "expression")
                self.attributes[name.text.decode()] = value
            self.blocks += map(Block, _children(body, "block"))

    def select(self, *labels):
        return [block for block in self.blocks if block.labels[: len(labels)] == labels]

    def find(self, name):
        """The first attribute of that name at any depth, or None."""
        if name in self.attributes:
            return self.attributes[name]
        return next(filter(None, (block.find(name) for block in self.blocks)), None)


class Module(Block):
    """A root module with its variables at their defaults."""

    def __init__(self, text):
        super().__init__(PARSER.parse(text.encode()).root_node)

    def list_keys(self, block):
        """The instance keys of a block; ``[None]`` without ``for_each``."""
        assert "count" not in block.attributes
        for_each = block.attributes.get("for_each")
        return list(self.evaluate(for_each)) if for_each else [None]

    def read(self, block, name, key=None, default=None):
        expression = block.find(name)
        return self.evaluate(expression, key) if expression else default

    def evaluate(self, expression, key=None):
        term, *accessors = (node for node in expression.named_children if node.type != "comment")
        steps = [self._evaluate_accessor(node, key) for node in accessors]
        if term.type == "variable_expr":
            value = self._resolve(term.text.decode(), steps.pop(0), key)
        else:
            value = self._evaluate_term(term, key)
        for step in steps:
            value = value[step]
        return value

    def _evaluate_accessor(self, node, key):
        if node.type == "get_attr":
            return node.text.decode().removeprefix(".")
        return self.evaluate(_children(node.named_children[0], "expression")[0], key)

    def _resolve(self, scope, name, key):
        match scope:
            case "each":
                return {"key": key}[name]
            case "var":
                return self.read(self.select("variable", name)[0], "default")
            case "local":
                (block,) = (each for each in self.select("locals") if name in each.attributes)
                return self.read(block, name)
        return self.list_keys(self.select("resource", scope, name)[0])

    def _insert_variables(self, text):
        return re.sub(r"\$\{(\w+)\.(\w+)\}", lambda m: self._resolve(m[1], m[2], None), text)

    def _evaluate_term(self, node, key):
        match node.type:
            case "literal_value":
                return json.loads(node.text)
            case "template_expr":
                return self._insert_variables(json.loads(node.text))
            case "collection_value":
                return self._evaluate_term(node.named_children[0], key)
            case "tuple":
                return [self.evaluate(item, key) for item in _children(node, "expression")]
            case "object":
                pairs = (_children(item, "expression") for item in _children(node, "object_elem"))
                return {
                    self._insert_variables(k.text.decode().strip('"')): self.evaluate(v, key)
                    for k, v in pairs
                }
            case "function_call" if node.text.startswith(b"toset("):
                (arguments,) = _children(node, "function_arguments")
                return set(self.evaluate(arguments.named_children[0], key))
        raise NotImplementedError(node.text.decode())
