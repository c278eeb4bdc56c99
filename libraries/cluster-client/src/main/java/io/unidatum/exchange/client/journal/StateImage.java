package io.unidatum.exchange.client.journal;

import io.aeron.Aeron;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.time.ProcessClock;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds and reads the newest complete snapshot of the exchange's state in the members' archives. */
public final class StateImage {
    private static final Logger LOG = LoggerFactory.getLogger(StateImage.class);
    private static final SnapshotMessageHandler NO_OP_HANDLER =
            (templateId, buffer, offset, blockLength, version) -> {};

    /** Timeout for a response or a stalled replay, after which the next member is tried. */
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    /** Time to wait for the other members after the first one has connected. */
    private static final long CONNECT_GRACE_NS = TimeUnit.SECONDS.toNanos(1);

    private StateImage() {}

    /** A member's archive, its remaining candidate snapshots, and the sequence of the newest candidate. */
    private static final class Source {
        private final SnapshotArchive archive;
        private final Deque<SnapshotArchive.Recording> recordings;
        private long newestSequence = -1;

        Source(final SnapshotArchive archive) {
            this.archive = archive;
            this.recordings = archive.recordings();
            findNewest();
        }

        void findNewest() {
            newestSequence = -1;
            while (!recordings.isEmpty()) {
                final SnapshotDispatcher reader = new SnapshotDispatcher(NO_OP_HANDLER);
                final String damage = archive.read(recordings.peekFirst(), reader, true);
                if (damage == null) {
                    newestSequence = reader.point().sequence();
                    return;
                }
                warn(damage);
                recordings.removeFirst();
            }
        }

        void warn(final String damage) {
            LOG.warn(
                    "action=state-image-skip member={} recording={} reason=\"{}\"",
                    archive.member().memberId(),
                    recordings.peekFirst().recordingId(),
                    damage);
        }
    }

    /**
     * Loads the newest snapshot from any reachable member, blocking the caller. The snapshot is read twice so that its
     * message order, count and checksum are verified before the handler sees it. Corrupt snapshots are skipped.
     *
     * @return the point at which the journal continues after the image. If there is no complete snapshot, the result is
     *     empty, the handler was not called, and reading should begin at {@link JournalPoint#START}.
     * @throws IllegalStateException if no archive is reachable, or the last one fails during the load.
     * @throws RuntimeException if the handler throws.
     */
    public static Optional<JournalPoint> load(final JournalAccess journal, final SnapshotMessageHandler handler) {
        return load(journal, TIMEOUT_NS, handler);
    }

    static Optional<JournalPoint> load(
            final JournalAccess journal, final long timeoutNs, final SnapshotMessageHandler handler) {
        Objects.requireNonNull(journal.aeronDirectoryName(), "aeronDirectoryName");
        Checks.check(!journal.members().isEmpty(), "a cluster has at least one member");
        final List<SnapshotArchive> archives = new ArrayList<>();
        try (Aeron aeron = Aeron.connect(new Aeron.Context()
                .epochClock(ProcessClock.INSTANCE)
                .aeronDirectoryName(journal.aeronDirectoryName())
                .clientName("state-image")
                .useConductorAgentInvoker(true)
                .subscriberErrorHandler(ex -> LOG.warn("action=state-image-aeron", ex))
                .errorHandler(ex -> LOG.warn("action=state-image-aeron", ex)))) {
            try {
                final List<Source> sources = new ArrayList<>();
                for (final SnapshotArchive archive : connect(journal, timeoutNs, aeron, archives)) {
                    try {
                        sources.add(new Source(archive));
                    } catch (final RuntimeException ex) {
                        LOG.warn(
                                "action=state-image-skip member={} reason=\"{}\"",
                                archive.member().memberId(),
                                ex.getMessage());
                    }
                }
                if (sources.isEmpty()) {
                    throw new IllegalStateException("no member's archive answers: is the cluster running?");
                }
                return load(sources, handler);
            } finally {
                CloseHelper.quietCloseAll(archives);
            }
        }
    }

    private static Optional<JournalPoint> load(final List<Source> sources, final SnapshotMessageHandler handler) {
        String failure = null;
        while (true) {
            Source newest = null;
            for (final Source source : sources) {
                if (source.newestSequence >= 0 && (newest == null || source.newestSequence > newest.newestSequence)) {
                    newest = source;
                }
            }
            if (newest == null) {
                if (failure != null) {
                    throw new IllegalStateException("the archive with the last snapshot failed: " + failure);
                }
                return Optional.empty();
            }
            try {
                String damage = newest.archive.read(
                        newest.recordings.peekFirst(), new SnapshotDispatcher(NO_OP_HANDLER), false);
                final SnapshotDispatcher reader = new SnapshotDispatcher(handler);
                if (damage == null) {
                    damage = newest.archive.read(newest.recordings.peekFirst(), reader, false);
                    failure = damage;
                }
                if (damage == null) {
                    LOG.info(
                            "action=state-image-loaded member={} recording={} sequence={}",
                            newest.archive.member().memberId(),
                            newest.recordings.peekFirst().recordingId(),
                            reader.point().sequence());
                    return Optional.of(reader.point());
                }
                newest.warn(damage);
                newest.recordings.removeFirst();
                newest.findNewest();
            } catch (final JournalStopException ex) {
                throw (RuntimeException) ex.getCause();
            } catch (final RuntimeException ex) {
                newest.warn(ex.toString());
                failure = ex.getMessage();
                sources.remove(newest);
                if (sources.isEmpty()) {
                    throw new IllegalStateException("the last member's archive failed: " + ex.getMessage(), ex);
                }
            }
        }
    }

    private static List<SnapshotArchive> connect(
            final JournalAccess journal,
            final long timeoutNs,
            final Aeron aeron,
            final List<SnapshotArchive> archives) {
        for (final MemberEndpoints member : journal.members()) {
            archives.add(new SnapshotArchive(aeron, member, journal.replayHost(), timeoutNs));
        }
        final IdleStrategy idle = new SleepingMillisIdleStrategy(1);
        final List<SnapshotArchive> waiting = new ArrayList<>(archives);
        final List<SnapshotArchive> connected = new ArrayList<>();
        long deadlineNs = System.nanoTime() + timeoutNs;
        while (!waiting.isEmpty() && System.nanoTime() - deadlineNs < 0) {
            aeron.conductorAgentInvoker().invoke();
            for (int i = waiting.size() - 1; i >= 0; i--) {
                final SnapshotArchive archive = waiting.get(i);
                try {
                    archive.poll();
                    if (archive.isConnected()) {
                        waiting.remove(i);
                        connected.add(archive);
                        deadlineNs = Math.min(deadlineNs, System.nanoTime() + CONNECT_GRACE_NS);
                    }
                } catch (final RuntimeException ex) {
                    waiting.remove(i);
                    LOG.warn(
                            "action=state-image-skip member={} reason=\"{}\"",
                            archive.member().memberId(),
                            ex.getMessage());
                }
            }
            idle.idle();
        }
        return connected;
    }
}
