package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.RequestWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.TransferDecoder;

/** Classifies reject reasons by whether the cluster caches them by request id and whether a retry may succeed. */
public final class RejectMemory {
    private RejectMemory() {}

    /**
     * Whether the cluster caches an outcome returned by a command handler. This is part of the state machine: changing
     * it would produce a different state from the same log.
     *
     * @param reason the reject reason; NONE if the command was executed.
     * @return false for malformed commands and transient rejects.
     */
    public static boolean isRemembered(final RejectReason reason) {
        return reason != RejectReason.MALFORMED
                && reason != RejectReason.RATE_LIMITED
                && reason != RejectReason.ORDER_ENTRY_SUSPENDED
                && reason != RejectReason.OVERLOADED
                && reason != RejectReason.DEPOSIT_NOT_CHECKED
                && reason != RejectReason.EXPIRED_COMMAND
                && !isCapacity(reason);
    }

    /**
     * Whether an outcome is the refusal of a withdrawal or a transfer. From encoding version 14 on, the cluster does
     * not cache it by request id, whatever the reason, so another copy of the command may still be executed. This is
     * part of the state machine, as {@link #isRemembered} is.
     *
     * @param reason the reject reason; NONE if the command was executed.
     */
    public static boolean isRefusedPayment(final int templateId, final RejectReason reason) {
        return reason != RejectReason.NONE
                && (templateId == RequestWithdrawalDecoder.TEMPLATE_ID || templateId == TransferDecoder.TEMPLATE_ID);
    }

    /** Whether the reason is that the exchange has reached a limit of its {@link Capacity}. */
    public static boolean isCapacity(final RejectReason reason) {
        return reason.value() >= RejectReason.ORDER_CAPACITY.value()
                && reason.value() <= RejectReason.WITHDRAWAL_CAPACITY.value();
    }

    /**
     * Whether the response to one copy of a command also applies to every other copy, in flight or already executed.
     * A {@linkplain #isRefusedPayment refused payment} is an exception.
     *
     * @param reason the reject reason; NONE if the command was executed.
     * @return false for uncached rejects, including those issued before the request id is looked up.
     */
    public static boolean holdsForEveryCopy(final RejectReason reason) {
        return isRemembered(reason)
                && reason != RejectReason.VALID_UNTIL_TOO_FAR
                && reason != RejectReason.NOT_AUTHORISED
                && reason != RejectReason.NOT_PROVEN
                && reason != RejectReason.NOT_INITIALISED;
    }

    /**
     * Whether a reject is transient, so that a retry with a later validUntil may succeed within seconds.
     *
     * @param reason the reject reason; NONE if the command was executed.
     * @return false for permanent rejects and for ORDER_ENTRY_SUSPENDED and lack of capacity, which last longer.
     */
    public static boolean isTransient(final RejectReason reason) {
        return switch (reason) {
            case EXPIRED_COMMAND, VALID_UNTIL_TOO_FAR, RATE_LIMITED, OVERLOADED, NOT_INITIALISED -> true;
            default -> false;
        };
    }
}
