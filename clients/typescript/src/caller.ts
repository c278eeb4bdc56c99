// Turns the arguments of an operation into requests.
import { ExchangeError } from "./errors.ts";
import { applying } from "./operation-options.ts";
import type { CallOptions } from "./request.ts";
import { Session } from "./session.ts";
import { toText } from "./values.ts";

const ORDER_IDS = ["order_id", "client_order_id"];
const PLAIN_REQUEST = Session.prototype.request;

export type Permission = "read" | "trade" | "withdraw";
export type Schema = { type?: string; description?: string; enum?: unknown[]; oneOf?: Schema[]; [keyword: string]: unknown };

/** What the generator found in openapi.yaml. */
export interface Operation {
  name: string;
  summary: string;
  description?: string;
  method: string;
  path: string;
  fields: { key: string; name: string; in: string }[];
  input: { type: "object"; required: string[]; properties: Record<string, Schema>; additionalProperties: false };
  result: string;
  /** The field of the result that holds a page's rows. */
  rows?: string;
  repeatable: boolean;
  placesOrders: boolean;
  /** The arguments that may be left out, but must not be null or undefined. */
  notNull: string[];
  needs: Permission;
  /** Whether a secret is among its arguments or in its result. */
  confidential: boolean;
}

type Arguments = Record<string, unknown>;

export class Caller extends Session {
  async call<T>(operation: Operation, passed: Arguments | string, options?: CallOptions): Promise<T> {
    const values = checked(operation, passed);
    const texts: Record<string, Record<string, string>> = { path: {}, query: {}, header: {} };
    let body: Arguments | undefined;
    for (const { key, name, in: place } of operation.fields) {
      if (place === "body") body ??= {};
      if (values[key] == null) continue;
      if (place === "body") body![key] = values[key];
      else texts[place][name] = toText(values[key], key);
    }
    const path = operation.path.replace(/{(\w+)}/g, (_, name: string) => {
      const value = texts.path[name] ?? "";
      // Without its id, cancelling one order would be cancelling many.
      if (/^\.{0,2}$/.test(value)) throw new ExchangeError("INVALID_PARAMETER", `${name} is missing`);
      return encodeURIComponent(value);
    });
    const query = Object.keys(texts.query).length > 0 && String(new URLSearchParams(texts.query));
    const target = query ? `${path}?${query}` : path;
    const all = {
      ...options,
      readOnly: operation.needs === "read",
      placesOrders: operation.placesOrders,
      readsOwnWrites: "min_sequence" in operation.input.properties && values.min_sequence == null,
    };
    const send = () => this.request<T>(operation.method, target, body, texts.header, operation.repeatable, all);
    // An asynchronous context slows every promise of the process, so only an override gets one.
    return this.request === PLAIN_REQUEST ? send() : applying(operation.method, path, all, send);
  }

  protected async *rows<T>(operation: Operation, passed: Arguments | string, options?: CallOptions): AsyncGenerator<T, void> {
    const given = checked(operation, passed);
    const cursor = "before" in operation.input.properties && given.after == null ? "before" : "after";
    for (let from = given[cursor]; ; ) {
      const page = await this.call<Arguments>(operation, { ...given, [cursor]: from }, options);
      // A loop over the rows would not notice that some are missing.
      if (page.warning) throw new ExchangeError("HISTORY_UNAVAILABLE", String(page.warning), 503);
      const archived = page.archived as { from: string; to: string } | undefined;
      if (archived) options?.onArchived?.(archived);
      yield* page[operation.rows!] as T[];
      // Streams catch up from the id of their last row, which may be archived although nothing was missed.
      if (archived && given.from != null) {
        throw new ExchangeError("HISTORY_ARCHIVED", `the history from ${archived.from} to ${archived.to} is archived`, 410);
      }
      from = page[`next_${cursor}`];
      if (from === undefined) return;
    }
  }
}

/** Returns the arguments by name. An operation's only required argument may be passed by itself. */
function checked({ name, input, notNull }: Operation, passed: Arguments | string): Arguments {
  const isNamed = typeof passed === "object" && passed !== null && !Array.isArray(passed);
  if (!isNamed && input.required.length !== 1) throw new ExchangeError("INVALID_PARAMETER", `${name} takes an object with its arguments`);
  const given: Arguments = isNamed ? { ...passed } : { [input.required[0]]: passed };
  // A misspelt filter that was dropped would widen a cancel, a misspelt limit an order.
  const unknown = Object.keys(given).find((key) => !Object.hasOwn(input.properties, key));
  if (unknown) throw new ExchangeError("UNKNOWN_FIELD", `${name} has no argument ${unknown}`);
  // Dropping an id or a filter would cancel more orders, unless the other id still names just one.
  const missing = notNull.find((key) => given[key] == null && (key in given || input.required.includes(key)));
  if (missing && ORDER_IDS.every((key) => given[key] == null)) {
    throw new ExchangeError("INVALID_PARAMETER", `${missing} is ${given[missing]}, so nothing was sent`);
  }
  return given;
}
