package io.unidatum.exchange.node.service;

import io.unidatum.exchange.node.archive.PositionFile;
import io.unidatum.exchange.node.clock.ClusterTime;
import io.unidatum.exchange.node.journal.JournalFlush;
import io.unidatum.exchange.node.snapshot.SnapshotContext;
import java.util.function.Consumer;

/**
 * The dependencies that the node provides to its service.
 *
 * @param onFacts receives the service's status several times per second, on the service's thread.
 * @param onProgress runs several times per second while a large log entry is executed, on the service's thread.
 * @param onCapacity receives the capacity limits stored in a snapshot, before the remaining state is loaded.
 * @param onFailure receives a fatal error, on the service's thread.
 * @param liveChannel the channel on which the service sends live frames.
 */
public record ServiceContext(
        OperatorKeys operators,
        StateQueries queries,
        TermListener terms,
        SnapshotContext snapshots,
        Consumer<ServiceFacts> onFacts,
        Runnable onProgress,
        Consumer<CapacityFacts> onCapacity,
        Consumer<Throwable> onFailure,
        PositionFile positions,
        JournalFlush journalFlush,
        String liveChannel,
        ClusterTime time,
        long journalAwaitTimeoutNs) {}
