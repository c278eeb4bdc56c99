package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.core.orders.ConnectionOrder;
import io.unidatum.exchange.gateway.core.orders.OrderEntry;
import io.unidatum.exchange.gateway.core.orders.RequestTime;
import io.unidatum.exchange.gateway.protocol.fix.message.Tags;
import io.unidatum.exchange.gateway.protocol.fix.session.FixClient;
import java.time.ZoneOffset;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.field.OrigSendingTime;
import quickfix.field.SendingTime;

/**
 * Derives the times of a session's requests from their headers. PossResend marks a new attempt, which has its own time.
 * PossDupFlag marks a copy, which keeps the time of the first attempt. Confined to the connection's event loop. Call it
 * in the order of the messages.
 */
final class RequestTimes {
    /** A client needs time to notice a lost connection and log on again, so a copy may start its window this late. */
    private static final long MAX_RESEND_DELAY_MS =
            OrderEntry.DEDUPLICATION_WINDOW.toMillis() - RequestTime.DEFAULT_WINDOW_MS;

    private static final Predicate<String> IS_WINDOW =
            Pattern.compile("[0-9]{1,9}(\\.[0-9]*)?").asMatchPredicate();

    private final FixClient client;
    private final ConnectionOrder order = new ConnectionOrder(LongUnaryOperator.identity());

    RequestTimes(final FixClient client) {
        this.client = client;
    }

    /** Returns the time of a new order, a list or a replace. */
    RequestTime ofOrder(final Message message) throws FieldNotFound {
        final long statedMs = firstSentMs(message);
        final long windowMs = recvWindowMs(message);
        if (windowMs > 0) {
            return next(statedMs, windowMs);
        }
        final long startMs = Math.min(timeMs(message, SendingTime.FIELD), statedMs + MAX_RESEND_DELAY_MS);
        return next(startMs, RequestTime.DEFAULT_WINDOW_MS);
    }

    /** Returns the time of a cancel or mass cancel. It does not expire, so RecvWindow does not apply. */
    RequestTime ofCancel(final Message message) throws FieldNotFound {
        return next(firstSentMs(message), RequestTime.DEFAULT_WINDOW_MS);
    }

    private RequestTime next(final long clientMs, final long windowMs) {
        return order.onRequest(client.caller().account(), RequestTime.ofClient(client.toLocalMs(clientMs), windowMs));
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
                .filter(IS_WINDOW)
                .map(text -> (long) Double.parseDouble(text))
                .orElse(0L);
    }
}
