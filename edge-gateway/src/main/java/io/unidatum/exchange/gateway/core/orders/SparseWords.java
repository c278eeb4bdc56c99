package io.unidatum.exchange.gateway.core.orders;

/**
 * An array of longs that takes memory only for the pages that have been written, so a quiet gateway does not pay for
 * tables that are sized for full speed. Not thread safe.
 */
final class SparseWords {
    static final int PAGE_WORDS = 128;

    private final long[][] pages;

    /** The length must be a multiple of {@link #PAGE_WORDS}. */
    SparseWords(final int length) {
        pages = new long[length / PAGE_WORDS][];
    }

    /** Returns 0 for a word that has never been set. */
    long get(final int index) {
        final long[] page = pages[index / PAGE_WORDS];
        return page == null ? 0 : page[index % PAGE_WORDS];
    }

    void set(final int index, final long value) {
        if (pages[index / PAGE_WORDS] == null) {
            pages[index / PAGE_WORDS] = new long[PAGE_WORDS];
        }
        pages[index / PAGE_WORDS][index % PAGE_WORDS] = value;
    }
}
