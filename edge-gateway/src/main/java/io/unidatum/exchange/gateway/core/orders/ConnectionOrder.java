package io.unidatum.exchange.gateway.core.orders;

import java.util.function.LongUnaryOperator;
import org.agrona.collections.Long2LongHashMap;

/**
 * Keeps the cancels of one connection from counting as older than the requests before them, whatever the client's clock
 * does. Firms are kept apart, or anyone could make a captured cancel count as new. Thread safe.
 */
public final class ConnectionOrder {
    /** Only a proxy's connection serves more firms. It then forgets them, and their cancels go by their own time. */
    private static final int MAX_FIRMS = 256;

    private final Long2LongHashMap latestMsByFirm = new Long2LongHashMap(0);
    private final LongUnaryOperator firmOf;

    /** {@code firmOf} maps an account to its master. */
    public ConnectionOrder(final LongUnaryOperator firmOf) {
        this.firmOf = firmOf;
    }

    /** Records the connection's next authenticated request, and returns the time for its commands. */
    public synchronized RequestTime onRequest(final long account, final RequestTime time) {
        final long firm = firmOf.applyAsLong(account);
        final long latestMs = latestMsByFirm.get(firm);
        if (latestMs == 0 && latestMsByFirm.size() == MAX_FIRMS) {
            latestMsByFirm.clear();
        }
        // A time in the future does not prolong an order's life, so it need not be carried over.
        final long ownMs = Math.min(time.epochMs(), System.currentTimeMillis());
        if (ownMs > latestMs) {
            latestMsByFirm.put(firm, ownMs);
        }
        return new RequestTime(
                time.epochMs(), time.windowMs(), time.isFromClient(), Math.max(time.epochMs(), latestMs));
    }
}
