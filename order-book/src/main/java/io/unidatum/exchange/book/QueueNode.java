package io.unidatum.exchange.book;

/**
 * A node in a level's circular queue. The level itself is the sentinel between the last order and the first, so linking
 * and unlinking need no branch that could be mispredicted during a cache miss.
 */
abstract class QueueNode {
    QueueNode previous;
    QueueNode next;
}
