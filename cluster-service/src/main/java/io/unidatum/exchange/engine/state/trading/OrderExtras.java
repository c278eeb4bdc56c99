package io.unidatum.exchange.engine.state.trading;

import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.RecordTable;

/**
 * The side record of an order that has traded, belongs to a connection, counts against a limit or has special terms.
 * Its fields are addressed by the order, and are zero for an order that has no such record.
 *
 * <pre>
 * word  bits 0 to 31                   bits 32 to 63
 *      +------------------------------+------------------------------+
 *   0  | filled lots                                                 |
 *   1  | notional filled as the maker                                |
 *   2  | notional filled as the taker                                |
 *   3  | fee                                                         |
 *   4  | fee credit                                                  |
 *   5  | connection id                                               |
 *   6  | counted lots                                                |
 *   7  | spending limit               | special terms                |
 *      +------------------------------+------------------------------+
 * </pre>
 */
public final class OrderExtras extends RecordTable {
    private static final int FILLED_LOTS = 0;
    private static final int MAKER_NOTIONAL = 1;
    private static final int TAKER_NOTIONAL = 2;
    private static final int FEE = 3;
    private static final int FEE_CREDIT = 4;
    private static final int CONNECTION_ID = 5;
    private static final int COUNTED_LOTS = 6;
    private static final int REFERENCES = 7;
    private static final int WORDS = 8;

    private final OrderRecords orders;

    OrderExtras(final OrderRecords orders) {
        super(WORDS);
        this.orders = orders;
    }

    public long filledLots(final int order) {
        return read(order, FILLED_LOTS);
    }

    public void filledLots(final int order, final long value) {
        write(order, FILLED_LOTS, value);
    }

    public long makerNotional(final int order) {
        return read(order, MAKER_NOTIONAL);
    }

    public long takerNotional(final int order) {
        return read(order, TAKER_NOTIONAL);
    }

    public long filledNotional(final int order) {
        return Money.addSaturating(makerNotional(order), takerNotional(order));
    }

    /** Adds a fill, and returns the fee that it costs at the order's rates. */
    public long addFill(final int order, final long lots, final long notional, final boolean asMaker) {
        final int record = obtain(order);
        final int role = asMaker ? MAKER_NOTIONAL : TAKER_NOTIONAL;
        set(record, FILLED_LOTS, get(record, FILLED_LOTS) + lots);
        set(record, role, Money.addSaturating(get(record, role), notional));
        final long before = get(record, FEE);
        set(record, FEE, feeWith(order, record, 0, 0));
        return get(record, FEE) - before;
    }

    /** Credits and returns the maker's rebate for a fill, capped at the taker's fee. */
    public long addRebate(final int order, final long notional, final long takerFee) {
        final long earned = Math.min(Money.share(notional, -orders.makerRate(order)), takerFee);
        final long credit = read(order, FEE_CREDIT);
        write(order, FEE_CREDIT, credit < 0 ? credit + earned : Money.addSaturating(credit, earned));
        return earned;
    }

    /** Sets the totals of all fills so far. The order must already have its rates. */
    public void restoreFills(final int order, final long lots, final long made, final long taken, final long paid) {
        write(order, FILLED_LOTS, lots);
        write(order, MAKER_NOTIONAL, made);
        write(order, TAKER_NOTIONAL, taken);
        recomputeFee(order, paid);
    }

    /** Sets the rates for future fills without changing the net fee paid so far. Setting the old rates undoes it. */
    public void changeRates(final int order, final int makerRate, final int takerRate) {
        orders.rates(order, makerRate, takerRate);
        if (orders.hasExtras(order)) {
            recomputeFee(order, netFee(order));
        }
    }

    /** The fee on all fills at the current rates, without rebates. */
    public long fee(final int order) {
        return read(order, FEE);
    }

    /** Returns the {@link #fee} as it would be with an additional notional at the given rate. */
    public long feeWith(final int order, final long more, final int rate) {
        final int record = orders.extrasRecord(order);
        return record == NONE ? Money.fee(more, rate) : feeWith(order, record, more, rate);
    }

    /**
     * The fees paid so far. The credit that is deducted consists of the rebates, and of an adjustment for fills that
     * were charged at earlier rates, which is negative if those were higher.
     */
    public long netFee(final int order) {
        return fee(order) - read(order, FEE_CREDIT);
    }

    /** The logical connection whose end cancels the order; 0 if there is none. */
    public long connectionId(final int order) {
        return read(order, CONNECTION_ID);
    }

    public void connectionId(final int order, final long value) {
        write(order, CONNECTION_ID, value);
    }

    /** The order's contribution to the open quantity of its {@link AccountPosition}. */
    public long countedLots(final int order) {
        return read(order, COUNTED_LOTS);
    }

    void countedLots(final int order, final long value) {
        write(order, COUNTED_LOTS, value);
    }

    /** The number, in the {@code SpendingLimitRegistry}, of the limit that the order is charged to; 0 for none. */
    public int spendingLimitNumber(final int order) {
        return (int) read(order, REFERENCES);
    }

    public void spendingLimitNumber(final int order, final int value) {
        write(order, REFERENCES, withLow(read(order, REFERENCES), value));
    }

    int termsRecord(final int order) {
        return (int) (read(order, REFERENCES) >>> Integer.SIZE);
    }

    void termsRecord(final int order, final int value) {
        write(order, REFERENCES, withHigh(read(order, REFERENCES), value));
    }

    void release(final int order) {
        if (termsRecord(order) != NONE) {
            orders.terms.release(order);
        }
        free(orders.extrasRecord(order));
    }

    private long feeWith(final int order, final int record, final long more, final int rate) {
        return Money.fee(
                get(record, MAKER_NOTIONAL),
                Math.max(orders.makerRate(order), 0),
                get(record, TAKER_NOTIONAL),
                orders.takerRate(order),
                more,
                rate);
    }

    private void recomputeFee(final int order, final long paid) {
        final long fee = feeWith(order, 0, 0);
        write(order, FEE, fee);
        write(order, FEE_CREDIT, fee - paid);
    }

    private long read(final int order, final int word) {
        final int record = orders.extrasRecord(order);
        return record == NONE ? 0 : get(record, word);
    }

    private void write(final int order, final int word, final long value) {
        if (value != 0 || orders.hasExtras(order)) {
            set(obtain(order), word, value);
        }
    }

    private int obtain(final int order) {
        if (!orders.hasExtras(order)) {
            orders.extrasRecord(order, allocateCleared(WORDS));
        }
        return orders.extrasRecord(order);
    }
}
