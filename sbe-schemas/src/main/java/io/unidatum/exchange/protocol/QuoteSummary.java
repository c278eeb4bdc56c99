package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.OrderFlagsEncoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.QuoteResult;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * What became of the levels of an accepted mass quote. The cluster keeps outcomes of one size for retries, so the
 * summary takes the five fields of CommandOutcome that otherwise describe an order, in their order.
 *
 * @param firstOrderId the id of the first new order. The others follow consecutively, and all kept orders are older.
 * @param keptLevels has bit n set if level n kept the quote at its price.
 * @param skippedLevels has bit n set if level n would have traded.
 * @param priorSequence the journal's last event before the command, at which all kept orders were open.
 * @param refusal unless NONE, the reason why the levels that were not skipped were not placed either.
 */
public record QuoteSummary(
        long firstOrderId, long keptLevels, long skippedLevels, long priorSequence, RejectReason refusal) {
    /** The bits of OrderFlags, either of which makes a mass quote report its levels. */
    public static final int FLAGS =
            OrderFlagsEncoder.skipCrossing(OrderFlagsEncoder.reportLevels((short) 0, true), true);

    /** Reads the outcome of an accepted mass quote that had one of the {@link #FLAGS}. */
    public static QuoteSummary of(final CommandOutcomeDecoder outcome) {
        return of(
                outcome.orderId(),
                outcome.filledQuantity(),
                outcome.leavesQuantity(),
                outcome.filledNotional(),
                outcome.fee());
    }

    /** As {@link #of(CommandOutcomeDecoder)}, for a copy of the outcome's fields. */
    public static QuoteSummary of(
            final long orderId,
            final long filledQuantity,
            final long leavesQuantity,
            final long filledNotional,
            final long fee) {
        return new QuoteSummary(orderId, filledQuantity, leavesQuantity, filledNotional, RejectReason.get((int) fee));
    }

    /** Returns the result of a level, counted from 0. */
    public QuoteResult result(final int level) {
        if ((skippedLevels >>> level & 1) != 0) {
            return QuoteResult.SKIPPED;
        }
        if (refusal != RejectReason.NONE) {
            return QuoteResult.REFUSED;
        }
        return (keptLevels >>> level & 1) != 0 ? QuoteResult.KEPT : QuoteResult.PLACED;
    }

    /** Returns the id of the order that a level placed, or 0 if it placed none. */
    public long placedOrderId(final int level) {
        final long earlierPlaced = ~(keptLevels | skippedLevels) & (1L << level) - 1;
        return result(level) == QuoteResult.PLACED ? firstOrderId + Long.bitCount(earlierPlaced) : 0;
    }
}
