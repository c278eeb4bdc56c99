package io.unidatum.exchange.engine;

import io.unidatum.exchange.sbe.common.ListType;

/** What only an order of a list has. Pooled: see {@link OrderPool}. */
final class ListPart {
    final ClientOrderId clientListId = new ClientOrderId();

    /** The id of the list's first order. */
    long listId;

    ListType type;
    int size;

    /** Of an entry: its first exit, until that trades, is triggered or ends. */
    EngineOrder exit;

    /** Of a first exit: its entry, for as long as that can wake more of it. */
    EngineOrder entry;

    /** Of a first exit: what it holds for beyond what is awake. */
    long promisedLots;

    /** Of them, those that wake up before the command ends. */
    long dueLots;

    /** The API key whose entry paid for this exit, and which can therefore move it outside its limits; 0 for none. */
    long exemptKey;

    ListPart nextInPool;
}
