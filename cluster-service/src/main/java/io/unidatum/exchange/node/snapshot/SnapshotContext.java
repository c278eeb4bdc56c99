package io.unidatum.exchange.node.snapshot;

import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/**
 * The node's resources for writing snapshots.
 *
 * @param temporaryFile exists only while a large snapshot is sorted.
 * @param wakeArchive wakes the threads of the media driver and the archive.
 * @param isHeld while true, a snapshot waits before its last message. Tests use it to inject faults at that point.
 * @param timeoutNs the time without progress after which a snapshot fails.
 */
public record SnapshotContext(
        SnapshotTracker tracker, Path temporaryFile, Runnable wakeArchive, BooleanSupplier isHeld, long timeoutNs) {}
