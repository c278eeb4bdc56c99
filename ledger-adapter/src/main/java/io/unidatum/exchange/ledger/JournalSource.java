package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReaderStatus;

/** A source of journal frames: the cluster's archives, or a stub in tests and benchmarks. */
public interface JournalSource {
    /** Starts reading after a point. One thread polls and closes the feed; the handler is called from its polls. */
    Feed open(JournalPoint startAfter, JournalHandler handler);

    /** Returns the encoding version that the exchange has reached; 0 if that is unknown. May block for seconds. */
    int encodingVersion();

    /** An open journal reader. */
    interface Feed extends AutoCloseable {
        /** Delivers a bounded number of frames to the handler, and returns the work count. */
        int poll();

        /** Returns a snapshot of the reader's status. Thread safe. */
        JournalReaderStatus status();

        @Override
        void close();
    }
}
