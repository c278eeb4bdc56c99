// Carries an operation's options past an overridden request() that passes on only five arguments.
import { AsyncLocalStorage } from "node:async_hooks";
import type { RequestOptions } from "./request.ts";

const current = new AsyncLocalStorage<{ route: string; options: RequestOptions }>();

const routeOf = (method: string, path: string): string => `${method} ${path.split("?")[0]}`;

export function applying<T>(method: string, path: string, options: RequestOptions, send: () => T): T {
  return current.run({ route: routeOf(method, path), options }, send);
}

/** An override may make other requests of its own, and those get no options. */
export function optionsFor(method: string, path: string): RequestOptions {
  const operation = current.getStore();
  return operation?.route === routeOf(method, path) ? operation.options : {};
}
