package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReaderStatus;

/** Where the journal comes from: the cluster's archives, or a test's own frames. */
interface JournalSource {
    /** Begins to read behind a point. One thread polls and closes the feed; the handler is called from its polls. */
    Feed open(JournalPoint startAfter, JournalHandler handler);

    /** A journal that is being read. */
    interface Feed extends AutoCloseable {
        /** Passes on a bounded amount of what is there; returns 0 if there was nothing to do. */
        int poll();

        /** A snapshot of how the reader stands. Any thread may call this. */
        JournalReaderStatus status();

        @Override
        void close();
    }
}
