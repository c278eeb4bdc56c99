package io.unidatum.exchange.decoin;

import java.util.Locale;

/** The assignment of accounts to on-chain wallets. It cannot change once settlement has records. */
public enum CustodyMode {
    /** A few wallets, over which accounts are spread by their id. */
    POOLED,
    /** A wallet for each account. */
    SEGREGATED;

    /** The lower-case name, as it is written in settings and records. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Parses a custody mode.
     *
     * @param code the name returned by {@link #code}.
     * @throws IllegalArgumentException if there is no such mode.
     */
    public static CustodyMode of(final String code) {
        for (final CustodyMode mode : values()) {
            if (mode.code().equals(code)) {
                return mode;
            }
        }
        throw new IllegalArgumentException("custody must be pooled or segregated, not " + code);
    }
}
