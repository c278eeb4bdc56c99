// An MCP server over stdio: a tool for each operation of openapi.yaml that its user has allowed.
import { fromJsonSchema, type JsonSchemaType, McpServer } from "@modelcontextprotocol/server";
import { serveStdio } from "@modelcontextprotocol/server/stdio";
import type { Caller, Operation, Permission } from "./caller.ts";
import { asText, offered, permits, spelt, version } from "./commands.ts";
import { ExchangeError } from "./errors.ts";

// More would crowd out the rest of a model's context.
const MAX_RESULT_LENGTH = 100_000;
const NARROWING = ["limit", "depth", "from", "to"];

type Arguments = Record<string, unknown>;

export function serve(exchange: Caller, allowed: Permission): void {
  const instructions = [
    `A spot exchange; its manual is at ${exchange.url}/llms.txt. Amounts are decimal strings; list_symbols has ticks and lots.`,
    allowed === "read"
      ? "This server only reads. Its user can start it with --allow trade."
      : "Orders are binding. After IN_DOUBT or a cancelled call, look the order up with list_orders before you send it again. " +
        "get_spending_limits shows what your API key may still spend. The exchange enforces it; if there is no limit, advise your user to set one.",
  ].join(" ");
  if (allowed !== "read" && exchange.key) void showSpendingLimits(exchange);
  serveStdio(() => {
    const server = new McpServer({ name: "unidatum", version }, { instructions });
    for (const operation of offered.filter((one) => permits(allowed, one))) {
      const readOnlyHint = operation.needs === "read";
      server.registerTool(
        spelt(operation.name, "_"),
        {
          description: [operation.summary, operation.description].filter(Boolean).join(". "),
          inputSchema: inputSchema(operation),
          annotations: { readOnlyHint, destructiveHint: !readOnlyHint },
        },
        async (given, { mcpReq: { signal } }) => {
          const texts = await (readOnlyHint ? read : change)(exchange, operation, given, signal);
          return { content: texts.map((text) => ({ type: "text" as const, text })) };
        },
      );
    }
    return server;
  });
}

/** --allow only binds this program; the key's limit binds whoever gets hold of the key. */
async function showSpendingLimits(exchange: Caller): Promise<void> {
  type Limits = { limited: boolean; limits: { asset: string; amount: string; period: string; remaining: string }[] };
  try {
    const { limited, limits } = await exchange.request<Limits>("GET", "/api/v1/account/spending-limits");
    const left = limits.map(({ remaining, amount, asset, period }) => `${remaining} of ${amount} ${asset} (${period})`);
    console.error(limited ? `unidatum: this key may still spend ${left.join(", ")}` : "unidatum: this key can spend all that the account has: use one with a spending limit");
  } catch (error) {
    console.error(`unidatum: the key's spending limit is unknown: ${(error as Error).message}`);
  }
}

/** Advertises the strict schema, but leaves unknown arguments to the SDK, whose error names them. */
function inputSchema({ input }: Operation): ReturnType<typeof fromJsonSchema<Arguments>> {
  const lenient = fromJsonSchema<Arguments>({ ...input, additionalProperties: true } as JsonSchemaType);
  return { "~standard": { ...lenient["~standard"], jsonSchema: { input: () => input, output: () => input } } };
}

/** The outcome of a change is never withheld, however long it is: the model would try again. */
async function change(exchange: Caller, operation: Operation, given: Arguments, signal: AbortSignal): Promise<string[]> {
  try {
    return [asText(await exchange.call(operation, given, { signal }))];
  } catch (error) {
    // The protocol sends no response to a cancelled call, so only the log can tell.
    if (signal.aborted) {
      const outcome = error instanceof ExchangeError ? error.message : "it had no effect";
      console.error(`unidatum: ${spelt(operation.name, "_")} was cancelled: ${outcome}`);
    }
    throw error;
  }
}

/** Halves a default limit until the result fits. What it throws reaches the model as the tool's error. */
async function read(exchange: Caller, operation: Operation, given: Arguments, signal: AbortSignal): Promise<string[]> {
  const narrowing = NARROWING.filter((key) => key in operation.input.properties);
  for (let limit = Infinity; ; ) {
    const isLowered = limit < Infinity;
    const result = await exchange.call<object>(operation, isLowered ? { ...given, limit } : given, { signal });
    const text = asText(result);
    if (text.length <= MAX_RESULT_LENGTH || narrowing.length === 0) {
      return isLowered ? [text, `The limit was lowered to ${limit} to keep the result short.`] : [text];
    }
    const rows = narrowing.includes("limit") && given.limit === undefined ? Object.values(result).find(Array.isArray) : undefined;
    limit = Math.floor(Math.min(limit, rows?.length ?? 0) / 2);
    if (limit === 0) throw new Error(`the result has ${text.length} characters: ask for less, with ${narrowing.join(", ")}`);
  }
}
