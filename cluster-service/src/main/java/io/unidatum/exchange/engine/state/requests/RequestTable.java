package io.unidatum.exchange.engine.state.requests;

import java.util.Arrays;

/**
 * Stores fixed-size request records in large long arrays, so that the garbage collector has no objects to trace.
 * Records are grouped in chained pages of {@value #PAGE_RECORDS}, which keeps requests that expire together close in
 * memory. This class defines only the layout; {@link RequestStore} interprets the records.
 */
public final class RequestTable {
    public static final int NONE = -1;
    public static final int PAGE_RECORDS = 8;
    public static final int REQUEST_ID_HIGH = 0;
    public static final int REQUEST_ID_LOW = 1;
    public static final int CONTENT_HASH = 2;
    public static final int VALID_UNTIL = 3;
    public static final int ACCOUNT = 4;
    public static final int CODES = 5;
    public static final int ORDER_ID = 6;
    public static final int FILLED_QUANTITY = 7;
    public static final int LEAVES_QUANTITY = 8;
    public static final int FILLED_NOTIONAL = 9;
    public static final int FEE = 10;
    public static final int FIRST_SEQUENCE = 11;
    public static final int LAST_SEQUENCE = 12;
    public static final int TIME = 13;

    /**
     * The field that holds the id of the firm whose reserved share is charged for the record, or 0 if none is charged.
     */
    public static final int RESERVE_FIRM = 14;

    private static final int RECORD_WORDS = 15;

    /** A chunk of 121 KiB is far smaller than a region of G1, which would give a large array regions of its own. */
    private static final int CHUNK_BITS = 10;

    private static final int CHUNK_RECORDS = 1 << CHUNK_BITS;
    private static final int CHUNK_PAGES = CHUNK_RECORDS / PAGE_RECORDS;

    /** A chunk holds its records, followed by one link for each of its pages. */
    private static final int FIRST_LINK = CHUNK_RECORDS * RECORD_WORDS;

    private long[][] chunks = new long[1][];
    private int freePages = NONE;
    private int pages;

    public long get(final int record, final int field) {
        return words(record)[start(record) + field];
    }

    void set(final int record, final int field, final long value) {
        words(record)[start(record) + field] = value;
    }

    /** Returns the array that contains a record. */
    long[] words(final int record) {
        return chunks[record >>> CHUNK_BITS];
    }

    /** Returns a record's offset in its {@link #words} array. */
    static int start(final int record) {
        return (record & CHUNK_RECORDS - 1) * RECORD_WORDS;
    }

    void copy(final int from, final int to) {
        System.arraycopy(words(from), start(from), words(to), start(to), RECORD_WORDS);
    }

    /** Allocates a page linked to {@code next}. Its first record number is the page times {@link #PAGE_RECORDS}. */
    int acquirePage(final int next) {
        int page = freePages;
        if (page == NONE) {
            if (pages % CHUNK_PAGES == 0) {
                addChunk(pages / CHUNK_PAGES);
            }
            page = pages++;
        } else {
            freePages = nextPage(page);
        }
        link(page, next);
        return page;
    }

    /** Returns the page to which this one was linked when it was allocated. */
    public int nextPage(final int page) {
        return (int) chunks[page / CHUNK_PAGES][FIRST_LINK + page % CHUNK_PAGES];
    }

    /** Frees a chain of pages, which is linked from the last allocated to the first. */
    void releasePages(final int last, final int first) {
        link(first, freePages);
        freePages = last;
    }

    private void link(final int page, final int next) {
        chunks[page / CHUNK_PAGES][FIRST_LINK + page % CHUNK_PAGES] = next;
    }

    private void addChunk(final int chunk) {
        if (chunk == chunks.length) {
            chunks = Arrays.copyOf(chunks, 2 * chunk);
        }
        chunks[chunk] = new long[FIRST_LINK + CHUNK_PAGES];
    }
}
