package io.unidatum.exchange.network;

import java.math.BigInteger;

/**
 * The total amount of one asset that an address received in one transaction.
 *
 * @param transaction the id that block explorers use.
 * @param address in its canonical form.
 * @param asset the exchange's name for it.
 * @param units in the smallest unit that the asset has on this network; above 0.
 * @param mined whether it is a block reward, which cannot be spent for 100 blocks.
 */
public record Arrival(String transaction, String address, String asset, BigInteger units, boolean mined) {
    /** Creates an arrival that is not a block reward. */
    public Arrival(final String transaction, final String address, final String asset, final BigInteger units) {
        this(transaction, address, asset, units, false);
    }
}
