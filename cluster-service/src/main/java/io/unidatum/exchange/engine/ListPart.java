package io.unidatum.exchange.engine;

import io.unidatum.exchange.sbe.common.ListType;

/** The additional state of an order that belongs to an order list. Pooled; see {@link OrderPool}. */
final class ListPart {
    final ClientOrderId clientListId = new ClientOrderId();

    /** The id of the list's first order. */
    long listId;

    ListType type;
    int size;

    /** For an entry, its first exit. Cleared when that exit trades, triggers or closes. */
    EngineOrder exit;

    /** For a first exit, its entry. Cleared when the entry can activate no more lots. */
    EngineOrder entry;

    /** For a first exit, the lots that its hold covers but that are not active yet. */
    long promisedLots;

    /** The part of {@link #promisedLots} that will be activated before the current command ends. */
    long dueLots;

    /** The API key whose entry funded this exit, and which may reprice it regardless of spending limits; 0 for none. */
    long exemptKey;

    ListPart nextInPool;
}
