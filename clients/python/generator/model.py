"""Reads openapi.yaml and asyncapi.yaml into named schemas and a list of operations.

The TypeScript SDK has its own reader, so that installing one SDK does not need the other's language.
"""

import re
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import yaml

Schema = dict[str, Any]
METHODS = ("get", "put", "post", "delete", "patch")


def pascal(name: str) -> str:
    return re.sub(r"(?:^|[_-])(\w)", lambda match: match[1].upper(), name)


def snake(name: str) -> str:
    return re.sub(r"([a-z0-9])([A-Z])", r"\1_\2", name).replace("-", "_").lower()


def name_of(node: Schema) -> str | None:
    """Returns the name of the schema that a node refers to. Parts of a schema have no name."""
    match = re.fullmatch(r".*#/components/schemas/(\w+)", node.get("$ref", ""))
    return match[1] if match else None


@dataclass(frozen=True)
class Field:
    key: str
    name: str
    place: str
    required: bool
    schema: Schema
    description: str
    not_null: bool = False


@dataclass(frozen=True)
class Operation:
    name: str
    summary: str
    method: str
    path: str
    fields: list[Field]
    result: str
    rows: str | None
    read_only: bool
    repeatable: bool
    places_orders: bool
    variants: tuple["Operation", ...] = ()


class Model:
    def __init__(self, docs: Path) -> None:
        self._rest: Schema = yaml.safe_load((docs / "openapi.yaml").read_text("utf-8"))
        streams = yaml.safe_load((docs / "asyncapi.yaml").read_text("utf-8"))
        self.schemas: dict[str, Schema] = dict(self._rest["components"]["schemas"])
        for name, message in streams["components"]["messages"].items():
            self.schemas[f"{name}Message"] = message["payload"]["schema"]
        self.operations: list[Operation] = []
        for path, item in self._rest["paths"].items():
            for method in METHODS:
                # Logging in and managing keys takes a browser's session, not an API key.
                if method in item and "People" not in item[method]["tags"]:
                    operation = self._operation(path, method)
                    variants = tuple(_variant(operation, one) for one in item[method].get("x-variants", []))
                    self.operations += [replace(operation, variants=variants), *variants]

    def flat(self, node: Schema) -> Schema:
        """Returns the schema itself, with references followed and the parts of an allOf merged."""
        if "$ref" in node:
            target = self._rest
            for key in node["$ref"].partition("#/")[2].split("/"):
                target = target[key.replace("~1", "/")]
            return self.flat(target)
        parts = [*map(self.flat, node.get("allOf", [])), node]
        merged = {key: value for part in parts for key, value in part.items() if key != "allOf"}
        if "properties" in merged:
            merged["required"] = [key for part in parts for key in part.get("required", [])]
            merged["properties"] = {key: value for part in parts for key, value in part.get("properties", {}).items()}
        return merged

    def _operation(self, path: str, method: str) -> Operation:
        item = self._rest["paths"][path]
        source = item[method]
        name = source["operationId"]
        parameters = [*item.get("parameters", []), *source.get("parameters", [])]
        fields = [self._parameter(self.flat(one)) for one in parameters] + self._body(source)
        success = self.flat(next(one for status, one in source["responses"].items() if status.startswith("2")))
        output = next((one["schema"] for one in success.get("content", {}).values()), {"type": "string"})
        result = name_of(output) or f"{pascal(name)}Result"
        self.schemas.setdefault(result, output)
        response = self.flat(output).get("properties", {})
        is_paged = "next_before" in response or "next_after" in response
        read_only = method == "get" or source.get("x-read-only", False)
        has_key = any(field.key == "idempotency_key" for field in fields)
        return Operation(
            name=name,
            summary=source["summary"],
            method=method.upper(),
            path=path,
            fields=[replace(field, not_null=field.key in source.get("x-not-null", [])) for field in fields],
            result=result,
            rows=next(key for key in response if "items" in response[key]) if is_paged else None,
            read_only=read_only,
            repeatable=read_only or has_key or source.get("x-repeatable", False),
            places_orders=source.get("x-places-orders", False),
        )

    def _parameter(self, given: Schema) -> Field:
        key = snake(given["name"]).removeprefix("x_")
        description = given.get("description") or self.flat(given["schema"]).get("description", "")
        return Field(key, given["name"], given["in"], given.get("required", False), given["schema"], description)

    def _body(self, source: Schema) -> list[Field]:
        if "requestBody" not in source:
            return []
        body = self.flat(self.flat(source["requestBody"])["content"]["application/json"]["schema"])
        return [
            Field(key, key, "body", key in body["required"], schema, self.flat(schema).get("description", ""))
            for key, schema in body["properties"].items()
            if not schema.get("x-session-only")
        ]


def _variant(operation: Operation, variant: Schema) -> Operation:
    fields = [
        replace(field, required=field.key in variant["required"], not_null=field.place == "query")
        for field in operation.fields
        if field.key not in variant["without"]
    ]
    name, summary, result = variant["operationId"], variant["summary"], variant["result"]
    return replace(operation, name=name, summary=summary, result=result, fields=fields)
