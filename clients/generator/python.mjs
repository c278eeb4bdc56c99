// Writes the Python SDK's types, and a method for each operation.
import { iteratorOf, nameOf, pascal, snake } from './model.mjs';

const SCALARS = { string: 'str', integer: 'int', number: 'float', boolean: 'bool' };
const KEYWORDS = ['from', 'in', 'is', 'as', 'for', 'if', 'class', 'global', 'with', 'async'];

const literal = (value) => typeof value === 'boolean' ? pascal(String(value)) : JSON.stringify(value);
const parameter = (key) => KEYWORDS.includes(key) ? `${key}_` : key;

export function pythonFiles({ schemas, operations, flat }) {
    // In an order in which each follows what it uses.
    const definitions = new Map([['Amount', 'Amount: TypeAlias = Decimal | str | int']]);
    const begun = new Set();

    function named(name) {
        if (!definitions.has(name)) {
            // A schema that contains itself, as an order does its exits.
            if (begun.has(name)) return `"${name}"`;
            begun.add(name);
            const type = typeOf(schemas[name], flat(schemas[name]).nullable ? `${name}Value` : name);
            if (type !== `api.${name}`) definitions.set(name, `${name}: TypeAlias = ${type}`);
        }
        return `api.${name}`;
    }

    /** `list` is Sequence for arguments, which then take any list whose items fit. */
    function typeOf(node, name, list = 'list') {
        if (node.allOf?.length === 1 && !node.properties) return typeOf(node.allOf[0], name, list);
        if (node.$ref) return flat(node).items ? typeOf(flat(node), nameOf(node), list) : named(nameOf(node));
        const schema = flat(node);
        if (schema.nullable) return `${typeOf({ ...schema, nullable: false }, name, list)} | None`;
        if (schema.enum) return `Literal[${schema.enum.map(literal).join(', ')}]`;
        if (schema.items) return `${list}[${typeOf(schema.items, `${name}Item`, list)}]`;
        if (schema.properties) {
            const fields = Object.entries(schema.properties).map(([key, field]) => {
                const type = typeOf(field, `${name}_${pascal(key)}`);
                return `    "${key}": ${schema.required?.includes(key) ? type : `NotRequired[${type}]`},\n`;
            });
            definitions.set(name, `${name} = TypedDict("${name}", {\n${fields.join('')}})`);
            return `api.${name}`;
        }
        const choices = schema.oneOf ?? schema.anyOf;
        if (choices) return choices.map((choice, i) => typeOf(choice, `${name}${i + 1}`, list)).join(' | ');
        return SCALARS[schema.type] ?? 'dict[str, Any]';
    }

    function methods(operation) {
        const { name, summary, method, path, fields, result, rows, repeatable } = operation;
        const input = schemas[`${pascal(name)}Arguments`];
        const declared = (key) => `${parameter(key)}: ${typeOf(input.properties[key], `${pascal(name)}_${pascal(key)}`, 'Sequence')}`
            + (input.required.includes(key) ? '' : ' | None = None');
        const at = (place) => fields.filter((field) => field.in === place);
        const positional = at('path').map((field) => field.key);
        const others = Object.keys(input.properties).filter((key) => !positional.includes(key));
        const signature = ['self', ...positional.map(declared), ...others.length ? ['*'] : [], ...others.map(declared)];
        const places = ['path', 'query', 'header', 'body'].map((place) =>
            `{${at(place).map((field) => `"${field.name}": ${parameter(field.key)}`).join(', ')}}`);
        const call = `Call("${method}", "${path}", ${places.join(', ')}, ${literal(repeatable)})`;
        const definition = (title, type, text, statement) => `
    def ${snake(title)}(
        ${signature.join(',\n        ')},
    ) -> ${type}:
        ${JSON.stringify(text)}
        return ${statement}
`;
        const one = definition(name, named(result), summary, `cast("${named(result)}", self._call(${call}))`);
        if (!rows) return one;
        const row = typeOf(flat(schemas[result]).properties[rows].items, `${result}_${pascal(rows)}Item`);
        const text = `${summary}: the rows of all pages`;
        return one + definition(iteratorOf(operation), `Iterator[${row}]`, text, `self._rows(${call}, "${rows}")`);
    }

    const body = operations.map(methods).join('');
    Object.keys(schemas).filter((name) => !name.endsWith('Arguments')).forEach(named);
    return {
        'api.py': `from decimal import Decimal
from typing import Any, Literal, NotRequired, TypeAlias, TypedDict

${[...definitions.values()].join('\n').replace(/\bapi\./g, '')}
`,
        'operations.py': `from collections.abc import Iterator, Sequence
from typing import Any, Literal, cast

from . import api
from .caller import Call, Caller


class Operations(Caller):${body}`,
        // Not among the sources, so that the example bots can import unidatum.session from there without a build.
        '__init__.py': `"""A client of the exchange's REST and WebSocket APIs: start with Client."""

from . import api
from .client import Client
from .session import ExchangeError

__all__ = ["Client", "ExchangeError", "api"]
`,
        'py.typed': '',
    };
}
