package io.unidatum.exchange.apitests.fix;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import quickfix.SystemTime;
import quickfix.SystemTimeSource;

/** Replaces the clock of all QuickFIX/J sessions in this process until it is closed. It moves only when advanced. */
final class FixClock implements SystemTimeSource, AutoCloseable {
    private final AtomicLong nowMs = new AtomicLong(System.currentTimeMillis());
    private final long monotonicOffsetNs = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(nowMs.get());

    FixClock() {
        SystemTime.setTimeSource(this);
    }

    void advance(final Duration step) {
        nowMs.addAndGet(step.toMillis());
    }

    @Override
    public long getTime() {
        return nowMs.get();
    }

    @Override
    public long getTimeFromNanos() {
        return TimeUnit.MILLISECONDS.toNanos(getTime()) + monotonicOffsetNs;
    }

    @Override
    public LocalDateTime getNow() {
        return LocalDateTime.ofInstant(Instant.ofEpochMilli(getTime()), ZoneOffset.UTC);
    }

    @Override
    public void close() {
        SystemTime.setTimeSource(null);
    }
}
