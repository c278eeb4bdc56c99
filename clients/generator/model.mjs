// Reads openapi.yaml and asyncapi.yaml into named schemas and a list of operations. The Python SDK has its own reader,
// so that installing one SDK does not need the other's language.
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';

const METHODS = ['get', 'put', 'post', 'delete', 'patch'];
const TRADING = ['cancelAllAfter', 'killSwitch', 'setMakerProtection'];

export const pascal = (name) => name.replace(/(?:^|[_-])(\w)/g, (_, letter) => letter.toUpperCase());
const snake = (name) => name.replace(/([a-z0-9])([A-Z])/g, '$1_$2').replaceAll('-', '_').toLowerCase();
const nameOf = (reference) => reference.$ref.split('/').at(-1);

export function readModel(docs) {
    const rest = parse(readFileSync(`${docs}/openapi.yaml`, 'utf8'));
    const streams = parse(readFileSync(`${docs}/asyncapi.yaml`, 'utf8').replaceAll('./openapi.yaml#', '#'));
    const follow = (node) => node.$ref
        ? follow(node.$ref.split('/').slice(1).reduce((parent, key) => parent[key.replaceAll('~1', '/')], rest))
        : node;
    // Only whole schemas have a name that a type can take.
    const withoutInnerReferences = (schema) => JSON.parse(JSON.stringify(schema, (_, node) =>
        node?.$ref && !/^#\/components\/schemas\/\w+$/.test(node.$ref) ? follow(node) : node));

    /** The schema itself, with the parts of an allOf merged. */
    function flat(node) {
        const { allOf, ...schema } = follow(node);
        if (!allOf) return schema;
        const parts = [...allOf.map(flat), schema];
        const merged = Object.assign({}, ...parts);
        return !merged.properties ? merged : {
            ...merged,
            required: [...new Set(parts.flatMap((part) => part.required ?? []))],
            properties: Object.assign({}, ...parts.map((part) => part.properties)),
        };
    }

    /** The schema without references, for those who do not have the file. Within itself it is just an object. */
    function inlined(node, around = []) {
        if (Array.isArray(node)) return node.map((item) => inlined(item, around));
        if (node === null || typeof node !== 'object') return node;
        if (node.$ref && around.includes(node.$ref)) return { type: 'object' };
        const inner = [...around, node.$ref];
        return Object.fromEntries(Object.entries(flat(node)).map(([key, value]) => [key, inlined(value, inner)]));
    }

    const schemas = { ...rest.components.schemas };
    for (const [name, message] of Object.entries(streams.components.messages)) {
        // A message's oneOf only says which of its fields come together.
        const { oneOf: _, ...schema } = flat(message.payload.schema);
        schemas[`${name}Message`] = withoutInnerReferences(schema);
    }

    function operationOf(path, method, operation, variant) {
        const { operationId: name, summary, description } = variant ?? operation;
        const parameters = [...rest.paths[path].parameters ?? [], ...operation.parameters ?? []].map(follow);
        const fields = parameters.filter((given) => !variant?.without.includes(given.name)).map((given) => ({
            key: snake(given.name).replace(/^x_/, ''),
            name: given.name,
            in: given.in,
            required: variant?.required.includes(given.name) ?? given.required ?? false,
            schema: { ...flat(given.schema), ...given.description && { description: given.description } },
        }));
        const body = operation.requestBody && flat(follow(operation.requestBody).content['application/json'].schema);
        if (body && !body.properties) throw new Error(`${name}: the request body must be an object with properties`);
        for (const [key, schema] of Object.entries(body?.properties ?? {})) {
            if (schema['x-session-only']) continue;
            fields.push({ key, name: key, in: 'body', required: body.required?.includes(key) ?? false, schema });
        }
        const input = {
            type: 'object',
            required: [...new Set(fields.filter((field) => field.required).map((field) => field.key))],
            properties: Object.fromEntries(fields.map((field) => [field.key, field.schema])),
            additionalProperties: false,
        };
        const success = follow(Object.entries(operation.responses).find(([status]) => status.startsWith('2'))[1]);
        const output = Object.values(success.content ?? {})[0]?.schema ?? { type: 'string' };
        const result = variant?.result ?? (output.$ref ? nameOf(output) : `${pascal(name)}Result`);
        schemas[result] ??= output;
        schemas[`${pascal(name)}Arguments`] = input;
        const answer = flat(output).properties ?? {};
        // A schema that several operations share may have a field that only one of them returns.
        const ownFields = (_, node) => (node?.['x-only-in'] ?? name) === name ? node : undefined;
        const trades = operation.tags.includes('Orders') || TRADING.includes(name);
        const readOnly = method === 'get' || operation['x-read-only'] === true;
        const filters = fields.filter((field) => field.in === 'query').map((field) => field.key);
        return {
            name,
            summary,
            description,
            method: method.toUpperCase(),
            path,
            fields: fields.map((field) => ({ key: field.key, name: field.name, in: field.in })),
            input: inlined(input),
            result,
            rows: answer.next_before || answer.next_after ? Object.keys(answer).find((key) => answer[key].items) : undefined,
            repeatable: readOnly || 'idempotency_key' in input.properties || operation['x-repeatable'] === true,
            placesOrders: operation['x-places-orders'] === true,
            notNull: variant ? filters : operation['x-not-null'] ?? [],
            // A change that is not known to be trading needs the highest permission, so a new one is safe by default.
            needs: readOnly ? 'read' : trades ? 'trade' : 'withdraw',
            confidential: /"\w*(secret|password)":/.test(JSON.stringify(inlined([input, output]), ownFields)),
        };
    }

    const operations = Object.entries(rest.paths).flatMap(([path, item]) => METHODS
        // Logging in and managing keys takes a browser's session, not an API key.
        .filter((method) => item[method] && !item[method].tags.includes('People'))
        .flatMap((method) => [undefined, ...item[method]['x-variants'] ?? []]
            .map((variant) => operationOf(path, method, item[method], variant))));
    return { schemas, operations };
}

/** listFills has iterFills beside it, which reads all pages. */
export const iteratorOf = (operation) => `iter${pascal(operation.name.replace(/^(list|get)/, ''))}`;
