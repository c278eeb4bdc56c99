package io.unidatum.exchange.node.archive;

import org.agrona.concurrent.Agent;

/** Flushes the {@link PositionFile} when it has changed. Runs on its own thread, so that no command waits for it. */
public final class PositionFlush implements Agent {
    /** The interval between flushes, which determines how stale the positions can be after a power cut. */
    public static final long INTERVAL_MS = 250;

    private final PositionFile positions;
    private long flushedExecuted;
    private long flushedLogEnd;

    public PositionFlush(final PositionFile positions) {
        this.positions = positions;
    }

    /** Flushes the file if it has changed. Always returns 0, so that the thread idles between flushes. */
    @Override
    public int doWork() {
        final long executed = positions.executed();
        final long logEnd = positions.minLogEnd();
        if (executed != flushedExecuted || logEnd != flushedLogEnd) {
            positions.flush();
            flushedExecuted = executed;
            flushedLogEnd = logEnd;
        }
        return 0;
    }

    @Override
    public void onClose() {
        doWork();
    }

    @Override
    public String roleName() {
        return "position-flush";
    }
}
