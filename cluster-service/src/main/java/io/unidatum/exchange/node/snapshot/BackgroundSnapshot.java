package io.unidatum.exchange.node.snapshot;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.BackgroundSnapshotTracker.Recordings;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.SnapshotTrailer;
import io.unidatum.exchange.runtime.Daemons;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One snapshot in progress. The public methods must be called on the service's thread, which only copies the state. The
 * snapshot's own thread does everything that waits for the disk or the archive. A failure loses the snapshot and
 * nothing else, because the log is kept until later ones exist.
 */
public final class BackgroundSnapshot {
    private static final Logger LOGGER = LoggerFactory.getLogger(BackgroundSnapshot.class);
    private static final int CHUNK_LENGTH = 2 * 1024 * 1024;
    private static final int SLICE_MESSAGES = 512;
    private static final long MAX_STALL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long SHRINK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long STOP_TIMEOUT_S = 4;

    private final CompletableFuture<Recordings> result = new CompletableFuture<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final ChunkQueue chunks = new ChunkQueue(result, CHUNK_LENGTH, MAX_STALL_NS);
    private final long beginNs = System.nanoTime();
    private final Throttle throttle = new Throttle(beginNs);
    private final SnapshotContext ctx;
    private final SnapshotWait wait;
    private final AeronArchive.Context archiveContext;
    private final ExchangeStateMachine machine;
    private final BooleanSupplier journalCheck;
    private final long logPosition;
    private final long sequence;
    private final long journalPosition;
    private final int encodingVersion;

    /** Whether the snapshot must leave time for commands. There are none without sessions, as in a complete stop. */
    private final boolean isPaced;

    private boolean isCopying = true;
    private long stateHash;
    private volatile boolean isJournalDurable;
    private volatile List<DirectBuffer> moduleState;

    /**
     * Prepares a snapshot at the current log position.
     *
     * @param journalCheck tells, without blocking, whether the journal is durable up to the snapshot.
     */
    public BackgroundSnapshot(
            final SnapshotContext ctx,
            final Cluster cluster,
            final ExchangeStateMachine machine,
            final BooleanSupplier journalCheck) {
        this.ctx = ctx;
        this.machine = machine;
        this.journalCheck = journalCheck;
        wait = new SnapshotWait(ctx, result);
        archiveContext = cluster.context().archiveContext().clone().idleStrategy(wait);
        logPosition = cluster.logPosition();
        sequence = machine.lastSequence();
        journalPosition = machine.journalPosition();
        encodingVersion = machine.encodingVersion();
        isPaced = !cluster.clientSessions().isEmpty();
    }

    /**
     * Loads and links the code that {@link #begin} needs, which would otherwise lengthen the pause of the first
     * snapshot.
     */
    public static void warmUp(final SnapshotContext ctx, final Cluster cluster, final ExchangeStateMachine machine) {
        machine.beginSnapshot((key, buffer, offset, length) -> {});
        new BackgroundSnapshot(ctx, cluster, machine, () -> true).stopCopying();
    }

    /** Establishes the point in time that the snapshot captures, and starts the snapshot's thread. */
    public void begin(final List<DirectBuffer> containerState) {
        ctx.tracker().onStarted(this);
        Daemons.named("snapshot").newThread(() -> run(containerState)).start();
        machine.beginSnapshot(chunks);
    }

    /** Copies the next slice of the state, if the snapshot's thread has room for it. Call this between commands. */
    public int doWork() {
        if (result.isDone()) {
            stopCopying();
            return 0;
        }
        if (!isJournalDurable) {
            isJournalDurable = journalCheck.getAsBoolean();
        }
        final long nowNs = System.nanoTime();
        if (!isCopying || !chunks.hasRoomForScan() || isPaced && !throttle.isDue(nowNs)) {
            return 0;
        }
        try {
            if (machine.continueSnapshot(SLICE_MESSAGES)) {
                isCopying = false;
                chunks.end();
            }
        } catch (final IllegalStateException ex) {
            result.completeExceptionally(ex);
        }
        throttle.onWork(nowNs, System.nanoTime());
        return 1;
    }

    /** Whether the snapshot is recorded or has failed, so that the next one can begin. */
    public boolean hasEnded() {
        return !isCopying && stopped.isDone();
    }

    /**
     * Cancels the snapshot and waits for its thread to stop. The wait is bounded, because the thread may be blocked on
     * disk I/O.
     */
    public void abandon() {
        result.cancel(false);
        stopCopying();
        stopped.completeOnTimeout(null, STOP_TIMEOUT_S, TimeUnit.SECONDS).join();
    }

    long logPosition() {
        return logPosition;
    }

    CompletableFuture<Recordings> addModuleState(final List<DirectBuffer> messages) {
        moduleState = messages;
        return result;
    }

    private void stopCopying() {
        if (isCopying) {
            isCopying = false;
            machine.abandonSnapshot();
        }
    }

    private void run(final List<DirectBuffer> containerState) {
        try {
            final Recordings recordings = write(containerState);
            ctx.tracker().onRecorded(logPosition, sequence, journalPosition, stateHash, encodingVersion);
            result.complete(recordings);
        } catch (final IOException | RuntimeException | Error ex) {
            result.completeExceptionally(ex);
        } finally {
            result.whenComplete((recordings, failure) -> log(failure));
            ctx.tracker().onStopped();
            stopped.complete(null);
        }
    }

    private Recordings write(final List<DirectBuffer> containerState) throws IOException {
        chunks.allocate();
        try (SnapshotSorter sorter = new SnapshotSorter(ctx.temporaryFile(), CHUNK_LENGTH)) {
            while (!chunks.isDrained()) {
                wait.checkRunning();
                final ByteBuffer chunk = chunks.poll();
                if (chunk == null) {
                    wait.park();
                } else {
                    sorter.add(chunk);
                    chunks.release(chunk);
                }
            }
            // Nodes and readers that start from a snapshot rely on the journal reaching its position.
            wait.until("the journal to be flushed", () -> isJournalDurable);
            wait.until("the consensus module", () -> moduleState != null);
            wait.checkRunning();
            return record(containerState, sorter);
        }
    }

    private Recordings record(final List<DirectBuffer> containerState, final SnapshotSorter sorter) throws IOException {
        try (AeronArchive archive = AeronArchive.connect(archiveContext);
                SnapshotRecording service = new SnapshotRecording(
                        archive, ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT, wait, isPaced);
                SnapshotRecording module = new SnapshotRecording(
                        archive, ConsensusModule.Configuration.SNAPSHOT_STREAM_ID_DEFAULT, wait, isPaced)) {
            service.start(containerState);
            final SnapshotTrailer trailer = new SnapshotTrailer(service);
            sorter.merge(trailer);
            // Freeing a large file at once would delay the flushes of the Raft log.
            while (isPaced && sorter.shrink()) {
                LockSupport.parkNanos(SHRINK_INTERVAL_NS);
                wait.checkRunning();
                archive.checkForErrorResponse();
            }
            while (ctx.isHeld().getAsBoolean()) {
                wait.park();
            }
            stateHash = trailer.end();
            service.finish();
            module.start(moduleState);
            module.finish();
            return new Recordings(service.keep(), module.keep());
        }
    }

    private void log(final Throwable failure) {
        if (failure == null) {
            LOGGER.info(
                    "snapshot written: sequence={} logPosition={} pauseMs={} durationMs={}",
                    sequence,
                    logPosition,
                    TimeUnit.NANOSECONDS.toMillis(ctx.tracker().facts().pauseNs()),
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs));
        } else if (result.isCancelled()) {
            LOGGER.info("snapshot abandoned: logPosition={}", logPosition);
        } else {
            LOGGER.error("snapshot failed: logPosition={} reason=\"{}\"", logPosition, failure.getMessage(), failure);
        }
    }
}
