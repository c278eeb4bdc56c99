package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.drills.history.RecordedRequest;

/**
 * A request from one client of the load.
 *
 * @param client the client's number.
 * @param key the idempotency key; null for a read.
 * @param target the order being placed or referred to, or null.
 */
record LoadCall(long account, int client, String key, RecordedRequest request, SharedOrders.Known target) {
    boolean isCommand() {
        return !request.kind().isRead();
    }
}
