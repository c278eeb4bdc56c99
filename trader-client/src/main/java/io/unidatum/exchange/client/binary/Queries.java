package io.unidatum.exchange.client.binary;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Tracks the queries that await their results, and keeps the subscription to reference data. A query has no effect, so
 * it is simply sent again after each logon. Guarded by the client's lock.
 */
final class Queries {
    /** A gateway takes eight at a time, one of which is kept for the subscription. */
    static final int MAX_IN_FLIGHT = 7;

    private static final long SUBSCRIBE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final Map<InFlightCommand.Key, Query> queries = new LinkedHashMap<>();
    private final Consumer<byte[]> wire;
    private final boolean isSubscriber;

    private boolean isLoggedOn;
    private boolean needsSubscription;
    private long nextSubscriptionNs;
    private InFlightCommand.Key subscription;

    /** A framed query. */
    record Query(InFlightCommand.Key key, byte[] frame, long deadlineNs, BinaryQueryListener listener) {}

    Queries(final Consumer<byte[]> wire, final boolean isSubscriber) {
        this.wire = wire;
        this.isSubscriber = isSubscriber;
    }

    /** Returns false if too many queries are in flight. */
    boolean submit(final Query query) {
        if (queries.size() == MAX_IN_FLIGHT) {
            return false;
        }
        queries.put(query.key(), query);
        if (isLoggedOn) {
            wire.accept(query.frame());
        }
        return true;
    }

    void onLoggedOn(final long nowNs) {
        isLoggedOn = true;
        needsSubscription = isSubscriber;
        nextSubscriptionNs = nowNs;
        subscribeIfDue(nowNs);
        queries.values().forEach(query -> wire.accept(query.frame()));
    }

    void onDisconnected() {
        isLoggedOn = false;
    }

    /** Removes a query whose result begins, and returns its listener; null for the subscription or an expired query. */
    BinaryQueryListener onResult(final InFlightCommand.Key key) {
        final Query query = queries.remove(key);
        return query == null ? null : query.listener();
    }

    /** Works like {@link #onResult} for a reject. A refused subscription is repeated. */
    BinaryQueryListener onReject(final InFlightCommand.Key key, final long nowNs) {
        if (key.equals(subscription)) {
            needsSubscription = true;
            nextSubscriptionNs = nowNs + SUBSCRIBE_INTERVAL_NS;
        }
        return onResult(key);
    }

    /** Removes the queries that have timed out, and returns their listeners. */
    List<BinaryQueryListener> onTick(final long nowNs) {
        subscribeIfDue(nowNs);
        return queries.isEmpty() ? List.of() : removeIf(query -> query.deadlineNs() - nowNs <= 0);
    }

    List<BinaryQueryListener> removeAll() {
        return removeIf(query -> true);
    }

    private List<BinaryQueryListener> removeIf(final Predicate<Query> condition) {
        final List<Query> removed = queries.values().stream().filter(condition).toList();
        removed.forEach(query -> queries.remove(query.key()));
        return removed.stream().map(Query::listener).toList();
    }

    private void subscribeIfDue(final long nowNs) {
        if (isLoggedOn && needsSubscription && nowNs - nextSubscriptionNs >= 0) {
            needsSubscription = false;
            subscription = InFlightCommand.Key.random();
            wire.accept(SessionFrames.referenceDataQuery(subscription, true));
        }
    }
}
