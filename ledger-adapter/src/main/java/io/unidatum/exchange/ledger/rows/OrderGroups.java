package io.unidatum.exchange.ledger.rows;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Groups the orders that a batch both creates and ends. A group's orders have the same account, instrument and status,
 * so the indexes on those columns need an entry only for the first order, its head, whose row lists the other members.
 * Stateless.
 */
final class OrderGroups {
    /** Keeps a head's row small enough for PostgreSQL to store it uncompressed. */
    static final int MAX_MEMBERS = 255;

    private OrderGroups() {}

    private record Key(long accountId, int instrumentId, int status, long day) {}

    /** Makes each order that can join a group a member of its head. The orders must be in id order. */
    static void form(final List<OrderRow> created) {
        final Map<Key, OrderRow> heads = new HashMap<>();
        for (final OrderRow order : created) {
            if (mayBeGrouped(order)) {
                final Key key =
                        new Key(order.accountId, order.accepted.instrumentId(), order.status, day(order.createdAtNs));
                final OrderRow head = heads.get(key);
                if (head != null && fits(head, order)) {
                    head.addMember(order);
                } else {
                    heads.put(key, order);
                }
            }
        }
    }

    /**
     * Archiving keeps an order that was open at the end of a day, and the orders tied to it. They must be found when
     * their neighbours are gone, so they stay alone.
     */
    private static boolean mayBeGrouped(final OrderRow order) {
        return order.isClosed()
                && day(order.createdAtNs) == day(order.updatedAtNs)
                && order.accepted.list().id() == 0
                && order.accepted.linkedOrderId() == 0;
    }

    private static boolean fits(final OrderRow head, final OrderRow order) {
        return head.members.size() < MAX_MEMBERS
                && order.orderId - head.orderId <= Short.MAX_VALUE
                && Math.abs(order.lastSequence - head.lastSequence) <= Short.MAX_VALUE;
    }

    private static long day(final long timeNs) {
        return TimeUnit.NANOSECONDS.toDays(timeNs);
    }
}
