package io.unidatum.exchange.cli.settlement;

/** The highest ids that are known to have been given; 0 if one is not known. */
public record LastIds(long order, long trade, long withdrawal) {
    /** None is known. */
    public static final LastIds NONE = new LastIds(0, 0, 0);

    public LastIds plus(final long gap) {
        return new LastIds(order + gap, trade + gap, withdrawal + gap);
    }

    /** The higher of each. */
    public LastIds max(final LastIds other) {
        return new LastIds(
                Math.max(order, other.order), Math.max(trade, other.trade), Math.max(withdrawal, other.withdrawal));
    }
}
