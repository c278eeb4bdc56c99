/**
 * The exchange's deterministic state machine, which turns commands into responses and journal frames. Start with
 * {@link io.unidatum.exchange.engine.ExchangeStateMachine}. The package is flat so that nearly all classes can be
 * package-private. They fall into these groups:
 *
 * <ul>
 *   <li>Dispatch: {@code GroupExecutor}, {@code CommandExecutor}, {@code AccessPolicy}, {@code CommandRouter} and the
 *       {@code *Handler} classes.
 *   <li>State: {@code ExchangeState} with its registries, accounts, instruments and orders. {@code TradingOrder} and
 *       {@code TradingAccount} explain their layout in memory.
 *   <li>Order validation: {@code OrderDraft}, {@code NewOrderRules}, {@code RiskRules} and {@code MarketAccess}.
 *   <li>Matching: {@code OrderExecution}, {@code TradeSettlement} and {@code CallAuction}.
 *   <li>Conditional orders and lists: {@code TriggerBook}, {@code TriggerCascade}, {@code Exits} and
 *       {@code StopLosses}.
 *   <li>Scheduled actions: {@code Deadlines} and {@code DueWork}.
 *   <li>Cancelling many orders: {@code MassCancellation}, and {@code BulkCancellation} for sets that need slices.
 *   <li>Deduplication of retries: {@code Senders} by number, and {@code RequestStore} by request id.
 *   <li>Output: {@code JournalFramer}, the {@code *Events} classes and {@code ResponseWriter}.
 *   <li>Snapshots: {@code SnapshotWriter} and {@code SnapshotReader}.
 *   <li>Prefetching: {@code Lookahead}.
 * </ul>
 *
 * <p>May use the JDK, Agrona, the generated codecs, {@code protocol} and {@code book}. Must not use Aeron, clocks,
 * files or logging.
 */
package io.unidatum.exchange.engine;
