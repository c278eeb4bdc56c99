package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.core.orders.OrderEntry;
import io.unidatum.exchange.gateway.core.orders.RequestTime;
import io.unidatum.exchange.gateway.protocol.fix.message.Tags;
import io.unidatum.exchange.gateway.protocol.fix.session.FixClient;
import java.time.ZoneOffset;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.field.OrigSendingTime;
import quickfix.field.SendingTime;

/**
 * Derives the times of a session's requests from their headers. PossResend marks a new attempt, which has its own time.
 * PossDupFlag marks a copy of the first attempt, which keeps that one's. Messages are stamped on the connection's event
 * loop; the other methods are thread safe.
 */
final class RequestTimes {
    /** A client needs time to notice a lost connection and log on again, so a copy may start its window this late. */
    private static final long MAX_RESEND_DELAY_MS =
            OrderEntry.DEDUPLICATION_WINDOW.toMillis() - RequestTime.DEFAULT_WINDOW_MS;

    /** The time allowed for an order to reach the book. The cancel behind it must not take it for a newer order. */
    private static final long TRANSIT_MS = 1_000;

    private final FixClient client;
    private volatile SentOrder lastOrder = new SentOrder(Long.MAX_VALUE, 0);

    /** A request's time as the client first stated it, and as the gateway has corrected it. */
    record Stamp(long statedMs, RequestTime time) {}

    private record SentOrder(long statedMs, long sentMs) {}

    RequestTimes(final FixClient client) {
        this.client = client;
    }

    /** Stamps a new order, a list or a replace. */
    Stamp ofOrder(final Message message) throws FieldNotFound {
        final long statedMs = firstSentMs(message);
        final long windowMs = recvWindowMs(message);
        if (windowMs > 0) {
            return new Stamp(statedMs, RequestTime.ofClient(client.toLocalMs(statedMs), windowMs));
        }
        final long startMs = Math.min(timeMs(message, SendingTime.FIELD), statedMs + MAX_RESEND_DELAY_MS);
        return new Stamp(statedMs, RequestTime.ofClient(client.toLocalMs(startMs)));
    }

    /** Stamps a cancel or mass cancel. It has no deadline, so RecvWindow does not apply. */
    Stamp ofCancel(final Message message) throws FieldNotFound {
        final long statedMs = firstSentMs(message);
        // The order before a copy may have been sent over the previous connection.
        final long transitMs = isCopy(message) ? TRANSIT_MS : 0;
        return new Stamp(statedMs, RequestTime.ofClient(client.toLocalMs(statedMs) + transitMs));
    }

    /** Call when an order is passed on to the cluster. */
    void onSending(final Stamp order) {
        final long nowMs = System.currentTimeMillis();
        if (!order.time().isLate(nowMs)) {
            lastOrder = new SentOrder(order.statedMs(), nowMs);
        }
    }

    /**
     * Returns the time of a cancel whose turn has come. A late cancel spares the orders that were placed after its
     * time, but it must end those that the client sent before it, even if they were delayed too.
     */
    RequestTime inTurn(final Stamp cancel) {
        final SentOrder order = lastOrder;
        if (order.statedMs() > cancel.statedMs()) {
            return cancel.time();
        }
        final long epochMs = Math.max(cancel.time().epochMs(), order.sentMs() + TRANSIT_MS);
        return RequestTime.ofClient(Math.min(epochMs, System.currentTimeMillis()));
    }

    private static boolean isCopy(final Message message) {
        return Repetition.of(message) == Repetition.POSSIBLE_DUPLICATE;
    }

    private static long firstSentMs(final Message message) throws FieldNotFound {
        return timeMs(message, isCopy(message) ? OrigSendingTime.FIELD : SendingTime.FIELD);
    }

    private static long timeMs(final Message message, final int field) throws FieldNotFound {
        return message.getHeader()
                .getUtcTimeStamp(field)
                .toInstant(ZoneOffset.UTC)
                .toEpochMilli();
    }

    /** Returns 0 if the message names no usable window. */
    private static long recvWindowMs(final Message message) {
        return message.getHeader()
                .getOptionalString(Tags.RECV_WINDOW)
                .filter(text -> text.matches("[0-9]{1,9}(\\.[0-9]*)?"))
                .map(text -> (long) Double.parseDouble(text))
                .orElse(0L);
    }
}
