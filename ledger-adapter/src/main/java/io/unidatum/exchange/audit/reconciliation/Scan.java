package io.unidatum.exchange.audit.reconciliation;

import java.sql.SQLException;

/** A part of reconciliation that works in bounded slices, and keeps all its state in a {@link ScanProgress}. */
interface Scan {
    /** The name under which the progress is stored. */
    String name();

    /**
     * Sets the starting position of a pass.
     *
     * @param previous the pass before, which may be unfinished or never have started.
     */
    default void begin(final ScanProgress progress, final ScanProgress previous) throws SQLException {}

    /**
     * Checks the next slice. A step that fails must leave the progress unchanged, so that it can be repeated.
     *
     * @return true if that was the last slice.
     */
    boolean step(ScanProgress progress) throws SQLException, InterruptedException;
}
