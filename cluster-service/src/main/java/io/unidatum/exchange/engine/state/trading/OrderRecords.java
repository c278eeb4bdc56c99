package io.unidatum.exchange.engine.state.trading;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.IndexedOrders;
import io.unidatum.exchange.book.Prevention;
import io.unidatum.exchange.engine.base.ClientOrderId;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.base.RecordTable;
import io.unidatum.exchange.engine.state.accounts.AccountRecords;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.util.Arrays;

/**
 * The orders, as records of two cache lines. Cancelling an unfilled order reads only the first line. Prices are in
 * ticks and quantities in lots, unless a method says otherwise.
 *
 * <pre>
 * word  bits 0 to 31                   bits 32 to 63
 *      +------------------------------+------------------------------+
 *   0  | leaves                                                      |
 *   1  | price                                                       |
 *   2  | maker rate                   | taker rate                   |
 *   3  | price level                  | state bits   | instrument    |
 *   4  | id                                                          |
 *   5  | hold                                                        |
 *   6  | account                      | extras                       |
 *   7  | next in its bucket of ids    | hash of the client order id  |
 *      +------------------------------+------------------------------+
 *   8  | client order id, bytes 0 to 31                              |
 *      :                                                             :
 *  12  | its bytes 32 to 35           | flags        | type  | TIF   |
 *  13  | unused                                                      |
 *  14  | time of acceptance                                          |
 *  15  | priority                                                    |
 *      +------------------------------+------------------------------+
 * </pre>
 *
 * <p>Each order also has four links, which are in a dense array of their own. Inserting or removing an order changes
 * the links of its neighbours, and so does not bring their records into the cache.
 *
 * <pre>
 *      +---------------+---------------+---------------+---------------+
 *      | ahead of it   | behind it     | older in its  | newer in its  |
 *      | at its price  | at its price  | account       | account       |
 *      +---------------+---------------+---------------+---------------+
 * </pre>
 *
 * <p>What only some orders need is in side records, which are allocated when they are first written and freed with
 * their order: {@link OrderExtras}, from there {@link SpecialTermRecords}, and from there {@link ListTerms}.
 */
public final class OrderRecords extends RecordTable implements IndexedOrders {
    public static final int NO_ORDER = RecordTable.NONE;

    private static final int LEAVES = 0;
    private static final int PRICE = 1;
    private static final int RATES = 2;
    private static final int STATE = 3;
    private static final int ID = 4;
    private static final int HOLD = 5;
    private static final int REFERENCES = 6;
    private static final int INDEXES = 7;
    private static final int CLIENT_ID = 8;
    private static final int KIND = 12;

    private static final int ACCEPTED_TIME = 14;
    private static final int PRIORITY = 15;
    private static final int WORDS = 16;

    // The upper half of the word STATE.
    private static final int SIDE = 1;
    private static final int PREVENTION_SHIFT = 1;
    private static final int PREVENTION = 3 << PREVENTION_SHIFT;
    private static final int GUARDED = 1 << 3;
    private static final int ICEBERG = 1 << 4;
    private static final int OPEN = 1 << 5;
    private static final int MAY_REST = 1 << 6;
    private static final int SPECIAL = 1 << 7;
    private static final int INSTRUMENT_SHIFT = 16;

    // The upper half of the word KIND.
    private static final int FLAGS = 0xffff;
    private static final int TYPE_SHIFT = 16;
    private static final int TIME_IN_FORCE_SHIFT = 24;

    // The places of an order's links.
    private static final int AHEAD = 0;
    private static final int BEHIND = 1;
    private static final int OLDER = 2;
    private static final int NEWER = 3;
    private static final int LINKS = 4;
    private static final int INITIAL_LINKS = 1 << 12;

    private static final BookSide[] SIDES = BookSide.values();
    private static final Prevention[] PREVENTIONS = Prevention.values();
    private static final int BUY_CODE = Side.BUY.value();
    private static final int LIMIT_CODE = OrderType.LIMIT.value();

    public final OrderExtras extras = new OrderExtras(this);
    public final SpecialTermRecords terms = new SpecialTermRecords(this, extras);
    public final ListTerms lists = new ListTerms(this, terms);

    private final InstrumentRegistry instruments;
    private final AccountRecords accounts;
    private int[] links = new int[INITIAL_LINKS];

    public OrderRecords(final InstrumentRegistry instruments, final AccountRecords accounts) {
        super(WORDS);
        this.instruments = instruments;
        this.accounts = accounts;
    }

    /** A dense number for an order, by which other tables can be indexed. It is local to this process. */
    public static int number(final int order) {
        return order >>> Integer.numberOfTrailingZeros(WORDS);
    }

    /** Creates a plain order without an id, a hold or fee rates. The caller must {@link #release} it in the end. */
    public int create(
            final int account,
            final Instrument instrument,
            final int sideOrdinal,
            final OrderKind kind,
            final long ticks,
            final long lots) {
        final int order = allocate();
        final int state = sideOrdinal | (kind.mayRest() ? MAY_REST : 0) | instrument.slot << INSTRUMENT_SHIFT;
        set(order, LEAVES, lots);
        set(order, PRICE, ticks);
        set(order, STATE, halves(IndexedOrders.NONE, state));
        set(order, REFERENCES, halves(account, RecordTable.NONE));
        setHigh(order, KIND, kind.typeCode() << TYPE_SHIFT | kind.timeInForceCode() << TIME_IN_FORCE_SHIFT);
        return order;
    }

    /** Frees an order and its side records. It must not be used afterwards. */
    public void release(final int order) {
        if (hasExtras(order)) {
            extras.release(order);
        }
        free(order);
    }

    public long id(final int order) {
        return get(order, ID);
    }

    public long acceptedTime(final int order) {
        return get(order, ACCEPTED_TIME);
    }

    /** Gives an order its ids and its time of acceptance. The client order id must have been hashed. */
    public void identify(final int order, final long id, final ClientOrderId clientOrderId, final long time) {
        set(order, ID, id);
        set(order, INDEXES, halves(NO_ORDER, clientOrderId.hash()));
        set(order, CLIENT_ID, clientOrderId.word0());
        set(order, CLIENT_ID + 1, clientOrderId.word1());
        set(order, CLIENT_ID + 2, clientOrderId.word2());
        set(order, CLIENT_ID + 3, clientOrderId.word3());
        setLow(order, KIND, clientOrderId.word4());
        set(order, ACCEPTED_TIME, time);
    }

    /** Returns one of the first four words of the client order id. */
    public long clientIdWord(final int order, final int index) {
        return get(order, CLIENT_ID + index);
    }

    /** Returns the last four bytes of the client order id. */
    public int clientIdTail(final int order) {
        return getLow(order, KIND);
    }

    /** Copies the order's client order id into a reusable one, and returns that. */
    public ClientOrderId clientOrderId(final int order, final ClientOrderId target) {
        return target.set(
                clientIdWord(order, 0),
                clientIdWord(order, 1),
                clientIdWord(order, 2),
                clientIdWord(order, 3),
                clientIdTail(order));
    }

    boolean hasClientOrderId(final int order, final ClientOrderId id) {
        return id.matches(
                clientIdWord(order, 0),
                clientIdWord(order, 1),
                clientIdWord(order, 2),
                clientIdWord(order, 3),
                clientIdTail(order));
    }

    /** The key of the order in the index by client order id; see {@link ClientOrderId#hash}. */
    int clientHash(final int order) {
        return getHigh(order, INDEXES);
    }

    /** The next order in the same bucket of the {@link OrderIndex}. */
    int nextInBucket(final int order) {
        return getLow(order, INDEXES);
    }

    void nextInBucket(final int order, final int next) {
        setLow(order, INDEXES, next);
    }

    public int account(final int order) {
        return getLow(order, REFERENCES);
    }

    /** The firm is the owner for the purposes of self-trade prevention, and its master account stands for it. */
    @Override
    public long owner(final int order) {
        return accounts.master(account(order));
    }

    public Instrument instrument(final int order) {
        return instruments.inSlot(getHigh(order, STATE) >>> INSTRUMENT_SHIFT);
    }

    @Override
    public int sideOrdinal(final int order) {
        return getHigh(order, STATE) & SIDE;
    }

    public BookSide side(final int order) {
        return SIDES[sideOrdinal(order)];
    }

    public boolean isBuy(final int order) {
        return sideOrdinal(order) == 0;
    }

    /** The order's side as encoded in messages. */
    public int sideCode(final int order) {
        return BUY_CODE + sideOrdinal(order);
    }

    public Side protocolSide(final int order) {
        return isBuy(order) ? Side.BUY : Side.SELL;
    }

    public Asset heldAsset(final int order) {
        return instrument(order).heldAsset(sideOrdinal(order));
    }

    @Override
    public long price(final int order) {
        return get(order, PRICE);
    }

    /** The price in the protocol's units. */
    public long protocolPrice(final int order) {
        return instrument(order).price(price(order));
    }

    @Override
    public long leaves(final int order) {
        return get(order, LEAVES);
    }

    @Override
    public void leaves(final int order, final long quantity) {
        set(order, LEAVES, quantity);
    }

    /** The open quantity in the protocol's units. */
    public long leavesQuantity(final int order) {
        return instrument(order).quantity(leaves(order));
    }

    /** The total quantity, which is what is open and what has been filled. */
    public long quantityLots(final int order) {
        return leaves(order) + filledLots(order);
    }

    public long filledLots(final int order) {
        return hasExtras(order) ? extras.filledLots(order) : 0;
    }

    /** The total quantity in the protocol's units. */
    public long quantity(final int order) {
        return instrument(order).quantity(quantityLots(order));
    }

    public OrderStatus openStatus(final int order) {
        return filledLots(order) == 0 ? OrderStatus.NEW : OrderStatus.PARTIALLY_FILLED;
    }

    /** Changes the price and open quantity of an order that is not resting. An iceberg is refilled. */
    public void reopen(final int order, final long ticks, final long lots) {
        set(order, PRICE, ticks);
        set(order, LEAVES, lots);
        if (is(order, ICEBERG)) {
            terms.visible(order, Math.min(terms.display(order), lots));
        }
    }

    /** Makes an order that is not resting an iceberg, unless the display quantity is 0. */
    public void iceberg(final int order, final long displayLots) {
        if (displayLots != 0) {
            mark(order, ICEBERG);
            terms.display(order, displayLots);
            terms.visible(order, Math.min(displayLots, leaves(order)));
        }
    }

    @Override
    public long display(final int order) {
        return is(order, ICEBERG) ? terms.display(order) : 0;
    }

    @Override
    public long visible(final int order) {
        return is(order, ICEBERG) ? terms.visible(order) : leaves(order);
    }

    @Override
    public void visible(final int order, final long quantity) {
        terms.visible(order, quantity);
    }

    /** The order's share of its account's held balance, in the protocol's units. */
    public long hold(final int order) {
        return get(order, HOLD);
    }

    /** Sets the hold of an order that is not charged to a spending limit; see {@code OrderFunds.changeHold}. */
    public void hold(final int order, final long amount) {
        set(order, HOLD, amount);
    }

    public int makerRate(final int order) {
        return getLow(order, RATES);
    }

    public int takerRate(final int order) {
        return getHigh(order, RATES);
    }

    /** Sets the fee rates of an order without fills; see {@link OrderExtras#changeRates}. */
    public void rates(final int order, final int makerRate, final int takerRate) {
        set(order, RATES, halves(makerRate, takerRate));
    }

    /**
     * The order's time priority; lower values come first. In the book it is the order's public id, which is replicated
     * state from encoding version 11 on. In the queue of triggered orders it is local to this process.
     */
    public long priority(final int order) {
        return get(order, PRIORITY);
    }

    void priority(final int order, final long value) {
        set(order, PRIORITY, value);
    }

    public int typeCode(final int order) {
        return getHigh(order, KIND) >>> TYPE_SHIFT & 0xff;
    }

    public int timeInForceCode(final int order) {
        return getHigh(order, KIND) >>> TIME_IN_FORCE_SHIFT;
    }

    public OrderType type(final int order) {
        return OrderType.get((short) typeCode(order));
    }

    public TimeInForce timeInForce(final int order) {
        return TimeInForce.get((short) timeInForceCode(order));
    }

    public boolean isLimit(final int order) {
        return typeCode(order) == LIMIT_CODE;
    }

    /**
     * Whether this is a market order, or becomes one when triggered. Such an order has a protection price and never
     * rests.
     */
    public boolean isMarket(final int order) {
        return !isLimit(order) && !OrderTypes.hasLimitPrice(type(order));
    }

    /** Whether the order's type has a trigger. */
    public boolean isConditional(final int order) {
        return !isLimit(order) && OrderTypes.isConditional(type(order));
    }

    /** Whether an unmatched remainder rests. True for GTC, GTD and DAY limit orders, including triggered ones. */
    public boolean mayRest(final int order) {
        return is(order, MAY_REST);
    }

    /** The order's bits of {@link OrderFlag}. */
    public int flags(final int order) {
        return getHigh(order, KIND) & FLAGS;
    }

    /** Whether the order has any of the given bits of {@link OrderFlag}. */
    public boolean has(final int order, final int flags) {
        return isSpecial(order) && (flags(order) & flags) != 0;
    }

    /** Makes an order that is not resting a special one, with these flags. A reduce-only order becomes guarded. */
    public void makeSpecial(final int order, final int flags, final Prevention prevention) {
        addFlags(order, flags);
        prevention(order, prevention);
        if (has(order, OrderFlag.REDUCE_ONLY)) {
            mark(order, GUARDED);
        }
    }

    public void addFlags(final int order, final int flags) {
        markSpecial(order);
        setHigh(order, KIND, getHigh(order, KIND) | flags & FLAGS);
    }

    public void removeFlags(final int order, final int flags) {
        setHigh(order, KIND, getHigh(order, KIND) & ~(flags & FLAGS));
    }

    /** Whether the order may have a flag or a term beyond a plain order's. If not, none of them needs to be read. */
    public boolean isSpecial(final int order) {
        return is(order, SPECIAL);
    }

    void markSpecial(final int order) {
        mark(order, SPECIAL);
    }

    @Override
    public Prevention prevention(final int order) {
        return PREVENTIONS[preventionOrdinal(order)];
    }

    public int preventionOrdinal(final int order) {
        return (getHigh(order, STATE) & PREVENTION) >>> PREVENTION_SHIFT;
    }

    public void prevention(final int order, final Prevention prevention) {
        setHigh(order, STATE, getHigh(order, STATE) & ~PREVENTION | prevention.ordinal() << PREVENTION_SHIFT);
    }

    @Override
    public boolean isGuarded(final int order) {
        return is(order, GUARDED);
    }

    /** Whether the order is in {@link OpenOrders}. */
    public boolean isOpen(final int order) {
        return is(order, OPEN);
    }

    /** Whether a record of a scan, which may be free, holds an open order. */
    public boolean holdsOpenOrder(final int record) {
        return (getUnchecked(record, STATE) >>> Integer.SIZE & OPEN) != 0;
    }

    void markOpen(final int order) {
        mark(order, OPEN);
    }

    void markClosed(final int order) {
        setHigh(order, STATE, getHigh(order, STATE) & ~OPEN);
    }

    public boolean isResting(final int order) {
        return level(order) != IndexedOrders.NONE;
    }

    @Override
    public int level(final int order) {
        return getLow(order, STATE);
    }

    @Override
    public void level(final int order, final int number) {
        setLow(order, STATE, number);
    }

    @Override
    public int previous(final int order) {
        return link(order, AHEAD);
    }

    @Override
    public void previous(final int order, final int ahead) {
        links[linksOf(order) + AHEAD] = ahead;
    }

    @Override
    public int next(final int order) {
        return link(order, BEHIND);
    }

    @Override
    public void next(final int order, final int behind) {
        links[linksOf(order) + BEHIND] = behind;
    }

    /** The neighbours of an open order in its account's list; see {@link AccountOrderLists}. */
    int older(final int order) {
        return link(order, OLDER);
    }

    void older(final int order, final int other) {
        links[linksOf(order) + OLDER] = other;
    }

    int newer(final int order) {
        return link(order, NEWER);
    }

    void newer(final int order, final int other) {
        links[linksOf(order) + NEWER] = other;
    }

    /** Whether the order has any side record. */
    public boolean hasExtras(final int order) {
        return extrasRecord(order) != RecordTable.NONE;
    }

    int extrasRecord(final int order) {
        return getHigh(order, REFERENCES);
    }

    void extrasRecord(final int order, final int record) {
        setHigh(order, REFERENCES, record);
    }

    /** Prefetches both lines and the links of a record, which may be free or NO_ORDER. */
    public long touch(final int record) {
        return getUnchecked(record, LEAVES) + getUnchecked(record, CLIENT_ID) + likelyNext(record);
    }

    /** Prefetches the links of a record's neighbours in its queue. Call {@link #touch} first. */
    long touchNeighbours(final int record) {
        return likelyNext(links[linksOf(record) + AHEAD]) + likelyNext(likelyNext(record));
    }

    /** Prefetches the links of the order that follows a record in its account's list. */
    public long touchNewer(final int record) {
        return likelyNext(likelyLink(record, NEWER));
    }

    /** Prefetches the price level of the order in a record. Call {@link #touch} first. */
    public long touchLevel(final int record) {
        return instruments.bookPools.touch((int) getUnchecked(record, STATE));
    }

    /** Prefetches the instrument of the order in a record, and its book. There must be at least one instrument. */
    public long touchInstrument(final int record) {
        final long state = getUnchecked(record, STATE) >>> Integer.SIZE;
        final Instrument instrument = instruments.inSlot((int) (state >>> INSTRUMENT_SHIFT));
        return instrument.touch() + instrument.book.openQuantity((int) state & SIDE);
    }

    /** As {@link #next(int)}, for a record that may be free or NO_ORDER. So are the next three methods. */
    public int likelyNext(final int record) {
        return links[linksOf(record) + BEHIND];
    }

    private int likelyLink(final int record, final int which) {
        return links[linksOf(record) + which];
    }

    public int likelyAccount(final int record) {
        return (int) getUnchecked(record, REFERENCES);
    }

    long likelyId(final int record) {
        return getUnchecked(record, ID);
    }

    /** Returns a record if it has the id, and otherwise the next one in its bucket. Either may be free or NO_ORDER. */
    public int likelyWithId(final int record, final long id) {
        final long difference = likelyId(record) ^ id;
        final int next = (int) getUnchecked(record, INDEXES);
        return record ^ (record ^ next) & (int) ((difference | -difference) >> Long.SIZE - 1);
    }

    int likelyClientHash(final int record) {
        return (int) (getUnchecked(record, INDEXES) >>> Integer.SIZE);
    }

    @Override
    protected void onExtended(final int record) {
        if (linksOf(record) >= links.length) {
            links = Arrays.copyOf(links, 2 * links.length);
        }
    }

    private int link(final int order, final int which) {
        checkInUse(order);
        return links[linksOf(order) + which];
    }

    private static int linksOf(final int order) {
        return number(order) * LINKS;
    }

    private boolean is(final int order, final int bit) {
        return (getHigh(order, STATE) & bit) != 0;
    }

    private void mark(final int order, final int bit) {
        setHigh(order, STATE, getHigh(order, STATE) | bit);
    }
}
