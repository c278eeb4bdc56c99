package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.journal.JournalPoint;

/**
 * An immutable snapshot of the writer's state, for {@code /health}.
 *
 * @param committedTimeNs cluster time of the last event written, ns; 0 if none was.
 * @param problem the reason why PostgreSQL is unavailable; empty if it is available.
 * @param busySinceMs the start of the PostgreSQL call in progress, in epoch ms; 0 if there is none.
 * @param lastResponseMs the time of PostgreSQL's last response, in epoch ms; 0 if there was none.
 * @param rowsWritten since the start of the process.
 * @param batchesWritten since the start of the process.
 * @param reloads the number of unexpected changes to the stored position since the process started.
 */
public record WriterState(
        Role role,
        JournalPoint committed,
        long committedTimeNs,
        String problem,
        long busySinceMs,
        long lastResponseMs,
        long rowsWritten,
        long batchesWritten,
        long reloads) {
    static final WriterState INITIAL =
            new WriterState(Role.WAITING, JournalPoint.START, 0, "not contacted yet", 0, 0, 0, 0, 0);

    /** The adapter's role in writing the ledger. */
    enum Role {
        /** This adapter is waiting for PostgreSQL, or for the upgrade of the exchange. */
        WAITING,
        /** Another adapter is the writer. */
        STANDBY,
        /** This adapter is the writer. */
        ACTIVE
    }

    WriterState active(final JournalPoint point, final long nowMs) {
        return new WriterState(Role.ACTIVE, point, committedTimeNs, "", 0, nowMs, rowsWritten, batchesWritten, reloads);
    }

    WriterState standby(final long nowMs) {
        return new WriterState(
                Role.STANDBY, committed, committedTimeNs, "", 0, nowMs, rowsWritten, batchesWritten, reloads);
    }

    WriterState awaitingUpgrade(final long nowMs) {
        return new WriterState(
                Role.WAITING, committed, committedTimeNs, "", 0, nowMs, rowsWritten, batchesWritten, reloads);
    }

    boolean awaitsUpgrade() {
        return role == Role.WAITING && problem.isEmpty() && busySinceMs == 0;
    }

    WriterState down(final String why) {
        return new WriterState(
                Role.WAITING, committed, committedTimeNs, why, 0, lastResponseMs, rowsWritten, batchesWritten, reloads);
    }

    WriterState busySince(final long nowMs) {
        return new WriterState(
                role, committed, committedTimeNs, problem, nowMs, lastResponseMs, rowsWritten, batchesWritten, reloads);
    }

    WriterState wrote(final int rows, final long timeNs) {
        return new WriterState(
                role,
                committed,
                timeNs,
                problem,
                busySinceMs,
                lastResponseMs,
                rowsWritten + rows,
                batchesWritten + 1,
                reloads);
    }

    WriterState reloaded() {
        return new WriterState(
                role,
                committed,
                committedTimeNs,
                problem,
                busySinceMs,
                lastResponseMs,
                rowsWritten,
                batchesWritten,
                reloads + 1);
    }
}
