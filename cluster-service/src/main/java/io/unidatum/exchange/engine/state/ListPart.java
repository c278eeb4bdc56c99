package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.sbe.common.ListType;

/** The additional state of an order that belongs to an order list. Pooled; see {@link OrderPool}. */
public final class ListPart {
    public final ClientOrderId clientListId = new ClientOrderId();

    /** The id of the list's first order. */
    public long listId;

    public ListType type;
    public int size;

    /** For an entry, its first exit. Cleared when that exit trades, triggers or closes. */
    public EngineOrder exit;

    /** For a first exit, its entry. Cleared when the entry can activate no more lots. */
    public EngineOrder entry;

    /** For a first exit, the lots that its hold covers but that are not active yet. */
    public long promisedLots;

    /** The part of {@link #promisedLots} that will be activated before the current command ends. */
    public long dueLots;

    /** The API key whose entry funded this exit, and which may reprice it regardless of spending limits; 0 for none. */
    public long exemptKey;

    ListPart nextInPool;
}
