package io.unidatum.exchange.engine.state.trading;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.base.RecordTable;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.OrderPlace;

/**
 * The side record of an order that has a trigger, an expiry time, a display quantity, a quote amount, another leg or a
 * list. Its fields are addressed by the order, and are zero for an order that has no such record.
 *
 * <pre>
 * word  bits 0 to 31                   bits 32 to 63
 *      +------------------------------+------------------------------+
 *   0  | stop price                                                  |
 *   1  | expiry time                                                 |
 *   2  | quote amount                                                |
 *   3  | display quantity                                            |
 *   4  | visible quantity                                            |
 *   5  | trailing offset                                             |
 *   6  | trailing peak                                               |
 *   7  | trailing rate                | index among trailing stops   |
 *   8  | index in a trigger heap      | index in the expiry heap     |
 *   9  | previous triggered order     | next triggered order         |
 *  10  | other leg                    | list terms                   |
 *  11  | place in the trigger book    |                              |
 *      +------------------------------+------------------------------+
 * </pre>
 *
 * <p>Indexes and the place are stored plus one, so that zero means that there is none.
 */
public final class SpecialTermRecords extends RecordTable {
    /** The index of an order that is not in a heap, or not among the trailing stops. */
    public static final int NO_INDEX = -1;

    private static final int STOP_TICKS = 0;
    private static final int EXPIRE_TIME = 1;
    private static final int QUOTE_AMOUNT = 2;
    private static final int DISPLAY = 3;
    private static final int VISIBLE = 4;
    private static final int TRAILING_OFFSET = 5;
    private static final int TRAILING_PEAK = 6;
    private static final int TRAILING = 7;
    private static final int HEAPS = 8;
    private static final int TRIGGERED_QUEUE = 9;
    private static final int REFERENCES = 10;
    private static final int PLACE = 11;
    private static final int WORDS = 12;

    private static final OrderPlace[] PLACES = OrderPlace.values();

    private final OrderRecords orders;
    private final OrderExtras extras;

    SpecialTermRecords(final OrderRecords orders, final OrderExtras extras) {
        super(WORDS);
        this.orders = orders;
        this.extras = extras;
    }

    /** The current trigger price in ticks; 0 if there is none. */
    public long stopTicks(final int order) {
        return read(order, STOP_TICKS);
    }

    public void stopTicks(final int order, final long value) {
        write(order, STOP_TICKS, value);
    }

    /** The cluster time at which the order expires; 0 if it does not. */
    public long expireTime(final int order) {
        return read(order, EXPIRE_TIME);
    }

    public void expireTime(final int order, final long value) {
        write(order, EXPIRE_TIME, value);
    }

    /** The maximum cost of a market buy, including fees; 0 if the order is sized by quantity. */
    public long quoteAmount(final int order) {
        return read(order, QUOTE_AMOUNT);
    }

    public void quoteAmount(final int order, final long value) {
        write(order, QUOTE_AMOUNT, value);
    }

    public boolean isByAmount(final int order) {
        return quoteAmount(order) != 0;
    }

    public long display(final int order) {
        return read(order, DISPLAY);
    }

    public void display(final int order, final long value) {
        write(order, DISPLAY, value);
    }

    public long visible(final int order) {
        return read(order, VISIBLE);
    }

    public void visible(final int order, final long value) {
        write(order, VISIBLE, value);
    }

    /** The trailing distance as a price offset; 0 if it is given as a rate. */
    public long trailingOffset(final int order) {
        return read(order, TRAILING_OFFSET);
    }

    public void trailingOffset(final int order, final long value) {
        write(order, TRAILING_OFFSET, value);
    }

    /** The trailing distance in parts per million; 0 if it is given as an offset. */
    public int trailingRate(final int order) {
        return (int) read(order, TRAILING);
    }

    public void trailingRate(final int order, final int value) {
        write(order, TRAILING, withLow(read(order, TRAILING), value));
    }

    /** The most favourable trade price, in ticks, since the trailing stop was accepted. */
    public long trailingPeak(final int order) {
        return read(order, TRAILING_PEAK);
    }

    public void trailingPeak(final int order, final long value) {
        write(order, TRAILING_PEAK, value);
    }

    public int trailingIndex(final int order) {
        return (int) (read(order, TRAILING) >>> Integer.SIZE) - 1;
    }

    void trailingIndex(final int order, final int value) {
        write(order, TRAILING, withHigh(read(order, TRAILING), value + 1));
    }

    int triggerIndex(final int order) {
        return (int) read(order, HEAPS) - 1;
    }

    void triggerIndex(final int order, final int value) {
        write(order, HEAPS, withLow(read(order, HEAPS), value + 1));
    }

    int expiryIndex(final int order) {
        return (int) (read(order, HEAPS) >>> Integer.SIZE) - 1;
    }

    void expiryIndex(final int order, final int value) {
        write(order, HEAPS, withHigh(read(order, HEAPS), value + 1));
    }

    int previousTriggered(final int order) {
        return (int) read(order, TRIGGERED_QUEUE);
    }

    void previousTriggered(final int order, final int value) {
        write(order, TRIGGERED_QUEUE, withLow(read(order, TRIGGERED_QUEUE), value));
    }

    /** The order behind this one in the queue of triggered orders, or NO_ORDER. */
    public int nextTriggered(final int order) {
        return (int) (read(order, TRIGGERED_QUEUE) >>> Integer.SIZE);
    }

    void nextTriggered(final int order, final int value) {
        write(order, TRIGGERED_QUEUE, withHigh(read(order, TRIGGERED_QUEUE), value));
    }

    /** The order's place in the trigger book (WAITING, TRIGGERED, STANDBY or PENDING), or null if it is not there. */
    public OrderPlace waitingPlace(final int order) {
        final int stored = (int) read(order, PLACE);
        return stored == 0 ? null : PLACES[stored - 1];
    }

    void waitingPlace(final int order, final OrderPlace place) {
        write(order, PLACE, place == null ? 0 : place.ordinal() + 1);
    }

    /** Returns the order's current place, or null while it is being executed. */
    public OrderPlace place(final int order) {
        return orders.isResting(order) ? OrderPlace.BOOK : waitingPlace(order);
    }

    /** Whether the order has the reject-if-triggered flag and the last price has already reached this trigger. */
    public boolean wouldTriggerAt(final int order, final long ticks) {
        final Instrument instrument = orders.instrument(order);
        return wouldTriggerAt(order, instrument.price(ticks), instrument.lastPrice());
    }

    /**
     * Whether the order has the reject-if-triggered flag and the given last price has reached the given trigger price.
     * Both prices are in the same unit.
     */
    public boolean wouldTriggerAt(final int order, final long trigger, final long last) {
        return orders.has(order, OrderFlag.REJECT_IF_TRIGGERED)
                && orders.isConditional(order)
                && last != 0
                && (OrderTypes.waitsForRise(orders.type(order), orders.isBuy(order))
                        ? trigger <= last
                        : trigger >= last);
    }

    /** The other leg of an OCO pair, or NO_ORDER. */
    public int linked(final int order) {
        return (int) read(order, REFERENCES);
    }

    /** Makes two orders the legs of an OCO pair. */
    public void link(final int first, final int second) {
        linked(first, second);
        linked(second, first);
    }

    /** Dissolves the pair of a linked order, and returns the other leg. */
    public int unlink(final int order) {
        final int other = linked(order);
        linked(order, NO_ORDER);
        linked(other, NO_ORDER);
        return other;
    }

    /** Whether this is the stop leg of an OCO pair. The first leg carries the hold and open quantity for both. */
    public boolean isSecondLeg(final int order) {
        final int other = linked(order);
        return other != NO_ORDER && orders.id(other) < orders.id(order);
    }

    /** The order that holds the funds for this one: itself, or the first leg of its pair. */
    public int holder(final int order) {
        return isSecondLeg(order) ? linked(order) : order;
    }

    int listRecord(final int order) {
        return (int) (read(order, REFERENCES) >>> Integer.SIZE);
    }

    void listRecord(final int order, final int value) {
        write(order, REFERENCES, withHigh(read(order, REFERENCES), value));
    }

    void release(final int order) {
        if (listRecord(order) != NONE) {
            orders.lists.release(order);
        }
        free(extras.termsRecord(order));
    }

    private void linked(final int order, final int other) {
        write(order, REFERENCES, withLow(read(order, REFERENCES), other));
    }

    private long read(final int order, final int word) {
        return orders.isSpecial(order) ? readSpecial(order, word) : 0;
    }

    private long readSpecial(final int order, final int word) {
        final int record = extras.termsRecord(order);
        return record == NONE ? 0 : get(record, word);
    }

    private void write(final int order, final int word, final long value) {
        if (extras.termsRecord(order) == NONE) {
            if (value == 0) {
                return;
            }
            orders.markSpecial(order);
            extras.termsRecord(order, allocateCleared(WORDS));
        }
        set(extras.termsRecord(order), word, value);
    }
}
