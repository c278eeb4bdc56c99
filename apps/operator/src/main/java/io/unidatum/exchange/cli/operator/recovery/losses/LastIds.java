package io.unidatum.exchange.cli.operator.recovery.losses;

/** The highest order, trade and withdrawal ids known to have been assigned; 0 means unknown. */
public record LastIds(long order, long trade, long withdrawal) {
    /** The value used when no ids are known. */
    public static final LastIds NONE = new LastIds(0, 0, 0);

    public LastIds plus(final long gap) {
        return new LastIds(order + gap, trade + gap, withdrawal + gap);
    }

    /** Returns the component-wise maximum. */
    public LastIds max(final LastIds other) {
        return new LastIds(
                Math.max(order, other.order), Math.max(trade, other.trade), Math.max(withdrawal, other.withdrawal));
    }
}
