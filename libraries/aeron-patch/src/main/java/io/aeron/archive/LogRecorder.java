package io.aeron.archive;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.concurrent.CountedErrorHandler;
import org.agrona.concurrent.NanoClock;

/**
 * Runs recording sessions on the log's thread. The conductor hands a session over with {@link #offer}, and takes it
 * back with {@link #pollEnded} to close it. These two methods and {@link #busyNs} are thread safe.
 */
final class LogRecorder extends SessionWorker<RecordingSession> {
    private static final long IDLE = Long.MIN_VALUE;

    private final Queue<RecordingSession> offered = new ConcurrentLinkedQueue<>();
    private final Queue<RecordingSession> ended = new ConcurrentLinkedQueue<>();
    private final NanoClock clock;
    private volatile long cycleBeginNs = IDLE;

    LogRecorder(final CountedErrorHandler errorHandler, final NanoClock clock) {
        super("log-recorder", errorHandler);
        this.clock = clock;
    }

    void offer(final RecordingSession session) {
        offered.add(session);
    }

    /** Returns a session that this thread no longer uses, or null. */
    RecordingSession pollEnded() {
        return ended.poll();
    }

    /** Returns how long the current duty cycle has lasted, or 0 between two cycles. */
    long busyNs() {
        final long beginNs = cycleBeginNs;
        return beginNs == IDLE ? 0 : clock.nanoTime() - beginNs;
    }

    @Override
    public int doWork() {
        cycleBeginNs = clock.nanoTime();
        try {
            return addOffered() + super.doWork();
        } finally {
            cycleBeginNs = IDLE;
        }
    }

    @Override
    protected void preSessionsClose() {
        addOffered();
    }

    @Override
    protected void closeSession(final RecordingSession session) {
        ended.add(session);
    }

    private int addOffered() {
        int count = 0;
        RecordingSession session;
        while ((session = offered.poll()) != null) {
            addSession(session);
            count++;
        }
        return count;
    }
}
