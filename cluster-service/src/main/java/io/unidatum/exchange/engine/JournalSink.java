package io.unidatum.exchange.engine;

import io.unidatum.exchange.engine.journal.FrameSink;

/** The host's end of the journal. It receives completed frames in order, on the state machine's thread. */
@FunctionalInterface
public interface JournalSink extends FrameSink {
    /**
     * Called repeatedly while a command works for long without writing frames. It must not query or change the state,
     * which is inconsistent meanwhile.
     *
     * @param timeNs the command's cluster time.
     */
    default void onProgress(final long timeNs) {}
}
