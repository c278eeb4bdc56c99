package io.unidatum.exchange.cli.replay;

import io.unidatum.exchange.cli.rest.BookLevel;
import io.unidatum.exchange.cli.rest.TopOfBook;
import java.util.List;

/**
 * A row of a LOBSTER order book file: the book, best levels first, after the message with the same row number. Rows are
 * numbered from 1.
 */
record BookRow(long row, List<BookLevel> asks, List<BookLevel> bids) {
    /** The best prices of the row. */
    TopOfBook top() {
        return new TopOfBook(
                bids.isEmpty() ? BookLevel.NONE : bids.get(0), asks.isEmpty() ? BookLevel.NONE : asks.get(0));
    }
}
