// Serialises arguments, and refuses those that JSON.stringify would turn into null, {} or nothing.
import { ExchangeError } from "./errors.ts";

export function toJson(body: object): string {
  return JSON.stringify(body, function (this: Record<string, unknown>, key, value: unknown) {
    const name = Array.isArray(this) ? `item ${key} of a list` : key;
    // An invalid Date has become null by now, so the original is checked too.
    check(this[key], name);
    check(value, name);
    // It could be a whole amount, or the units that toUnits returns.
    if (typeof value === "bigint") throw invalid(name, "is a bigint: pass fromUnits(units) or String(id)");
    return value;
  });
}

/** The value as a path, query or header has it. */
export function toText(value: unknown, name: string): string {
  check(value, name);
  if (typeof value === "number" && Math.abs(value) > Number.MAX_SAFE_INTEGER) {
    throw invalid(name, "is too large to be exact: pass a string");
  }
  return value instanceof Date ? value.toISOString() : String(value);
}

function check(value: unknown, name: string): void {
  if (typeof value === "number" && !Number.isFinite(value)) throw invalid(name, "is not a finite number");
  if (value instanceof Date && Number.isNaN(value.getTime())) throw invalid(name, "is an invalid Date");
  if (typeof value === "function" || typeof value === "symbol") throw invalid(name, `is a ${typeof value}`);
  if (value instanceof Promise || value instanceof Map || value instanceof Set) {
    throw invalid(name, `is a ${value.constructor.name}`);
  }
}

export const invalid = (name: string, problem: string) => new ExchangeError("INVALID_FIELD", `${name} ${problem}`, 400);
