package io.unidatum.exchange.gateway.core.share;

/** A kind of work in a {@link FairPool}. A firm has one queue for each kind, so that none waits for another. */
public enum Lane {
    /** Lists, pages, files and snapshots. */
    READS,
    /** Lookups that can delay a command's response or a firm's event stream. */
    LOOKUPS,
    /** The gateway's own work, which is never made to rest. */
    GATEWAY
}
