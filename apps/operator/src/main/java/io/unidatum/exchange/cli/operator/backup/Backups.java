package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.runtime.health.HealthStatus;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes backups on a schedule and tracks the age of the latest successful one. Thread safe. */
final class Backups implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(Backups.class);
    private static final Duration FIRST_RETRY = Duration.ofSeconds(30);
    private static final Duration END = Duration.ofSeconds(5);

    private final BackupTask task;
    private final Duration interval;
    private final Clock clock;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final Thread thread = new Thread(this::run, "backups");
    private final Instant launched;
    private Instant newest;
    private String problem = "";
    private long failures;

    /** Takes a backup, and further ones while a slow part of it is running. */
    @FunctionalInterface
    interface BackupTask {
        /** Calls {@code onComplete} with the time of each backup of which all parts have succeeded. */
        void take(Consumer<Instant> onComplete) throws IOException, InterruptedException;
    }

    /**
     * Creates the scheduler, which is idle until {@link #start()}.
     *
     * @param interval the time between backups; a failed backup is retried sooner.
     * @param newest the time of the latest existing backup, or null if there is none.
     */
    Backups(final BackupTask task, final Duration interval, final Instant newest, final Clock clock) {
        this.task = task;
        this.interval = interval;
        this.newest = newest;
        this.clock = clock;
        launched = clock.instant();
    }

    Backups start() {
        thread.start();
        return this;
    }

    boolean isStopped() {
        return stop.getCount() == 0;
    }

    /**
     * Returns the values for {@code /health} and the metrics. If there is no backup yet, the age is measured from
     * launch, so that the alert still fires.
     */
    synchronized BackupsHealth health() {
        final Duration age = Duration.between(newest == null ? launched : newest, clock.instant());
        return new BackupsHealth(
                HealthStatus.upOrDegraded(problem.isEmpty()),
                newest == null ? "none" : newest.toString(),
                Math.max(0, age.toSeconds()),
                failures,
                problem.isEmpty() ? null : problem);
    }

    private void run() {
        Duration retry = FIRST_RETRY;
        try {
            while (!isStopped()) {
                if (take()) {
                    retry = FIRST_RETRY;
                    stop.await(interval.toMillis(), TimeUnit.MILLISECONDS);
                } else {
                    stop.await(min(retry, interval).toMillis(), TimeUnit.MILLISECONDS);
                    retry = min(retry.multipliedBy(2), interval);
                }
            }
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean take() throws InterruptedException {
        try {
            task.take(this::onComplete);
            return true;
        } catch (final CancellationException ex) {
            return true;
        } catch (final IOException | RuntimeException ex) {
            final String reason = reason(ex);
            LOGGER.warn("event=backup_failed reason={}", reason);
            synchronized (this) {
                problem = reason;
                failures++;
            }
            return false;
        }
    }

    private synchronized void onComplete(final Instant time) {
        newest = time;
        problem = "";
    }

    /** Describes a failure. File system exceptions include their type, because their message may be just a path. */
    static String reason(final Throwable ex) {
        return ex instanceof FileSystemException || ex.getMessage() == null ? ex.toString() : ex.getMessage();
    }

    private static Duration min(final Duration one, final Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /** Stops the scheduler. A backup in progress is aborted at its next step and its files are deleted. */
    @Override
    public void close() {
        stop.countDown();
        try {
            thread.join(END.toMillis());
            thread.interrupt();
            thread.join();
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }
}
