"""Writes operations.py and async_operations.py: a method for each operation."""

import keyword
import re
from dataclasses import replace

from model import Field, Model, Operation, pascal, snake
from type_writer import TypeWriter

IMPORTS = """from collections.abc import AsyncIterator, Iterator, Sequence
from typing import Any, Literal, cast, overload

from . import api, blocking
from .caller import OMITTED, Call
"""


def operations_module(model: Model, types: TypeWriter, is_async: bool) -> str:
    prefix, module = ("Async", "async_session") if is_async else ("", "session")
    parts = [f"{IMPORTS}from .{module} import {prefix}Session\n\n\nclass {prefix}Operations({prefix}Session):"]
    for operation in model.operations:
        parts += _overloads(operation, types, is_async)
        parts.append(_method(operation, types, is_async))
        if operation.rows:
            rows = model.flat(model.schemas[operation.result])["properties"][operation.rows]
            row = types.of(rows["items"], f"{operation.result}_{pascal(operation.rows)}Item")
            parts.append(_iterator(operation, row, types, is_async))
    return "\n".join(parts)


def _method(operation: Operation, types: TypeWriter, is_async: bool) -> str:
    result = types.named(operation.result)
    sending = f"{_call(operation)}.send(self)"
    response = f"await {sending}" if is_async else f"blocking.run({sending})"
    signature = _signature(operation, result, types, is_async)
    return f'{signature}\n{_docstring(operation)}\n        return cast("{result}", {response})\n'


def _overloads(operation: Operation, types: TypeWriter, is_async: bool) -> list[str]:
    """Tells a type checker which result goes with which arguments."""
    if not operation.variants:
        return []
    forms = []
    for variant in operation.variants:
        required = {field.key: field.required for field in variant.fields}
        fields = [replace(field, required=required[field.key]) for field in operation.fields if field.key in required]
        forms.append(replace(operation, fields=fields, result=variant.result))
    return [
        f"    @overload\n{_signature(form, types.named(form.result), types, is_async)} ...\n"
        for form in [*forms, operation]
    ]


def _iterator(operation: Operation, row: str, types: TypeWriter, is_async: bool) -> str:
    name = "iter" + pascal(re.sub("^(list|get)", "", operation.name))
    paged = replace(operation, name=name, summary=f"{operation.summary}: the rows of all pages")
    rows = f'{_call(operation)}.rows(self, "{operation.rows}")'
    signature = _signature(paged, f"{'Async' if is_async else ''}Iterator[{row}]", types, is_async=False)
    return f"{signature}\n{_docstring(paged)}\n        return {rows if is_async else f'blocking.iterate({rows})'}\n"


def _signature(operation: Operation, result: str, types: TypeWriter, is_async: bool) -> str:
    positional, named = ["self"], list[str]()
    for field in operation.fields:
        names_the_order = field.required and field.not_null and not operation.variants
        group = positional if field.place == "path" or names_the_order else named
        group.append(_declaration(operation, field, types))
    parameters = "".join(f"        {one},\n" for one in positional + (["*", *named] if named else []))
    return f"    {'async ' if is_async else ''}def {snake(operation.name)}(\n{parameters}    ) -> {result}:"


def _declaration(operation: Operation, field: Field, types: TypeWriter) -> str:
    # As a Sequence, an argument takes any list or tuple whose items fit.
    written = types.of_field(pascal(operation.name), field.key, field.schema, True).replace("list[", "Sequence[")
    default = "" if field.required else " = OMITTED" if field.not_null else " | None = None"
    return f"{_parameter(field)}: {written}{default}"


def _parameter(field: Field) -> str:
    return f"{field.key}_" if keyword.iskeyword(field.key) else field.key


def _docstring(operation: Operation) -> str:
    lines = [f":param {_parameter(field)}: {field.description}" for field in operation.fields]
    return "        " + repr("\n".join([operation.summary, "", *lines]).strip())


def _call(operation: Operation) -> str:
    arguments = [repr(operation.method), repr(operation.path)]
    for place in "path", "query", "header", "body":
        entries = [f'"{field.name}": {_parameter(field)}' for field in operation.fields if field.place == place]
        arguments.append(f"{{{', '.join(entries)}}}")
    arguments += [f"{flag}={getattr(operation, flag)}" for flag in ("repeatable", "read_only", "places_orders")]
    arguments.append(f"not_null={tuple(field.name for field in operation.fields if field.not_null)}")
    return f"Call({', '.join(arguments)})"
