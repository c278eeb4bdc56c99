package io.unidatum.exchange.network;

/**
 * A transaction that a node could not report in full. The {@link Block} contains the parts that are known.
 *
 * @param sender the sender's canonical address; empty if it is unknown.
 * @param hasReceipt whether its outcome, fee and tokens are known, so that only payments by contracts may be missing.
 * @param reason an explanation for the operator.
 */
public record Doubt(String transaction, String sender, boolean hasReceipt, String reason) {}
