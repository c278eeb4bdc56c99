package io.unidatum.exchange.cli.operator.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

/** A way to back up PostgreSQL. {@link #markRestorePoint} may be called while {@link #takeBase} is running. */
interface DatabaseBackups {
    /** Limits a copy of the whole database, which takes about a day for ten terabytes. */
    Duration COPY_TIMEOUT = Duration.ofDays(7);

    /** A finished backup of the database that waits to be paired with a later one of the nodes. */
    @FunctionalInterface
    interface Result {
        void storeIn(StoredBackup backup) throws IOException;
    }

    /** Whether the schedule calls for a new base backup. */
    boolean isBaseDue(Instant now) throws IOException, InterruptedException;

    /** Copies the database, which may take hours. */
    Result takeBase(Instant now) throws IOException, InterruptedException;

    /** Fails if the newest base backup found damage in the database. */
    default void requireIntact() throws IOException, InterruptedException {}

    /** Makes the present state recoverable without a copy. Returns null if no existing base backup leads to it. */
    Result markRestorePoint() throws IOException, InterruptedException;
}
