package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.util.Collection;

/**
 * A snapshot or an update of a book, by level or by order.
 *
 * @param previousSequence the book sequence to which an update applies, or {@link #SNAPSHOT} for a snapshot.
 * @param checksum the checksum of the whole book after the change.
 * @param entries the levels or orders, sorted by {@link BookEntry#BOOK_ORDER}.
 */
record BookChange(
        long previousSequence,
        long sequence,
        long timeNs,
        InstrumentStatus status,
        long checksum,
        Collection<BookEntry> entries) {
    static final long SNAPSHOT = -1;

    boolean isSnapshot() {
        return previousSequence == SNAPSHOT;
    }
}
