"""Checks that the package sbe encodes and decodes every message of the traders.xml in the current folder."""

from typing import Any

import sbe  # type: ignore[import-not-found, import-untyped, unused-ignore]


def sample(kind: Any) -> Any:
    """Returns a value of a type. That of a set has only the last choice, which shows a misplaced bit."""
    if isinstance(kind, sbe.Composite):
        return {member.name: sample(member) for member in kind.types}
    if isinstance(kind, sbe.Enum):
        return kind.valid_values[-1].name
    if isinstance(kind, sbe.Set):
        return [kind.choices[-1].name]
    if kind.primitiveType == sbe.PrimitiveType.CHAR:
        return "text"
    return 1 if kind.nullValue is None else None


def sample_block(block: Any) -> dict[str, Any]:
    return {
        field.name: [sample_block(field)] * 2 if isinstance(field, sbe.Group) else sample(field.type)
        for field in block.fields
    }


with open("traders.xml", "rb") as file:
    schema = sbe.Schema.parse(file)
assert schema.messages
for message in schema.messages.values():
    fields = sample_block(message)
    encoded = schema.encode(message, fields)
    assert schema.decode(encoded).value == fields, message.name
    if not any(isinstance(field, sbe.Group) for field in message.fields):
        assert len(encoded) == schema.header_size + message.blockLength, message.name
