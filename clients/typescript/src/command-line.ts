// Reads an operation's arguments from options, and explains them.
import { parseArgs } from "node:util";
import type { Operation, Permission, Schema } from "./caller.ts";
import { offered, PERMISSIONS, spelt } from "./commands.ts";

const USAGE = `Usage: unidatum COMMAND [OPTION...] [--allow trade|withdraw]
       unidatum --version

Prints the response as JSON. Without --allow it only reads; withdraw includes trade.
Environment: EXCHANGE_URL, EXCHANGE_KEY, and EXCHANGE_SECRET_FILE or EXCHANGE_SECRET; without a key,
EXCHANGE_TEST_ACCOUNT on a development exchange. Give a key that may trade a spending limit.
Exit status: 0 done, 1 refused or unreachable, 2 wrong usage, 3 in doubt: it may have taken effect,
4 a batch was executed in part.
`;

const isJson = (schema: Schema) => schema.type === "array" || schema.type === "object";
const columns = (rows: string[][]) => {
  const width = Math.max(0, ...rows.map(([name]) => name.length));
  return rows.map(([name, text]) => `  ${name.padEnd(width)}  ${text}`.trimEnd()).join("\n");
};

export function help(operation?: Operation): string {
  const needs = (one: Operation) => (one.needs === "read" ? "" : ` (--allow ${one.needs})`);
  if (!operation) {
    const commands = offered.map((one) => [spelt(one.name, "-"), one.summary + needs(one)]);
    return `${USAGE}\n${columns([["mcp", "Serve these commands as MCP tools over stdio"], ...commands])}`;
  }
  const options = Object.entries(operation.input.properties).map(([key, schema]) => [
    `--${spelt(key, "-")} ${schema.type === "boolean" ? "" : isJson(schema) ? "JSON" : "VALUE"}`,
    [operation.input.required.includes(key) && "Required", schema.enum?.join(", "), schema.description].filter(Boolean).join(". "),
  ]);
  return [operation.summary + needs(operation), operation.description, columns(options)].filter(Boolean).join("\n\n");
}

/** Separates the command from its options. --allow may come before it, as in a shell alias. */
export function split(line: string[]): { name: string; words: string[] } {
  const at = line[0] === "--allow" ? 2 : line[0]?.startsWith("--allow=") ? 1 : 0;
  return { name: line[at] ?? "help", words: line.toSpliced(at, 1) };
}

/** Its errors name options but never repeat a value, which may be a secret in the wrong place. */
export function read(words: string[], operation?: Operation): { allowed: Permission; given: Record<string, unknown> } {
  const fields = Object.entries(operation?.input.properties ?? {});
  const options: Record<string, { type: "string" | "boolean"; multiple: true }> = { allow: { type: "string", multiple: true } };
  for (const [key, { type }] of fields) options[spelt(key, "-")] = { type: type === "boolean" ? type : "string", multiple: true };
  const args = words.map((word) => word.replace(/^--[\w-]+/, (name) => name.replaceAll("_", "-")));
  const { values, positionals, tokens } = parseArgs({ args, options, allowPositionals: true, strict: false, tokens: true });
  for (const token of tokens) {
    if (token.kind !== "option") continue;
    if (!Object.hasOwn(options, token.name)) throw new Error(`there is no option ${token.rawName}`);
    const hasValue = token.value !== undefined && (token.inlineValue || !token.value.startsWith("--"));
    if (hasValue !== (options[token.name].type === "string")) throw new Error(`${token.rawName} ${hasValue ? "takes no" : "needs a"} value`);
    if ((values[token.name] as unknown[]).length > 1) throw new Error(`${token.rawName} is given twice`);
  }
  if (positionals.length > 0) throw new Error("each value must follow its option");
  const value = (option: string) => (values[option] as (string | boolean)[] | undefined)?.[0];
  const allowed = PERMISSIONS.find((permission) => permission === (value("allow") ?? "read"));
  if (!allowed) throw new Error("--allow takes trade or withdraw");
  const given: Record<string, unknown> = {};
  for (const [key, schema] of fields) {
    const option = spelt(key, "-");
    const text = value(option);
    if (text !== undefined) given[key] = typeof text === "string" ? converted(option, text, schema) : text;
    else if (operation?.input.required.includes(key)) throw new Error(`--${option} is required`);
  }
  return { allowed, given };
}

function converted(option: string, text: string, schema: Schema): unknown {
  if (schema.type === "integer") {
    const isExact = /^-?\d+$/.test(text) && Number.isSafeInteger(Number(text));
    if (!isExact) throw new Error(`--${option} takes a whole number`);
    return Number(text);
  }
  try {
    return isJson(schema) ? JSON.parse(text) : text;
  } catch {
    throw new Error(`--${option} takes JSON`);
  }
}
