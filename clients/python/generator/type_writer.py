"""Writes api.py: a type for each schema."""

import re

from model import Model, Schema, name_of, pascal

SCALARS = {"string": "str", "integer": "int", "number": "float", "boolean": "bool"}
IMPORTS = """from datetime import date, datetime
from decimal import Decimal
from typing import Any, Literal, NotRequired, SupportsIndex, TypeAlias, TypedDict
from uuid import UUID

"""


class TypeWriter:
    def __init__(self, model: Model) -> None:
        self._model = model
        # Each definition follows those that it uses.
        self._definitions = {
            "Amount": "Amount: TypeAlias = Decimal | str | int | float | SupportsIndex",
            "Moment": "Moment: TypeAlias = datetime | date | str | int",
            "ClientId": "ClientId: TypeAlias = str | UUID",
        }
        self._begun: set[str] = set()

    def module(self) -> str:
        for name in self._model.schemas:
            self.named(name)
        return IMPORTS + re.sub(r"\bapi\.", "", "\n".join(self._definitions.values())) + "\n"

    def named(self, name: str, is_input: bool = False) -> str:
        if name not in self._definitions:
            # A schema that contains itself, as an order does its exits.
            if name in self._begun:
                return f'"{name}"'
            self._begun.add(name)
            schema = self._model.schemas[name]
            written = self.of(schema, f"{name}Value" if schema.get("nullable") else name, is_input)
            if written != f"api.{name}":
                self._definitions[name] = f"{name}: TypeAlias = {written}"
        return f"api.{name}"

    def of_field(self, owner: str, key: str, node: Schema, is_input: bool) -> str:
        """Requests take more types than responses have: values.py converts them."""
        if is_input and (key in ("from", "to") or node.get("format") == "date-time"):
            return "api.Moment"
        if is_input and key.endswith(("client_order_id", "idempotency_key")):
            return "api.ClientId"
        return self.of(node, f"{owner}_{pascal(key)}", is_input)

    def of(self, node: Schema, name: str, is_input: bool = False) -> str:
        """Returns a schema's type. An object without a name of its own is defined under `name`."""
        if len(node.get("allOf", [])) == 1 and "properties" not in node:
            return self.of(node["allOf"][0], name, is_input)
        schema = self._model.flat(node)
        if own_name := name_of(node):
            return self.of(schema, own_name, is_input) if "items" in schema else self.named(own_name, is_input)
        if schema.get("nullable"):
            return f"{self.of(schema | {'nullable': False}, name, is_input)} | None"
        if "enum" in schema:
            return f"Literal{schema['enum']!r}"
        if "items" in schema:
            return f"list[{self.of(schema['items'], f'{name}Item', is_input)}]"
        if "properties" in schema:
            return self._typed_dict(schema, name, is_input)
        if choices := schema.get("oneOf") or schema.get("anyOf"):
            return " | ".join(self.of(choice, f"{name}{i}", is_input) for i, choice in enumerate(choices, 1))
        return SCALARS.get(schema.get("type", ""), "dict[str, Any]")

    def _typed_dict(self, schema: Schema, name: str, is_input: bool) -> str:
        lines = [f'{name} = TypedDict("{name}", {{']
        for key, field in schema["properties"].items():
            written = self.of_field(name, key, field, is_input)
            lines.append(f'    "{key}": {written if key in schema["required"] else f"NotRequired[{written}]"},')
        self._definitions[name] = "\n".join([*lines, "})"])
        return f"api.{name}"
