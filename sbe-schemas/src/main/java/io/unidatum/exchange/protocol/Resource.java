package io.unidatum.exchange.protocol;

import java.util.Locale;

/** The kinds of state that grow with customer activity. Each has a limit in the exchange's {@link Capacity}. */
public enum Resource {
    /** Open orders, including stops, quotes and the orders of lists. */
    ORDERS(1 << 22),
    /** Accounts, including sub-accounts and the reserved accounts. */
    ACCOUNTS(1 << 24),
    /** Non-zero balances, one for each account and asset. */
    BALANCES(1 << 26),
    /** Pairs of account and instrument with a position, risk limits or maker protection. */
    POSITIONS(1 << 26),
    /** API keys, including disabled keys and those of sessions. */
    API_KEYS(1 << 24),
    /** Spending limits, one for each API key and asset. */
    SPENDING_LIMITS(1 << 20),
    /** Logical connections. */
    CONNECTIONS(1 << 24),
    /** Open withdrawals. */
    WITHDRAWALS(1 << 16),
    /** Requests whose outcomes are stored so that retries can be recognised. Each takes the same amount of memory. */
    REQUESTS(16_000_000),
    /** Ids of recent deposits. The ledger has the older ones. */
    DEPOSIT_IDS(1 << 26);

    private final long maximum;

    Resource(final long maximum) {
        this.maximum = maximum;
    }

    /** The highest limit that an operator can set at the newest encoding version. */
    public long maximum() {
        return maximum;
    }

    /** The name in metrics and reports, such as {@code api_keys}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
