package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.util.Collection;

/**
 * A snapshot or an update of a book, by level or by order.
 *
 * @param previousSequence that an update applies to; {@link #SNAPSHOT} for a snapshot.
 * @param checksum of the whole book afterwards.
 * @param entries in {@link BookEntry#BOOK_ORDER}.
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
