package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.protocol.RiskReduction;
import io.unidatum.exchange.protocol.ValidUntil;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.KillSwitchDecoder;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Turns the time of a request into the validUntil of its commands. Cluster time may differ from real time by hours, so
 * only the request's age is carried over. Thread safe.
 */
public final class CommandDeadlines {
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int BLOCK_LENGTH = MessageHeaderDecoder.blockLengthEncodingOffset();
    private static final int VALID_UNTIL = BLOCK + CommandHeaderDecoder.validUntilEncodingOffset();

    /** The cluster refuses a deadline more than 30 s ahead, and this gateway only estimates its time. */
    private static final long MAX_LIFE_MS = 28_000;

    /** If cluster time differs from real time by more than this, it runs slow or fast until they agree. */
    private static final long IN_STEP_MS = 2_000;

    /** Cluster time approaches real time by running fast or slow, by at most one part in this many. */
    private static final long SLEW_DIVISOR = 16;

    /** The comparison with a request's time allows for this much difference between the exchange's clocks. */
    private static final long TOLERATED_GAIN_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final LongSupplier clusterTimeNs;
    private final LongSupplier clusterAheadMs;
    private final LongSupplier lastJumpNs;

    CommandDeadlines(
            final LongSupplier clusterTimeNs, final LongSupplier clusterAheadMs, final LongSupplier lastJumpNs) {
        this.clusterTimeNs = clusterTimeNs;
        this.clusterAheadMs = clusterAheadMs;
        this.lastJumpNs = lastJumpNs;
    }

    /** Returns the validUntil of a command that must not be executed after its deadline. */
    long ofOrder(final RequestTime time) {
        return window(time, System.currentTimeMillis());
    }

    /** As {@link #ofOrder(RequestTime)}, but returns a validUntil that was fixed before if its deadline is earlier. */
    long ofOrder(final RequestTime time, final long fixed) {
        final long validUntil = ofOrder(time);
        return ValidUntil.deadlineNs(fixed) < ValidUntil.deadlineNs(validUntil) ? fixed : validUntil;
    }

    /** Returns the validUntil of a command that is executed however late it is. */
    long ofCancel(final RequestTime time) {
        return cancelWindow(time.ofCancels());
    }

    /** Whether a cancel must leave an order open that was accepted at the given cluster time. */
    boolean spares(final RequestTime time, final long acceptedNs) {
        return acceptedNs > ValidUntil.cutoffNs(ofCancel(time));
    }

    private long window(final RequestTime time, final long nowMs) {
        final long madeMs = Math.min(time.epochMs(), nowMs + MAX_LIFE_MS - time.windowMs());
        return ValidUntil.window(madeMs + clusterAheadMs.getAsLong(), time.windowMs(), time.isFromClient());
    }

    private long cancelWindow(final RequestTime time) {
        final long nowMs = System.currentTimeMillis();
        return time.isLate(nowMs) || clusterAheadMs.getAsLong() < -IN_STEP_MS
                ? ValidUntil.window(cancelTimeMs(time, nowMs), time.windowMs(), time.isFromClient())
                : window(time, nowMs);
    }

    /**
     * Converts a recent cluster time to real time, in ns. In doubt the result is too late, because a result that is too
     * early would make the copy of a request look newer than its original.
     */
    long realTimeNs(final long timeNs) {
        final long aheadMs = clusterAheadMs.getAsLong();
        // For a time before a jump of cluster time, the jump is the only known upper bound.
        final long latestNs = Math.max(timeNs, lastJumpNs.getAsLong());
        if (aheadMs > IN_STEP_MS) {
            return latestNs - TimeUnit.MILLISECONDS.toNanos(aheadMs);
        }
        final long behindNs = TimeUnit.MILLISECONDS.toNanos(Math.max(0, -aheadMs));
        // Cluster time may have been further behind then, even if it has caught up by now.
        final long gainedNs = (clusterTimeNs.getAsLong() - latestNs) / SLEW_DIVISOR;
        return latestNs + behindNs + Math.max(0, gainedNs - TOLERATED_GAIN_NS);
    }

    /**
     * Keeps a cancel from the binary port from counting as older than the connection's earlier commands, as
     * {@link ConnectionOrder} does for requests. Does not allocate.
     *
     * @param latestNs the result for the connection's previous command, or 0.
     */
    public long keepInOrder(final MutableDirectBuffer command, final int offset, final long latestNs) {
        final long validUntil = validUntil(command, offset);
        if (validUntil < latestNs && maySpare(command, offset)) {
            validUntil(command, offset, latestNs);
        }
        return Math.max(latestNs, Math.min(validUntil, clusterTimeNs.getAsLong()));
    }

    /**
     * Whether a cancel may spare newer orders. A kill switch never does. A cancel by order id need not, because order
     * ids are never reused.
     */
    private static boolean maySpare(final DirectBuffer command, final int offset) {
        return isCancelOrder(command, offset)
                ? orderId(command, offset) == 0
                : RiskReduction.isCancel(command, offset)
                        && templateId(command, offset) != KillSwitchDecoder.TEMPLATE_ID;
    }

    /** A truncated cancel is left for the cluster to reject. */
    private static boolean isCancelOrder(final DirectBuffer command, final int offset) {
        return templateId(command, offset) == CancelOrderDecoder.TEMPLATE_ID
                && command.getShort(offset + BLOCK_LENGTH, ByteOrder.LITTLE_ENDIAN) >= CancelOrderDecoder.BLOCK_LENGTH;
    }

    private static int templateId(final DirectBuffer command, final int offset) {
        return command.getShort(offset + MessageHeaderDecoder.templateIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
    }

    private static long orderId(final DirectBuffer cancel, final int offset) {
        return cancel.getLong(offset + BLOCK + CancelOrderDecoder.orderIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
    }

    private static long validUntil(final DirectBuffer command, final int offset) {
        return command.getLong(offset + VALID_UNTIL, ByteOrder.LITTLE_ENDIAN);
    }

    private static void validUntil(final MutableDirectBuffer command, final int offset, final long value) {
        command.putLong(offset + VALID_UNTIL, value, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the cluster time of a cancel. In doubt it chooses the later time, so that more orders are cancelled. */
    private long cancelTimeMs(final RequestTime time, final long nowMs) {
        final long aheadMs = clusterAheadMs.getAsLong();
        if (aheadMs < 0) {
            // The lag may have arisen since the request was made, as it does when all machines are paused.
            return Math.min(time.epochMs(), nowMs + aheadMs);
        }
        final long slowingMs = aheadMs > IN_STEP_MS ? (nowMs - time.epochMs()) / SLEW_DIVISOR : 0;
        return time.epochMs() + aheadMs + slowingMs;
    }
}
