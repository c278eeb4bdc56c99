package io.unidatum.exchange.book;

/** A price level or an order. The queues refer to both by number, so that orders need not be objects. */
abstract class QueueNode {
    /** Identifies a level among those of its {@link BookPools}, or a resting order among those of its book. */
    int number;
}
