package io.unidatum.exchange.drills.load;

import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * A deposit address to which a drill sends an asset.
 *
 * @param contract the address of the token contract, or null for ether. The token must have 6 decimals.
 */
public record DepositTarget(long account, String address, String asset, String contract, Credit credit) {
    /** The part of the received amount that must be credited. */
    public enum Credit {
        ALL,
        /** Everything, unless the account has a held deposit of the asset. */
        ALL_OR_HELD,
        /** At most the received amount, because the balance also grows without deposits. */
        AT_MOST,
        /** Nothing, because the exchange cannot move the funds. */
        NONE
    }

    /** Identifies the account's balance of the asset. */
    public String key() {
        return account + " " + asset;
    }

    /** Converts the chain's units to the ledger's. */
    public long amount(final BigInteger units) {
        return new BigDecimal(units, contract == null ? 18 : 6)
                .movePointRight(8)
                .toBigInteger()
                .longValueExact();
    }
}
