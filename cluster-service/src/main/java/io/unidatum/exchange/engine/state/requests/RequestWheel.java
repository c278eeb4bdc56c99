package io.unidatum.exchange.engine.state.requests;

import static io.unidatum.exchange.engine.state.requests.RequestTable.NONE;
import static io.unidatum.exchange.engine.state.requests.RequestTable.PAGE_RECORDS;

import java.util.function.IntConsumer;

/**
 * A timing wheel with one list of records per expiry tick. A tick is 2<sup>20</sup> ns, just over a millisecond. A full
 * turn takes 68 s, which exceeds the longest time for which a request is remembered.
 */
public final class RequestWheel {
    static final int TICK_SHIFT = 20;
    static final int TICKS = 1 << 16;

    private final RequestTable table;
    /** The page with a list's first record. */
    private final int[] firstPages = new int[TICKS];
    /** The page with a list's last record. Each page links to the previous one. */
    private final int[] lastPages = new int[TICKS];
    /** The number of records in each list. All pages of a list except the last are full. */
    private final int[] sizes = new int[TICKS];

    RequestWheel(final RequestTable table) {
        this.table = table;
    }

    public static long tick(final long time) {
        return time >>> TICK_SHIFT;
    }

    public static int slot(final long tick) {
        return (int) tick & TICKS - 1;
    }

    public int[] copyOfSizes() {
        return sizes.clone();
    }

    public int[] copyOfLastPages() {
        return lastPages.clone();
    }

    /** Allocates a record at the end of a list and returns its number. */
    int append(final int slot) {
        final int inPage = sizes[slot]++ % PAGE_RECORDS;
        if (inPage == 0) {
            final boolean first = sizes[slot] == 1;
            lastPages[slot] = table.acquirePage(first ? NONE : lastPages[slot]);
            if (first) {
                firstPages[slot] = lastPages[slot];
            }
        }
        return lastPages[slot] * PAGE_RECORDS + inPage;
    }

    /** Returns the last record of a non-empty list. */
    int last(final int slot) {
        return lastPages[slot] * PAGE_RECORDS + (sizes[slot] - 1) % PAGE_RECORDS;
    }

    void removeLast(final int slot) {
        if (--sizes[slot] % PAGE_RECORDS == 0) {
            final int page = lastPages[slot];
            lastPages[slot] = table.nextPage(page);
            table.releasePages(page, page);
        }
    }

    /** Removes a whole list and returns how many records it had. */
    int removeAll(final int slot) {
        final int size = sizes[slot];
        if (size != 0) {
            table.releasePages(lastPages[slot], firstPages[slot]);
            sizes[slot] = 0;
        }
        return size;
    }

    /** Copies a list's record numbers in order, and returns the index after the last one. */
    int copy(final int slot, final int[] records, final int index) {
        final int end = index + sizes[slot];
        int page = lastPages[slot];
        for (int at = end - 1; at >= index; at--) {
            final int inPage = (at - index) % PAGE_RECORDS;
            records[at] = page * PAGE_RECORDS + inPage;
            if (inPage == 0) {
                page = table.nextPage(page);
            }
        }
        return end;
    }

    /** Visits a list's record numbers from the last to the first. */
    void forEach(final int slot, final IntConsumer consumer) {
        int page = lastPages[slot];
        for (int at = sizes[slot] - 1; at >= 0; at--) {
            consumer.accept(page * PAGE_RECORDS + at % PAGE_RECORDS);
            if (at % PAGE_RECORDS == 0) {
                page = table.nextPage(page);
            }
        }
    }
}
