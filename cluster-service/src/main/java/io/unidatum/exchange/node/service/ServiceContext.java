package io.unidatum.exchange.node.service;

import io.unidatum.exchange.node.archive.PositionFile;
import io.unidatum.exchange.node.journal.JournalFlush;
import java.util.function.Consumer;

/**
 * What the service needs of the node.
 *
 * @param onFacts takes the service's facts some times a second, on the service's thread.
 * @param onFailure takes what the service cannot go on after, on the service's thread.
 */
public record ServiceContext(
        OperatorKeys operators,
        TermListener terms,
        SnapshotPause snapshotPause,
        Consumer<ServiceFacts> onFacts,
        Consumer<Throwable> onFailure,
        PositionFile positions,
        JournalFlush journalFlush,
        long journalAwaitTimeoutNs) {}
