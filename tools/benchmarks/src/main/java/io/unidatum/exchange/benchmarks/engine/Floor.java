package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.protocol.JournalLayout;
import org.agrona.concurrent.UnsafeBuffer;

/** The baseline that no state machine can beat: it reads the log, and copies frames into a journal. */
final class Floor {
    private final RecordingRing ring = new RecordingRing();
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[JournalLayout.MTU_LENGTH]);
    private final CpuTime time = new CpuTime();

    /** Returns the CPU time in ns to read the log once and to write frames of the given total length. */
    long cpu(final CommandLog log, final long frames, final long bytes) {
        final int length = (int) Math.min(frame.capacity(), bytes / Math.max(1, frames));
        time.start();
        long sum = 0;
        for (int at = 0; at < log.end(); at += Long.BYTES) {
            sum += log.buffer().getLong(at);
        }
        frame.putLong(0, sum);
        for (long i = 0; i < frames; i++) {
            ring.append(frame, 0, length - JournalLayout.DATA_HEADER_LENGTH);
        }
        time.stop();
        return time.cpu();
    }
}
