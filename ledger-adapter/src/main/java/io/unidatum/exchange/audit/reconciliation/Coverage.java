package io.unidatum.exchange.audit.reconciliation;

import java.math.BigDecimal;
import java.util.Map;

/**
 * The on-chain coverage of customers' balances in one asset. Amounts are in units of 10<sup>-8</sup>. Doubts are
 * resolved in the exchange's favour, since a shortfall pauses withdrawals.
 *
 * @param shortfall customers' balances less the funds that can pay them; zero or less if they are covered.
 * @param loss funds that were on a chain according to the records, but are missing or frozen.
 * @param frozen the part of the loss that is frozen, by network and address.
 * @param scans the scan position of each of the asset's networks, by name.
 */
record Coverage(
        String asset, BigDecimal shortfall, BigDecimal loss, Map<String, BigDecimal> frozen, Map<String, Scan> scans) {
    /** Returns the funds at those frozen addresses that another run does not name. */
    BigDecimal frozenUnlike(final Coverage other) {
        return frozen.entrySet().stream()
                .filter(address -> !other.frozen.containsKey(address.getKey()))
                .map(Map.Entry::getValue)
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /**
     * The position of a network's records. After a restore, the ledger has deposits from blocks that are still to be
     * read again, which looks like a shortfall.
     *
     * @param height of the last block that was read.
     * @param target the height up to which blocks must be read before a shortfall is treated as real.
     */
    record Scan(long height, long target) {}
}
