package io.unidatum.exchange.client.view;

import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Finds orders by account and client order id. Orders with the same hash form a chain, newest first. Customers choose
 * the ids, so the hash has a random seed that keeps them from provoking collisions.
 */
final class ClientIdIndex {
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final long seed = ThreadLocalRandom.current().nextLong();
    private final ShardedMap<OrderView> chains = new ShardedMap<>();

    /** Returns the account's orders with this client order id, newest first. */
    Stream<OrderView> find(final long account, final String clientOrderId) {
        return Stream.iterate(
                        chains.get(hash(account, clientOrderId)), Objects::nonNull, order -> order.nextWithSameHash)
                .filter(order ->
                        order.account() == account && order.clientOrderId().equals(clientOrderId));
    }

    void add(final OrderView order) {
        if (!order.clientOrderId().isEmpty()) {
            order.nextWithSameHash = chains.put(hash(order.account(), order.clientOrderId()), order);
        }
    }

    void remove(final OrderView order) {
        if (order.clientOrderId().isEmpty()) {
            return;
        }
        final long hash = hash(order.account(), order.clientOrderId());
        OrderView newer = chains.get(hash);
        if (newer != order) {
            while (newer.nextWithSameHash != order) {
                newer = newer.nextWithSameHash;
            }
            newer.nextWithSameHash = order.nextWithSameHash;
        } else if (order.nextWithSameHash == null) {
            chains.remove(hash);
        } else {
            chains.put(hash, order.nextWithSameHash);
        }
        order.nextWithSameHash = null;
    }

    void clear() {
        chains.clear();
    }

    private long hash(final long account, final String clientOrderId) {
        long hash = mix(seed ^ account);
        for (int i = 0; i < clientOrderId.length(); i++) {
            hash = mix(hash ^ clientOrderId.charAt(i));
        }
        return hash;
    }

    private static long mix(final long value) {
        final long product = value * MULTIPLIER;
        return product ^ (product >>> Integer.SIZE);
    }
}
