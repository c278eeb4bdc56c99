package io.unidatum.exchange.audit.reconciliation;

/** Identifies a balance. */
record BalanceKey(long account, int asset) {
    static BalanceKey of(final PartialSum sum) {
        return new BalanceKey(sum.owner(), sum.group());
    }
}
