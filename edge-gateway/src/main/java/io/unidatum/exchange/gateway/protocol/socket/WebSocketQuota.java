package io.unidatum.exchange.gateway.protocol.socket;

import io.micrometer.core.instrument.Counter;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.auth.KeyCheck;
import io.unidatum.exchange.gateway.settings.ConnectionLimits;
import io.unidatum.exchange.runtime.Metrics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import org.agrona.collections.Long2LongCounterMap;

/** Limits the WebSockets of each account and firm, and all subscriptions, across the protocols. Thread safe. */
public final class WebSocketQuota {
    /**
     * Every socket is guaranteed this many subscriptions, so that a few large subscribers cannot shut out the trading
     * page.
     */
    private static final int FREE_SUBSCRIPTIONS = 8;

    private final ConnectionLimits limits;
    private final LongUnaryOperator firmOf;
    private final Counter refused;
    private final Long2LongCounterMap byAccount = new Long2LongCounterMap(0);
    private final Long2LongCounterMap byFirm = new Long2LongCounterMap(0);
    private volatile int subscriptions;

    WebSocketQuota(final ConnectionLimits limits, final LongUnaryOperator firmOf, final Metrics metrics) {
        this.limits = limits;
        this.firmOf = firmOf;
        refused = SocketQuota.refusals(metrics, "websocket", "account");
        metrics.gauge(
                "exchange_gateway_subscriptions",
                "WebSocket subscriptions that count towards the limit",
                () -> subscriptions);
        metrics.gauge(
                "exchange_gateway_subscriptions_limit",
                "Limit of WebSocket subscriptions",
                () -> limits.maxSubscriptions);
    }

    Share open() {
        return new Share();
    }

    /** One socket's share of the quota. */
    public final class Share {
        private final Map<Long, Long> firmsByAccount = new HashMap<>(2);
        private int counted;
        private boolean isClosed;

        /**
         * Counts this socket towards an account's limit.
         *
         * @throws ApiException if the account or its firm has too many sockets.
         */
        public void addAccount(final long account) {
            final long firm = firmOf.applyAsLong(account);
            final int perAccount = limits.maxWebSocketsPerAccount;
            final long perFirm = KeyCheck.FIRM_SESSIONS_FACTOR * perAccount;
            synchronized (WebSocketQuota.this) {
                if (isClosed || firmsByAccount.containsKey(account)) {
                    return;
                }
                final boolean isNewFirm = !firmsByAccount.containsValue(firm);
                if (byAccount.get(account) >= perAccount || isNewFirm && byFirm.get(firm) >= perFirm) {
                    refused.increment();
                    throw new ApiException(
                            429,
                            "TOO_MANY_SOCKETS",
                            "an account may have " + perAccount + " WebSockets, and a firm " + perFirm
                                    + ": close some");
                }
                firmsByAccount.put(account, firm);
                byAccount.incrementAndGet(account);
                if (isNewFirm) {
                    byFirm.incrementAndGet(firm);
                }
            }
        }

        /** Stops counting this socket towards an account's limit. */
        public void removeAccount(final long account) {
            synchronized (WebSocketQuota.this) {
                final Long firm = firmsByAccount.remove(account);
                if (firm != null) {
                    byAccount.decrementAndGet(account);
                    if (!firmsByAccount.containsValue(firm)) {
                        byFirm.decrementAndGet(firm);
                    }
                }
            }
        }

        /** Sets the socket's number of subscriptions. Returns false, and changes nothing, if there is no room. */
        public boolean setSubscriptions(final int count) {
            synchronized (WebSocketQuota.this) {
                final int added = (isClosed ? 0 : Math.max(0, count - FREE_SUBSCRIPTIONS)) - counted;
                if (subscriptions + added > limits.maxSubscriptions) {
                    return false;
                }
                subscriptions += added;
                counted += added;
                return true;
            }
        }

        void close() {
            synchronized (WebSocketQuota.this) {
                isClosed = true;
                setSubscriptions(0);
                List.copyOf(firmsByAccount.keySet()).forEach(this::removeAccount);
            }
        }
    }
}
