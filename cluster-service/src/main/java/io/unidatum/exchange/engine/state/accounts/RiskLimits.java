package io.unidatum.exchange.engine.state.accounts;

/**
 * An account's default or per-instrument risk limits. A value of 0 means no limit.
 *
 * @param maxOrderQuantity the maximum quantity of one order, in base units.
 * @param maxOrderNotional the maximum notional of one order at its price, in quote units.
 * @param maxPosition the maximum long or short position, in base units.
 */
public record RiskLimits(long maxOrderQuantity, long maxOrderNotional, long maxPosition) {
    /** Creates the limits, or returns null if all are 0 (unlimited). */
    public static RiskLimits of(final long maxOrderQuantity, final long maxOrderNotional, final long maxPosition) {
        return (maxOrderQuantity | maxOrderNotional | maxPosition) == 0
                ? null
                : new RiskLimits(maxOrderQuantity, maxOrderNotional, maxPosition);
    }
}
