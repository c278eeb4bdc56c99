// Writes the TypeScript SDK's types, by openapi-typescript, and a method for each operation.
import openapiTS, { astToString } from 'openapi-typescript';
import ts from 'typescript';
import { iteratorOf, pascal } from './model.mjs';

const TIME_ARGUMENT = /(Arguments|BatchEntry|NewOrder)\/(from|to|expire_time)$/;
const MOMENT = ts.factory.createUnionTypeNode(['string', 'number', 'Date'].map((name) => ts.factory.createTypeReferenceNode(name)));

export async function typescriptFiles({ schemas, operations }) {
    // The API also takes numbers, but JavaScript's are not exact.
    const exact = { ...schemas, Amount: { ...schemas.Amount, oneOf: undefined, type: 'string' } };
    const document = { openapi: '3.0.3', info: { title: '', version: '' }, components: { schemas: exact } };
    const types = await openapiTS(JSON.stringify(document), {
        rootTypes: true,
        rootTypesNoSchemaPrefix: true,
        defaultNonNullable: false,
        emptyObjectsUnknown: true,
        transform: (_, { path }) => TIME_ARGUMENT.test(path) ? MOMENT : undefined,
    });
    const table = Object.fromEntries(operations.map((operation) => [operation.name, operation]));
    return {
        'schemas.ts': astToString(types),
        'operations.ts': `import { Caller, type Operation } from "../caller.ts";
import type { CallOptions } from "../request.ts";
import type * as api from "./schemas.ts";

export const operations: Record<string, Operation> = ${JSON.stringify(table)};

export class Operations extends Caller {${operations.map(methods).join('')}}
`,
    };
}

function methods(operation) {
    const { name, summary, input, result, rows } = operation;
    const takesText = input.required.length === 1 && input.properties[input.required[0]].type === 'string';
    const alternative = takesText ? ' | string' : input.required.length === 0 ? ' = {}' : '';
    const given = `given: api.${pascal(name)}Arguments${alternative}, options?: CallOptions`;
    const one = `
  /** ${summary} */
  ${name}(${given}): Promise<api.${result}> {
    return this.call(operations.${name}, given, options);
  }
`;
    return !rows ? one : `${one}
  /** ${summary}: the rows of all pages */
  ${iteratorOf(operation)}(${given}): AsyncGenerator<api.${result}["${rows}"][number], void> {
    return this.rows(operations.${name}, given, options);
  }
`;
}
