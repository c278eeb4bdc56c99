package io.unidatum.exchange.anvil;

/** A behaviour of other node software, imitated by rewriting the development node's responses. */
public enum Quirk {
    /** Spells call types in lower case, as ZKsync Era does. */
    ZKSYNC_SPELLING,
    /** Ignores the option {@code tracer}, and responds with the default tracer's {@code structLogs}. */
    STRUCT_LOGS,
    /** Leaves each block's last transaction out of its traces, as Erigon did with Polygon's system transactions. */
    ERIGON_MISSING_TRACES,
    /** Fails with {@code execution timeout} on every transaction in which a contract makes a call. */
    TRACE_TIMEOUTS,
    /** Has pruned the first block, as reth may have. */
    PRUNED_HISTORY,
    /** Serves balances and traces only for the latest 128 blocks, as geth does when it is not an archive node. */
    PRUNED_STATE,
    /** Does not have the method {@code eth_getBlockReceipts}. */
    NO_BLOCK_RECEIPTS,
    /** Responds to a batch in reverse order, which JSON-RPC allows. */
    REVERSED_BATCHES,
    /** Estimates 204,600 gas for an ether transfer to an unused account, and 12,000 for a self-transfer. */
    GLAMSTERDAM_ESTIMATES
}
