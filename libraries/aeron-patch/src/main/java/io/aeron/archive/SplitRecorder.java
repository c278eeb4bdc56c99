package io.aeron.archive;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AgentTerminationException;

/**
 * The recorder of an archive with a {@link LogThreadContext}. It passes the log's sessions to a {@link LogRecorder},
 * and runs all others itself. Confined to the conductor's thread.
 */
final class SplitRecorder extends ArchiveConductor.Recorder {
    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final ArchiveConductor conductor;
    private final Archive.Context ctx;
    private final LogRecorder logRecorder;
    private final AgentRunner runner;
    private final long writeTimeoutNs;

    SplitRecorder(final ArchiveConductor conductor, final Archive.Context ctx) {
        super(ctx.countedErrorHandler(), ctx);
        this.conductor = conductor;
        this.ctx = ctx;
        logRecorder = new LogRecorder(errorHandler, ctx.nanoClock());
        runner = new AgentRunner(ctx.logThread().idleStrategy(), errorHandler, null, logRecorder);
        writeTimeoutNs = ctx.aeron().context().interServiceTimeoutNs();
    }

    @Override
    public void onStart() {
        AgentRunner.startOnThread(runner, ctx.logThread().threadFactory());
    }

    @Override
    public int doWork() {
        checkDisk();
        return closeEnded() + super.doWork();
    }

    @Override
    protected void addSession(final RecordingSession session) {
        if (ctx.isOnLogThread(session.subscription())) {
            logRecorder.offer(session);
        } else {
            super.addSession(session);
        }
    }

    @Override
    protected void closeSession(final RecordingSession session) {
        conductor.closeRecordingSession(session);
    }

    @Override
    protected void abort() {
        stopLogThread();
    }

    @Override
    protected void preSessionsClose() {
        stopLogThread();
        closeEnded();
    }

    /**
     * Ends the archive if a write to the log takes as long as the media driver would tolerate on the conductor's
     * thread. The disk is then stuck rather than slow, and the member would otherwise wait for it indefinitely.
     */
    private void checkDisk() {
        if (logRecorder.busyNs() > writeTimeoutNs) {
            throw new AgentTerminationException("a write to the Raft log has taken over "
                    + TimeUnit.NANOSECONDS.toSeconds(writeTimeoutNs) + " s: check the disk");
        }
    }

    private int closeEnded() {
        int count = 0;
        RecordingSession session;
        while ((session = logRecorder.pollEnded()) != null) {
            closeSession(session);
            count++;
        }
        return count;
    }

    /** Waits even if interrupted, because the memory that the thread uses is about to be unmapped. */
    private void stopLogThread() {
        boolean wasInterrupted = Thread.interrupted();
        runner.close();
        while (!runner.isClosed()) {
            wasInterrupted |= Thread.interrupted();
            LockSupport.parkNanos(PARK_NS);
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
