package io.unidatum.exchange.engine.state.requests;

import io.unidatum.exchange.engine.base.KeyedHash;
import io.unidatum.exchange.engine.base.SnapshotBarrier;
import io.unidatum.exchange.engine.command.Command;
import java.util.function.IntConsumer;
import org.agrona.collections.Long2LongCounterMap;

/**
 * Stores the outcomes of requests, so that a retry returns the original outcome. A record expires when cluster time
 * reaches the tick after its validUntil, which may be later than its command's deadline; see {@link RequestWheel}.
 *
 * <p>Time without a leader does not count; see {@link #prolong}. Records store cluster time minus {@code pausedNs}, so
 * an election extends all of them in constant time.
 */
public final class RequestStore {
    /** Firms are paced in slices of cluster time, each of 2<sup>27</sup> ns or 134 ms. */
    private static final int SLICE_SHIFT = 27;

    private final RequestTable table = new RequestTable();
    private final RequestWheel wheel = new RequestWheel(table);
    private final Long2LongCounterMap reserveByFirm = new Long2LongCounterMap(0);
    private final IntConsumer reserveReleaser = this::releaseReserve;
    private final RequestIndex index;
    private final SnapshotBarrier barrier;
    private final int capacity;
    private long currentTick;
    /** The accumulated leaderless time, in whole ticks so that records group identically after a snapshot is loaded. */
    private long pausedNs;

    private int size;
    private int reserveUsed;

    /** The latest slice in which a charged request was executed. */
    private long slice;

    /** The charged records of that slice. Only stored ones count, so that a snapshot need not hold the number. */
    private int chargedInSlice;

    public RequestStore(final int capacity, final KeyedHash hashing, final SnapshotBarrier barrier) {
        this.barrier = barrier;
        this.capacity = capacity;
        this.index = new RequestIndex(table, hashing);
    }

    /** Removes the records that have expired. */
    public void expire(final long now) {
        final long tick = RequestWheel.tick(now - pausedNs);
        if (tick == currentTick) {
            return;
        }
        final boolean wholeTurn = tick - currentTick >= RequestWheel.TICKS;
        final long end = wholeTurn ? currentTick + RequestWheel.TICKS : tick;
        for (long due = currentTick; due < end; due++) {
            barrier.preserveRequests(RequestWheel.slot(due));
            if (reserveUsed != 0) {
                wheel.forEach(RequestWheel.slot(due), reserveReleaser);
            }
            size -= wheel.removeAll(RequestWheel.slot(due));
            if (!wholeTurn) {
                index.sweep(tick);
            }
        }
        if (wholeTurn) {
            index.clear();
        }
        currentTick = tick;
    }

    /**
     * Extends the lifetime of all records.
     *
     * @param gapNs the leaderless time since the last call to {@link #expire}.
     */
    public void prolong(final long gapNs) {
        if (size != 0) {
            pausedNs += gapNs >>> RequestWheel.TICK_SHIFT << RequestWheel.TICK_SHIFT;
        }
    }

    public int size() {
        return size;
    }

    public boolean isFull() {
        return size >= capacity;
    }

    /** Finds the record of a request id; NONE if the request is not remembered. */
    public int find(final long idHigh, final long idLow) {
        return index.find(idHigh, idLow, currentTick);
    }

    /** Prefetches the index line for a hash; see {@code Lookahead}. */
    public long touch(final long hash) {
        return index.touch(hash);
    }

    public RequestTable table() {
        return table;
    }

    public RequestWheel wheel() {
        return wheel;
    }

    public long currentTick() {
        return currentTick;
    }

    public long pausedNs() {
        return pausedNs;
    }

    public long contentHash(final int record) {
        return table.get(record, RequestTable.CONTENT_HASH);
    }

    /** The cluster time (ns) until which a request is kept, assuming no further leaderless gap. */
    public long validUntil(final int record) {
        return table.get(record, RequestTable.VALID_UNTIL) + pausedNs;
    }

    /** Extends a record's lifetime after the request was retried with a later validUntil. */
    public void extend(final int record, final long clusterValidUntil) {
        final long validUntil = clusterValidUntil - pausedNs;
        final long before = table.get(record, RequestTable.VALID_UNTIL);
        if (validUntil > before) {
            final int slot = RequestWheel.slot(RequestWheel.tick(before));
            final int later = RequestWheel.slot(RequestWheel.tick(validUntil));
            barrier.preserveRequests(slot);
            table.set(record, RequestTable.VALID_UNTIL, validUntil);
            if (later != slot) {
                move(record, wheel.append(later));
                // Fill the vacated slot with the last record of the old list.
                final int last = wheel.last(slot);
                if (last != record) {
                    move(last, record);
                }
                table.set(last, RequestTable.VALID_UNTIL, 0);
                wheel.removeLast(slot);
            }
        }
    }

    /** Stores an outcome until the given cluster time, and returns its record. */
    public int remember(final Command command, final long contentHash, final long until, final Outcome outcome) {
        return remember(
                command.requestIdHigh(),
                command.requestIdLow(),
                contentHash,
                until,
                command.account(),
                command.templateId(),
                outcome);
    }

    public int remember(
            final long idHigh,
            final long idLow,
            final long contentHash,
            final long clusterValidUntil,
            final long account,
            final int templateId,
            final Outcome outcome) {
        final long validUntil = clusterValidUntil - pausedNs;
        index.reserve(++size, currentTick);
        final int record = wheel.append(RequestWheel.slot(RequestWheel.tick(validUntil)));
        final long[] words = table.words(record);
        final int start = RequestTable.start(record);
        words[start + RequestTable.REQUEST_ID_HIGH] = idHigh;
        words[start + RequestTable.REQUEST_ID_LOW] = idLow;
        words[start + RequestTable.CONTENT_HASH] = contentHash;
        words[start + RequestTable.VALID_UNTIL] = validUntil;
        words[start + RequestTable.ACCOUNT] = account;
        words[start + RequestTable.CODES] = RequestCodes.pack(templateId, outcome);
        words[start + RequestTable.ORDER_ID] = outcome.orderId();
        words[start + RequestTable.FILLED_QUANTITY] = outcome.filledQuantity();
        words[start + RequestTable.LEAVES_QUANTITY] = outcome.leavesQuantity();
        words[start + RequestTable.FILLED_NOTIONAL] = outcome.filledNotional();
        words[start + RequestTable.FEE] = outcome.fee();
        words[start + RequestTable.FIRST_SEQUENCE] = outcome.firstSequence();
        words[start + RequestTable.LAST_SEQUENCE] = outcome.lastSequence();
        words[start + RequestTable.TIME] = outcome.time();
        words[start + RequestTable.RESERVE_FIRM] = 0;
        index.add(record, currentTick);
        return record;
    }

    /** Counts a new record against a firm's share of the reserve until it expires; see {@code RequestAdmission}. */
    public void chargeToReserve(final int record, final long firm) {
        table.set(record, RequestTable.RESERVE_FIRM, firm);
        reserveByFirm.incrementAndGet(firm);
        reserveUsed++;
        final long ownSlice = sliceOf(record);
        if (ownSlice > slice) {
            slice = ownSlice;
            chargedInSlice = 0;
        }
        if (ownSlice == slice) {
            chargedInSlice++;
        }
    }

    public int reserveUsed() {
        return reserveUsed;
    }

    public long reserveUsedBy(final long firm) {
        return reserveByFirm.get(firm);
    }

    /** Returns the number of charged records whose requests were executed in the present slice of cluster time. */
    public int chargedInSlice(final long now) {
        return now >>> SLICE_SHIFT == slice ? chargedInSlice : 0;
    }

    /** Reads a remembered outcome. */
    public void recall(final int record, final Outcome outcome) {
        final long codes = table.get(record, RequestTable.CODES);
        outcome.codes(
                RequestCodes.rejectReason(codes), RequestCodes.orderStatus(codes), RequestCodes.cancelReason(codes));
        outcome.orderId(table.get(record, RequestTable.ORDER_ID));
        outcome.leavesQuantity(table.get(record, RequestTable.LEAVES_QUANTITY));
        outcome.fills(
                table.get(record, RequestTable.FILLED_QUANTITY),
                table.get(record, RequestTable.FILLED_NOTIONAL),
                table.get(record, RequestTable.FEE));
        outcome.firstSequence(table.get(record, RequestTable.FIRST_SEQUENCE));
        outcome.lastSequence(table.get(record, RequestTable.LAST_SEQUENCE));
        outcome.time(table.get(record, RequestTable.TIME));
    }

    /**
     * Returns a new array of all records in expiry order. Records that expire in the same tick keep their list order,
     * so that restoring them yields identical lists.
     */
    public int[] inOrder() {
        final int[] records = new int[size];
        int count = 0;
        for (int i = 0; count < size; i++) {
            count = wheel.copy(RequestWheel.slot(currentTick + i), records, count);
        }
        return records;
    }

    private void releaseReserve(final int record) {
        final long firm = table.get(record, RequestTable.RESERVE_FIRM);
        if (firm != 0) {
            reserveByFirm.decrementAndGet(firm);
            reserveUsed--;
            if (sliceOf(record) == slice) {
                chargedInSlice--;
            }
        }
    }

    private long sliceOf(final int record) {
        return table.get(record, RequestTable.TIME) >>> SLICE_SHIFT;
    }

    private void move(final int from, final int to) {
        index.remove(from, currentTick);
        table.copy(from, to);
        index.add(to, currentTick);
    }
}
