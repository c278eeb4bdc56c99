package io.unidatum.exchange.node.disk;

import io.aeron.archive.WriteListener;
import io.micrometer.core.instrument.Timer;
import io.unidatum.exchange.runtime.Metrics;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.NanoClock;

/**
 * Measures how long the Raft log takes to write and flush. A stalled write never reaches the histogram, so the age of
 * the write in progress is a metric too. One thread writes, without allocating; any thread may read the metrics.
 */
public final class FlushTimes implements WriteListener {
    private static final long IDLE = Long.MIN_VALUE;
    private static final double NS_PER_SECOND = 1e9;

    private final AtomicLong beginNs = new AtomicLong(IDLE);
    private final NanoClock clock;
    private volatile Timer histogram;

    public FlushTimes(final NanoClock clock) {
        this.clock = clock;
    }

    /** Registers the metrics. Earlier writes are not counted. */
    public void measure(final Metrics metrics) {
        histogram = metrics.latency("exchange_node_log_flush_seconds", "Time to write and flush a part of the log");
        metrics.gauge(
                "exchange_node_log_flush_pending_seconds",
                "Age of the log's write in progress; 0 if there is none",
                this::pendingSeconds);
    }

    @Override
    public void onWriteBegin() {
        beginNs.setRelease(clock.nanoTime());
    }

    @Override
    public void onWriteEnd() {
        if (histogram != null) {
            histogram.record(clock.nanoTime() - beginNs.get(), TimeUnit.NANOSECONDS);
        }
        beginNs.setRelease(IDLE);
    }

    private double pendingSeconds() {
        final long begin = beginNs.get();
        return begin == IDLE ? 0 : (clock.nanoTime() - begin) / NS_PER_SECOND;
    }
}
