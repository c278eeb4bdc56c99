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
 * Flushes the journal in the archive's stead, so that no order waits for it. The log gives the journal again, so it
 * must be on the disk only up to a snapshot. It is flushed some times a second all the same: a snapshot then waits
 * for little, and the log's flushes do not queue behind a long one. At sync level 0 nothing is flushed.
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

    /** Gives the position that it has reached; null if none is under way. */
    private CompletableFuture<Long> flush;

    /** Flushes on a thread of its own, which ends when it is no longer used. */
    public JournalFlush(final Archive archive) {
        this(
                archive,
                new ThreadPoolExecutor(
                        0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), Daemons.named("journal-flush")));
    }

    /**
     * Constructs it.
     *
     * @param executor waits for the disk.
     */
    public JournalFlush(final Archive archive, final Executor executor) {
        this.archive = archive;
        this.executor = executor;
        isWanted = archive.context().fileSyncLevel() > 0;
    }

    /** Takes note of the snapshot's position: what an earlier run recorded behind it may not be on the disk yet. */
    void open(final long position) {
        flushed = position;
    }

    /** Selects the journal that the service writes. A copy from another member is still flushed by the archive. */
    public static boolean covers(final Subscription recorded) {
        return recorded.streamId() == JournalLayout.STREAM_ID
                && recorded.channel().startsWith(CommonContext.IPC_CHANNEL);
    }

    /** Whether a flush is under way, whose files must stay. */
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

    /** To be called when the journal has been cut back, while no flush is under way. */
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
     * Whether the disk has the journal up to a position that is recorded; if not, it is on its way.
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
                // The name of a new file.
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
