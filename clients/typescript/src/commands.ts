// What the command line and the MCP server share: which operations they offer, and to whom.
import { createRequire } from "node:module";
import type { Operation, Permission } from "./caller.ts";
import { operations } from "./generated/operations.ts";

export const { version } = createRequire(import.meta.url)("../../package.json") as { version: string };

/** Each includes those before it. */
export const PERMISSIONS: readonly Permission[] = ["read", "trade", "withdraw"];

/** Secrets belong neither in a shell's history nor in a model's context. */
export const offered = Object.values(operations).filter((operation) => !operation.confidential);

export const permits = (allowed: Permission, operation: Operation): boolean =>
  PERMISSIONS.indexOf(operation.needs) <= PERMISSIONS.indexOf(allowed);

/** placeOrder is place-order on the command line, and place_order as a tool. */
export const spelt = (name: string, separator: string): string =>
  name.replace(/([a-z0-9])([A-Z])/g, "$1_$2").replaceAll("_", separator).toLowerCase();

export const asText = (result: unknown, indent = 0): string =>
  typeof result === "string" ? result : JSON.stringify(result, null, indent);
