package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.state.requests.RequestTable.PAGE_RECORDS;

import io.unidatum.exchange.engine.state.requests.RequestStore;
import io.unidatum.exchange.engine.state.requests.RequestTable;
import io.unidatum.exchange.engine.state.requests.RequestWheel;

/**
 * Copies the requests that were stored when a snapshot began. It records the end of each list of the
 * {@link RequestWheel} and reads backwards from there, because each page links to the previous one.
 */
final class RequestCapture implements SnapshotCapture.Scan {
    private static final int EMPTY_LISTS_PER_STEP = 256;

    private final RequestTable table;
    private final RequestSnapshotWriter writer;
    private final SnapshotKey key;
    private final int[] remaining;
    private final int[] pages;
    private final long firstTick;
    private final long pausedNs;
    private int uncopied;
    private int nextSlot;

    RequestCapture(final RequestStore store, final SnapshotOutput output, final SnapshotKey key) {
        this.key = key;
        table = store.table();
        writer = new RequestSnapshotWriter(output);
        remaining = store.wheel().copyOfSizes();
        pages = store.wheel().copyOfLastPages();
        firstTick = store.currentTick();
        pausedNs = store.pausedNs();
        uncopied = store.size();
        nextSlot = RequestWheel.slot(firstTick);
    }

    @Override
    public boolean step() {
        if (uncopied == 0) {
            return false;
        }
        for (int i = 0; i < EMPTY_LISTS_PER_STEP && remaining[nextSlot] == 0; i++) {
            nextSlot = RequestWheel.slot(nextSlot + 1);
        }
        if (remaining[nextSlot] != 0) {
            copyLast(nextSlot);
        }
        return true;
    }

    void preserve(final int slot) {
        while (remaining[slot] != 0) {
            copyLast(slot);
        }
    }

    private void copyLast(final int slot) {
        final int index = --remaining[slot];
        final int record = pages[slot] * PAGE_RECORDS + index % PAGE_RECORDS;
        if (index % PAGE_RECORDS == 0) {
            pages[slot] = table.nextPage(pages[slot]);
        }
        uncopied--;
        key.set(RequestWheel.slot(slot - firstTick), index);
        writer.request(table, record, table.get(record, RequestTable.VALID_UNTIL) + pausedNs);
    }
}
