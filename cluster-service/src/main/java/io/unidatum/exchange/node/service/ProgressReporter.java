package io.unidatum.exchange.node.service;

import io.unidatum.exchange.engine.JournalSink;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.event.JournalFrameDecoder;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * Passes frames to the journal, and reports progress while one log entry writes very many of them. Cancelling,
 * expiring or matching millions of orders is atomic and takes seconds, in which the service would otherwise look dead.
 * Only a written frame, or work that the state machine reports, counts as progress, so a stalled disk is not concealed.
 * Confined to the service's thread.
 */
final class ProgressReporter implements JournalSink {
    /**
     * The number of frames from which an entry counts as large, equivalent to several thousand events. The clock is not
     * read for smaller entries.
     */
    static final int LARGE_ENTRY_FRAMES = 64;

    static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final JournalFrameDecoder frame = new JournalFrameDecoder();
    private final JournalSink journal;
    private final NanoClock clock;
    private final LongConsumer onProgress;
    private long frames;
    private boolean isLarge;
    private long largeSinceNs;
    private long nextReportNs;

    /** {@code onProgress} receives an estimate of the current cluster time in ns, and must not change the state. */
    ProgressReporter(final JournalSink journal, final NanoClock clock, final LongConsumer onProgress) {
        this.journal = journal;
        this.clock = clock;
        this.onProgress = onProgress;
        nextReportNs = clock.nanoTime();
    }

    @Override
    public void onFrame(
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long firstSequence,
            final int count,
            final long chainHashAfter,
            final long positionAfter) {
        journal.onFrame(buffer, offset, length, firstSequence, count, chainHashAfter, positionAfter);
        if (++frames >= LARGE_ENTRY_FRAMES) {
            frame.wrap(
                    buffer,
                    offset + MessageHeaderDecoder.ENCODED_LENGTH,
                    JournalFrameDecoder.BLOCK_LENGTH,
                    JournalFrameDecoder.SCHEMA_VERSION);
            onProgress(frame.time());
        }
    }

    /** Called after each log entry. The commands of a group count together, because nothing else runs between them. */
    void onEntryEnd() {
        frames = 0;
        isLarge = false;
    }

    @Override
    public void onProgress(final long timeNs) {
        final long nowNs = clock.nanoTime();
        if (!isLarge) {
            isLarge = true;
            largeSinceNs = nowNs;
        }
        if (nowNs - nextReportNs >= 0) {
            nextReportNs = nowNs + INTERVAL_NS;
            onProgress.accept(timeNs + nowNs - largeSinceNs);
        }
    }
}
