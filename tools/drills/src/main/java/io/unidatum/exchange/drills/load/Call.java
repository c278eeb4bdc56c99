package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.drills.history.Request;

/**
 * A request from one client of the load.
 *
 * @param client the client's number.
 * @param key the idempotency key; null for a read.
 * @param target the order being placed or referred to, or null.
 */
record Call(long account, int client, String key, Request request, AccountOrders.Known target) {
    boolean isCommand() {
        return !request.kind().isRead();
    }
}
