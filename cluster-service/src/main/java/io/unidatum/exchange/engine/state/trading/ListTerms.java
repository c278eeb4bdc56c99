package io.unidatum.exchange.engine.state.trading;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.ClientOrderId;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.base.RecordTable;
import io.unidatum.exchange.sbe.common.ListType;

/**
 * The side record of an order that belongs to an order list. Its fields are addressed by the order, and may be used
 * only if this table {@link #contains} it.
 *
 * <pre>
 * word  bits 0 to 31                   bits 32 to 63
 *      +------------------------------+------------------------------+
 *   0  | list id                                                     |
 *   1  | entry                        | exit                         |
 *   2  | promised lots                                               |
 *   3  | due lots                                                    |
 *   4  | exempt API key                                              |
 *   5  | client list id, bytes 0 to 31                               |
 *      :                                                             :
 *   9  | its bytes 32 to 35           | type         | size          |
 *      +------------------------------+------------------------------+
 * </pre>
 */
public final class ListTerms extends RecordTable {
    private static final int LIST_ID = 0;
    private static final int PARTNERS = 1;
    private static final int PROMISED_LOTS = 2;
    private static final int DUE_LOTS = 3;
    private static final int EXEMPT_KEY = 4;
    private static final int CLIENT_LIST_ID = 5;
    private static final int KIND = 9;
    private static final int WORDS = 10;

    private final OrderRecords orders;
    private final SpecialTermRecords terms;

    ListTerms(final OrderRecords orders, final SpecialTermRecords terms) {
        super(WORDS);
        this.orders = orders;
        this.terms = terms;
    }

    /** Whether an order was placed in a list. */
    public boolean contains(final int order) {
        return record(order) != NONE;
    }

    /** Makes an order part of a list. The list's id is assigned when the list is accepted. */
    public void enlist(final int order, final ListType type, final int size, final ClientOrderId clientListId) {
        final int record = allocateCleared(WORDS);
        terms.listRecord(order, record);
        set(record, CLIENT_LIST_ID, clientListId.word0());
        set(record, CLIENT_LIST_ID + 1, clientListId.word1());
        set(record, CLIENT_LIST_ID + 2, clientListId.word2());
        set(record, CLIENT_LIST_ID + 3, clientListId.word3());
        set(record, KIND, halves(clientListId.word4(), type.value() | size << Short.SIZE));
    }

    public ListType type(final int order) {
        return ListType.get((short) getHigh(record(order), KIND));
    }

    /** The number of orders with which the list was placed. */
    public int size(final int order) {
        return getHigh(record(order), KIND) >>> Short.SIZE;
    }

    /** Copies the client's id for the list into a reusable one, and returns that. */
    public ClientOrderId clientListId(final int order, final ClientOrderId target) {
        final int record = record(order);
        return target.set(
                get(record, CLIENT_LIST_ID),
                get(record, CLIENT_LIST_ID + 1),
                get(record, CLIENT_LIST_ID + 2),
                get(record, CLIENT_LIST_ID + 3),
                getLow(record, KIND));
    }

    /** The id of the list's first order. */
    public long listId(final int order) {
        return get(record(order), LIST_ID);
    }

    public void listId(final int order, final long value) {
        set(record(order), LIST_ID, value);
    }

    /** For a first exit, its entry. Cleared when the entry can activate no more lots. */
    public int entry(final int order) {
        return getLow(record(order), PARTNERS);
    }

    public void entry(final int order, final int value) {
        setLow(record(order), PARTNERS, value);
    }

    /** For an entry, its first exit. Cleared when that exit trades, triggers or closes. */
    public int exit(final int order) {
        return getHigh(record(order), PARTNERS);
    }

    public void exit(final int order, final int value) {
        setHigh(record(order), PARTNERS, value);
    }

    /** For a first exit, the lots that its hold covers but that are not active yet. */
    public long promisedLots(final int order) {
        return get(record(order), PROMISED_LOTS);
    }

    public void promisedLots(final int order, final long value) {
        set(record(order), PROMISED_LOTS, value);
    }

    /** The part of the promised lots that will be activated before the current command ends. */
    public long dueLots(final int order) {
        return get(record(order), DUE_LOTS);
    }

    public void dueLots(final int order, final long value) {
        set(record(order), DUE_LOTS, value);
    }

    /** The API key whose entry funded this exit, and which may reprice it regardless of spending limits; 0 for none. */
    public long exemptKey(final int order) {
        return get(record(order), EXEMPT_KEY);
    }

    public void exemptKey(final int order, final long value) {
        set(record(order), EXEMPT_KEY, value);
    }

    /** Whether an accepted order waits, or has waited, for the entry of its list. */
    public boolean isExit(final int order) {
        return contains(order) && type(order) != ListType.OCO && orders.id(order) != listId(order);
    }

    /** The open entry that can still enlarge an order; NO_ORDER if there is none, or if the order is in no list. */
    public int openEntry(final int order) {
        return contains(order) ? entry(terms.holder(order)) : NO_ORDER;
    }

    /** The first exit that depends on an order; NO_ORDER if there is none, or if the order is in no list. */
    public int openExit(final int order) {
        return contains(order) ? exit(order) : NO_ORDER;
    }

    /** Whether an order is linked to another open order, as an OCO leg, an entry or an exit. */
    public boolean isTied(final int order) {
        return terms.linked(order) != NO_ORDER || contains(order) && get(record(order), PARTNERS) != 0;
    }

    /**
     * Whether market-maker protection applies to an order. It applies to the orders of a mass quote and to standalone
     * post-only orders.
     */
    public boolean isQuote(final int order) {
        return orders.has(order, OrderFlag.MASS_QUOTE | OrderFlag.POST_ONLY)
                && orders.isLimit(order)
                && terms.linked(order) == NO_ORDER
                && !contains(order);
    }

    void release(final int order) {
        free(record(order));
    }

    private int record(final int order) {
        return terms.listRecord(order);
    }
}
