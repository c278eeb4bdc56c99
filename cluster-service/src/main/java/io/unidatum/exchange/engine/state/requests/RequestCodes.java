package io.unidatum.exchange.engine.state.requests;

import io.unidatum.exchange.protocol.ShortOutcome;

/**
 * Packs an outcome's template id, reject reason, order status and cancel reason into one word. That is the first word
 * of a {@link ShortOutcome} without flags.
 */
public final class RequestCodes {
    private static final int STATUS_SHIFT = ShortOutcome.ORDER_STATUS_OFFSET * Byte.SIZE;
    private static final int CANCEL_SHIFT = ShortOutcome.CANCEL_REASON_OFFSET * Byte.SIZE;
    private static final int TEMPLATE_SHIFT = ShortOutcome.TEMPLATE_ID_OFFSET * Byte.SIZE;
    private static final int REASON_SHIFT = ShortOutcome.REJECT_REASON_OFFSET * Byte.SIZE;

    private RequestCodes() {}

    public static long pack(final int templateId, final Outcome outcome) {
        return (long) templateId << TEMPLATE_SHIFT
                | (long) outcome.rejectReason() << REASON_SHIFT
                | (long) outcome.orderStatus() << STATUS_SHIFT
                | (long) outcome.cancelReason() << CANCEL_SHIFT;
    }

    public static int templateId(final long codes) {
        return (int) (codes >>> TEMPLATE_SHIFT) & 0xffff;
    }

    public static int rejectReason(final long codes) {
        return (int) (codes >>> REASON_SHIFT) & 0xffff;
    }

    public static short orderStatus(final long codes) {
        return (short) ((codes >>> STATUS_SHIFT) & 0xff);
    }

    public static short cancelReason(final long codes) {
        return (short) ((codes >>> CANCEL_SHIFT) & 0xff);
    }
}
