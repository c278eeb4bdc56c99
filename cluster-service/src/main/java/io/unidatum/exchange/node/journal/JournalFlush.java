package io.unidatum.exchange.node.journal;

import io.aeron.CommonContext;
import io.aeron.Subscription;
import io.aeron.archive.Archive;
import io.unidatum.exchange.node.archive.RecordingExtent;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.runtime.Daemons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Flushes the journal in the background instead of in the archive, so that no order waits for it. The journal can be
 * regenerated from the log, so it needs to be durable only up to a snapshot. It is still flushed several times per
 * second, which keeps snapshots short and stops log flushes from queuing behind one large flush. Nothing is flushed at
 * sync level 0.
 *
 * <p>Confined to the service's thread.
 */
public final class JournalFlush {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Archive archive;
    private final Executor executor;
    private final boolean isWanted;
    private long flushed;
    private long nextNs = System.nanoTime();

    /** The flush in progress, which completes with the flushed position; null if there is none. */
    private CompletableFuture<Long> flush;

    /** Creates a flusher with a dedicated thread that exits when idle. */
    public JournalFlush(final Archive archive) {
        this(
                archive,
                new ThreadPoolExecutor(
                        0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), Daemons.named("journal-flush")));
    }

    /** Creates a flusher that runs its blocking disk calls on the given executor. */
    public JournalFlush(final Archive archive, final Executor executor) {
        this.archive = archive;
        this.executor = executor;
        isWanted = archive.context().fileSyncLevel() > 0;
    }

    /** Starts from the snapshot's position, because data that an earlier run recorded after it may not be on disk. */
    void open(final long position) {
        flushed = position;
    }

    /**
     * Whether this class, rather than the archive, flushes the given recorded stream. That is true only for the journal
     * that the local service writes, not for a journal being copied from another member.
     */
    public static boolean covers(final Subscription recorded) {
        return recorded.streamId() == JournalLayout.STREAM_ID
                && recorded.channel().startsWith(CommonContext.IPC_CHANNEL);
    }

    /** Whether a flush is in progress. Its files must not be deleted until it completes. */
    boolean isBusy() {
        if (flush != null && flush.isDone()) {
            try {
                flushed = flush.join();
            } catch (final CompletionException ex) {
                throw new JournalException("the journal cannot be flushed, check the disk: " + ex.getCause());
            }
            flush = null;
        }
        return flush != null;
    }

    /** Records that the journal was truncated. No flush may be in progress. */
    void onCut(final long position) {
        flushed = Math.min(flushed, position);
    }

    /** Begins a flush if one is due. */
    void poll(final RecordingExtent journal, final long recorded, final long nowNs) {
        if (nowNs - nextNs >= 0) {
            nextNs = nowNs + INTERVAL_NS;
            hasReached(journal, recorded);
        }
    }

    /**
     * Returns whether the journal is durable up to a recorded position, and starts a flush if one is needed.
     *
     * @throws JournalException if a flush has failed.
     */
    boolean hasReached(final RecordingExtent journal, final long position) {
        if (isWanted && !isBusy() && flushed < position) {
            final long from = flushed;
            flush = CompletableFuture.supplyAsync(() -> flush(journal, from, position), executor);
        }
        return !isWanted || flushed >= position;
    }

    private long flush(final RecordingExtent journal, final long from, final long to) {
        final Path archiveDir = archive.context().archiveDir().toPath();
        for (long base = journal.segmentBase(from); base < to; base += journal.segmentLength()) {
            force(journal.file(archiveDir, base));
            if (base >= from) {
                // Make the new file's directory entry durable.
                force(archiveDir);
            }
        }
        return to;
    }

    private void force(final Path file) {
        try (FileChannel channel = FileChannel.open(file)) {
            channel.force(archive.context().fileSyncLevel() > 1);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
