// Keeps the triggers of the account's trailing stops current.
// No event reports a move, and a ticker skips the peaks between its messages, so the page asks the exchange.

const PAUSE_MS = 1_000;

/** @type {(order: import('./types.js').Order | undefined) => boolean} */
const isTrailing = (order) => order?.type === 'trailing_stop' && Boolean(order.waiting_for_trigger);

/** @param {Pick<import('./types.js').Services, 'api' | 'account'>} services */
export async function followTrailingStops(services) {
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    if (!document.hidden) {
      await refreshTriggers(services);
    }
  }
}

/**
 * Asks for one order at a time, so that many stops cannot delay the trader's own requests.
 *
 * @param {Pick<import('./types.js').Services, 'api' | 'account'>} services
 */
export async function refreshTriggers({ api, account }) {
  for (const { order_id: id } of [...account.orders.values()].filter(isTrailing)) {
    const latest = await api.get(`/api/v1/orders/${id}`).catch(() => undefined);
    // Only the stream changes an order's state. It may have done so while the response was on its way.
    const shown = account.orders.get(id);
    if (isTrailing(latest) && isTrailing(shown) && latest.stop_price !== shown.stop_price) {
      account.orders.set(id, { ...shown, stop_price: latest.stop_price });
      account.changed();
    }
  }
}
