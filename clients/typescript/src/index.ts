export { Client, type ResumeOptions } from "./client.ts";
export type { Connection, ConnectionOptions } from "./connection.ts";
export { fromUnits, toUnits } from "./decimals.ts";
export { ExchangeError } from "./errors.ts";
export type * as api from "./generated/schemas.ts";
export type { CallOptions } from "./request.ts";
export type { Options } from "./session.ts";
export type { Stream } from "./stream.ts";
export type { StreamOptions } from "./subscription.ts";
