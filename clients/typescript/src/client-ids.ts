// Gives orders ids by which they can be looked up when a response is lost.
import { randomUUID } from "node:crypto";

const GENERATED_KEY = /^sdk-[\da-f]{28}$/;

type Body = { op?: string; client_order_id?: string; orders?: Body[] };

/** Node.js draws the randomness of UUIDs in bulk, so they cost far less than randomBytes. These digits are all random. */
export function newKey(): string {
  const id = randomUUID();
  return `sdk-${id.slice(0, 8)}${id.slice(9, 13)}${id.slice(24)}${randomUUID().slice(0, 4)}`;
}

/** Derives the ids from the idempotency key, so that a call repeated with an error's key is the same request. */
export function withClientIds(body: Body, key: string): Body {
  // A caller's own key may be used again while its first order is open, and the id would then be a duplicate.
  if (!GENERATED_KEY.test(key)) return body;
  const named = (order: Body, index: number) =>
    /^(new|oco)$/i.test(order?.op ?? "new") ? { ...order, client_order_id: order?.client_order_id ?? `${key}-${index}` } : order;
  return Array.isArray(body.orders) ? { ...body, orders: body.orders.map(named) } : named(body, 0);
}

export function clientIdsOf(body: Body): (string | undefined)[] {
  const ids = (Array.isArray(body.orders) ? body.orders : [body]).map((order) => order?.client_order_id);
  return ids.some(Boolean) ? ids : [];
}
