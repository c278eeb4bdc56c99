#!/usr/bin/env node
// The command unidatum: a subcommand for each operation of openapi.yaml, and the MCP server.
import { Caller } from "./caller.ts";
import { help, read, split } from "./command-line.ts";
import { asText, offered, permits, spelt, version } from "./commands.ts";
import { ExchangeError } from "./errors.ts";
import type { BatchResults } from "./generated/schemas.ts";

const EXIT = { done: 0, refused: 1, usage: 2, inDoubt: 3, partlyRefused: 4 };

async function run(line: string[]): Promise<void> {
  const { name, words } = split(line);
  if (["--version", "-V", "version"].includes(name)) return console.log(version);
  const wanted = name === "help" ? (words[0] ?? "") : name;
  const operation = offered.find((one) => spelt(one.name, "-") === spelt(wanted, "-"));
  if (name === "help" || [name, ...words].some((word) => word === "--help" || word === "-h")) return console.log(help(operation));
  if (name.startsWith("-")) throw new Error("the command must come before its options");
  if (!operation && name !== "mcp") throw new Error("there is no such command");
  const { allowed, given } = read(words, operation);
  if (!operation) return (await import("./mcp.ts")).serve(new Caller(), allowed);
  if (!permits(allowed, operation)) throw new Error(`${name} is not read-only: add --allow ${operation.needs}`);
  const result = await new Caller().call<Partial<BatchResults>>(operation, given);
  console.log(asText(result, 2).trimEnd());
  process.exitCode = exitStatus(result);
}

/** A batch succeeds as a request even if its entries fail. */
function exitStatus({ results = [] }: Partial<BatchResults>): number {
  const failed = results.filter((entry) => entry.status >= 400);
  if (failed.length === 0) return EXIT.done;
  if (failed.some((entry) => entry.status >= 500 && entry.status !== 503)) return EXIT.inDoubt;
  return failed.length === results.length ? EXIT.refused : EXIT.partlyRefused;
}

try {
  await run(process.argv.slice(2));
} catch (error) {
  if (error instanceof ExchangeError) {
    console.error(error.message + (error.requestId ? ` (request ${error.requestId})` : ""));
    process.exitCode = error.code === "IN_DOUBT" ? EXIT.inDoubt : EXIT.refused;
  } else {
    console.error(`unidatum: ${(error as Error).message}; see --help`);
    process.exitCode = EXIT.usage;
  }
}
