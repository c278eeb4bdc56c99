package io.unidatum.exchange.node.service;

/**
 * The replicated state of journal retention and disk space. Immutable.
 *
 * @param floorSequence the last event that no consumer needs.
 * @param floorPosition the byte position in the journal after that event's frame.
 * @param heldBytes the journal that is older than the margin, but that a consumer has not acknowledged.
 * @param knowsSpaceReports whether disk space reports are accepted, which requires encoding version 3 or later.
 */
public record RetentionFacts(
        long floorSequence,
        long floorPosition,
        long heldBytes,
        boolean orderEntrySuspended,
        boolean knowsSpaceReports,
        boolean reportedScarce) {
    /** The value before the service has started. */
    static final RetentionFacts NONE = new RetentionFacts(0, 0, 0, false, false, false);
}
