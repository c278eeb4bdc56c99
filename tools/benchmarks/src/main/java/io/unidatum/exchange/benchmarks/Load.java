package io.unidatum.exchange.benchmarks;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

/** Generates load and measures request latency. Each {@link Line} has at most one request in flight. */
public final class Load {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(20);

    private final Sample sample = new Sample();
    private final BlockingDeque<Line> free;
    private final CountDownLatch finished;
    private final long startNs = System.nanoTime();
    private final long durationNs;
    private final long leadInNs;

    /** {@code free} queues the idle lines of a fixed-rate load; if it is null, each line sends back to back. */
    private Load(final int awaited, final long durationNs, final long leadInNs, final BlockingDeque<Line> free) {
        finished = new CountDownLatch(awaited);
        this.durationNs = durationNs;
        this.leadInNs = leadInNs;
        this.free = free;
    }

    /**
     * A request channel to the exchange. Responses may arrive on any thread, but those to one request must not be
     * concurrent.
     */
    public abstract static class Line {
        private final int commands;
        private Load load;
        private long sinceNs;
        private long sentNs;
        private int open;
        private boolean isRefused;

        /** Creates a line whose requests each contain the given number of commands. */
        protected Line(final int commands) {
            this.commands = commands;
        }

        /** Sends the next request; returns false on back pressure. */
        protected abstract boolean send();

        /** Records the response to one command of the current request. */
        protected final void answered(final boolean isAccepted) {
            synchronized (load) {
                load.sample.answered(isAccepted);
            }
            end();
        }

        /** Records that the exchange refused one command of the current request because of overload. */
        protected final void refused() {
            synchronized (load) {
                load.sample.refused();
            }
            isRefused = true;
            end();
        }

        /** Records that one command of the current request failed without a response. */
        protected final void failed() {
            synchronized (load) {
                load.sample.failed();
            }
            end();
        }

        private void end() {
            if (--open == 0) {
                load.onDone(this);
            }
        }

        private void send(final Load by, final long fromNs) {
            load = by;
            sinceNs = fromNs;
            sentNs = System.nanoTime();
            open = commands;
            isRefused = false;
            while (!send()) {
                if (System.nanoTime() - fromNs > TIMEOUT_NS) {
                    throw new IllegalStateException("timed out sending a request");
                }
                LockSupport.parkNanos(PARK_NS);
            }
        }
    }

    /** Starts a closed-loop load: each line sends requests back to back for the given duration. */
    public static Load start(final Collection<? extends Line> lines, final long durationNs) {
        final Load load = new Load(lines.size(), durationNs, 0, null);
        for (final Line line : lines) {
            line.send(load, System.nanoTime());
        }
        return load;
    }

    /** Waits for all requests to complete and returns the measurements. */
    public Sample await() throws InterruptedException {
        if (!finished.await(durationNs + TIMEOUT_NS, TimeUnit.NANOSECONDS)) {
            throw new IllegalStateException("no response within a minute");
        }
        return sample;
    }

    /** Sends {@code times} requests, pausing before each. */
    public static Sample paused(final Line line, final long pauseMs, final long times) throws InterruptedException {
        final Sample sample = new Sample();
        for (long i = 0; i < times; i++) {
            Thread.sleep(pauseMs);
            sample.add(start(List.of(line), 0).await());
        }
        sample.duration(0);
        return sample;
    }

    /**
     * Runs an open-loop load at a fixed rate. Time spent waiting for a free line counts towards a request's latency.
     */
    public static Sample open(final Collection<? extends Line> lines, final long intervalNs, final long durationNs)
            throws InterruptedException {
        return open(lines, Schedule.even(intervalNs, durationNs));
    }

    /** Runs an open-loop load. Latency is measured from each request's intended send time. */
    public static Sample open(final Collection<? extends Line> lines, final Schedule schedule)
            throws InterruptedException {
        return open(lines, schedule, delayNs -> {});
    }

    /**
     * Runs an open-loop load, and reports how punctual it is.
     *
     * @param delays receives the time in ns from when each request was due until a line was ready to send it.
     */
    public static Sample open(
            final Collection<? extends Line> lines, final Schedule schedule, final LongConsumer delays)
            throws InterruptedException {
        final long[] dueTimesNs = schedule.dueTimesNs();
        final Load load = new Load(
                dueTimesNs.length, schedule.durationNs(), schedule.leadInNs(), new LinkedBlockingDeque<>(lines));
        for (final long offsetNs : dueTimesNs) {
            final long dueNs = load.startNs + offsetNs;
            for (long waitNs = dueNs - System.nanoTime(); waitNs > 0; waitNs = dueNs - System.nanoTime()) {
                LockSupport.parkNanos(waitNs);
            }
            final Line line = load.free.poll(TIMEOUT_NS, TimeUnit.NANOSECONDS);
            if (line == null) {
                throw new IllegalStateException("no response within a minute");
            }
            final long delayNs = System.nanoTime() - dueNs;
            if (delayNs > schedule.maxDelayNs()) {
                load.giveUp(line);
            } else {
                line.send(load, dueNs);
            }
            delays.accept(delayNs);
        }
        return load.await();
    }

    private synchronized void giveUp(final Line line) {
        for (int i = 0; i < line.commands; i++) {
            sample.gaveUp();
        }
        free.add(line);
        finished.countDown();
    }

    private void onDone(final Line line) {
        final long nowNs = System.nanoTime();
        synchronized (this) {
            final boolean isTimed = line.sinceNs - startNs >= leadInNs;
            if (isTimed && line.isRefused) {
                sample.refusalLatency(nowNs - line.sinceNs);
            } else if (isTimed) {
                sample.latency(nowNs - line.sinceNs);
            }
            if (isTimed) {
                sample.latencyFromSending(nowNs - line.sentNs, line.isRefused);
            }
            sample.duration(nowNs - startNs);
        }
        if (free == null && nowNs - startNs < durationNs) {
            line.send(this, nowNs);
            return;
        }
        if (free != null) {
            // Like a client's connection pool, reuse the most recent connection first.
            free.addFirst(line);
        }
        finished.countDown();
    }
}
