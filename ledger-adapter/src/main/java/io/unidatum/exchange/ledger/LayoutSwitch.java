package io.unidatum.exchange.ledger;

import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.health.HealthStatus;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the writer changes the database's layout. It switches to the compact layout once the journal has reached
 * encoding version 11, and drops the {@link AccountIndexes} at version 13. Each change is made between two batches. A
 * batch can be written before or after a change, so a change that is not possible yet is retried with capped
 * exponential back-off while the ledger goes on. Writer thread only, except for {@link #health}.
 */
final class LayoutSwitch implements HealthSection {
    private static final Logger LOGGER = LoggerFactory.getLogger(LayoutSwitch.class);
    private static final long FIRST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Health is degraded once the pause has grown to this, which takes 16 s. */
    private static final long MAX_PAUSE_NS = TimeUnit.SECONDS.toNanos(30);

    private final LedgerStore store;
    private final NanoClock clock;
    private boolean isSwitched;
    private boolean hasAccountIndexes;
    private long encodingVersion;
    private long pauseNs = FIRST_PAUSE_NS;
    private long notBeforeNs;
    private volatile Diagnosis diagnosis = Diagnosis.UP;

    LayoutSwitch(final LedgerStore store, final NanoClock clock) {
        this.store = store;
        this.clock = clock;
        notBeforeNs = clock.nanoTime();
    }

    @Override
    public String name() {
        return "layout";
    }

    @Override
    public Diagnosis health() {
        return diagnosis;
    }

    /** Reloads the state, because another adapter, a failover or a restore may have changed it. */
    void onActive() throws SQLException {
        isSwitched = store.isLayoutSwitched();
        hasAccountIndexes = store.hasAccountIndexes();
        encodingVersion = store.encodingVersion();
        if (!isDue()) {
            diagnosis = Diagnosis.UP;
        }
    }

    /** Leaves the switch, and reporting on it, to the active adapter. */
    void onStandby() {
        diagnosis = Diagnosis.UP;
    }

    /** Call before writing a batch, so that a new exchange stores its first order in the compact layout. */
    void onBatch(final JournalBatch batch) {
        encodingVersion = Math.max(encodingVersion, batch.encodingVersion);
    }

    /**
     * Attempts the changes that are due.
     *
     * @throws SQLException if the connection failed; {@link #onActive} then finds out whether a change was made.
     */
    void poll() throws SQLException {
        while (isDue() && clock.nanoTime() - notBeforeNs >= 0) {
            if (!attempt()) {
                return;
            }
        }
    }

    private boolean isDue() {
        return isSwitched
                ? hasAccountIndexes && encodingVersion >= EncodingVersions.CUTOFFS
                : encodingVersion >= EncodingVersions.GROUPS;
    }

    /** Attempts the next change, and returns whether it was made. */
    private boolean attempt() throws SQLException {
        final long startNs = clock.nanoTime();
        final Optional<String> hindrance;
        try {
            hindrance = isSwitched ? store.dropAccountIndexes() : store.switchLayout();
        } finally {
            // Also back off from an attempt that broke the connection, so that batches are written in between.
            notBeforeNs = clock.nanoTime() + pauseNs;
            pauseNs = Math.min(2 * pauseNs, MAX_PAUSE_NS);
        }
        if (hindrance.isPresent()) {
            onPostponed(hindrance.get());
            return false;
        }
        final long tookMs = TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - startNs);
        if (isSwitched) {
            hasAccountIndexes = false;
            LOGGER.info("event=account_indexes_dropped pause_ms={}", tookMs);
        } else {
            isSwitched = true;
            LOGGER.info("event=layout_switched pause_ms={}", tookMs);
        }
        notBeforeNs = startNs;
        pauseNs = FIRST_PAUSE_NS;
        diagnosis = Diagnosis.UP;
        return true;
    }

    private void onPostponed(final String hindrance) {
        final String message = isSwitched
                ? "two unused indexes of trades slow the ledger down, and their removal waits: " + hindrance
                : "the ledger is written in the original layout, and the switch waits: " + hindrance;
        if (!message.equals(diagnosis.message())) {
            LOGGER.warn("event=layout_switch_waits message=\"{}\"", message);
        }
        diagnosis = Diagnosis.of(HealthStatus.upOrDegraded(pauseNs < MAX_PAUSE_NS), message);
    }
}
